package dev.kvorum.server.resp.connection;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespWriter;
import dev.kvorum.server.value.Download;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A reply, or a part of one, that is fetched from the leader while the client reads it. */
final class StreamedReply {

    private static final byte[] CRLF = {'\r', '\n'};

    /** The encoded replies that must wait for this one. */
    final List<ByteBuf> following = new ArrayList<>(0);

    private final Answer.Streamed answer;
    private final Download download;
    private final RespClient client;
    private boolean hasBegun;
    private boolean isFetching;
    private boolean hasEnded;

    StreamedReply(Answer.Streamed answer, Download download, RespClient client) {
        this.answer = answer;
        this.download = download;
        this.client = client;
    }

    boolean isFetching() {
        return isFetching;
    }

    /** The output has taken what {@link #next} has given. */
    void onTaken() {
        isFetching = false;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** The next encoded bytes. It fails only once the reply has begun, because RESP cannot turn that into an error. */
    Future<List<ByteBuf>> next() {
        isFetching = true;
        return download.next().transform(part -> {
            if (part.failed() && hasBegun) {
                return Future.failedFuture(part.cause());
            }
            hasEnded = part.failed() || !download.hasNext();
            return Future.succeededFuture(part.failed() ? error(part.cause()) : encoded(part.result()));
        });
    }

    /** Not BUSY, which would promise that nothing was applied. */
    private List<ByteBuf> error(Throwable cause) {
        Failed why = Download.failureOf(cause);
        return written(out -> out.error("ERR " + why.code().word() + " the command has run, but " + why.detail()));
    }

    private List<ByteBuf> encoded(byte[] part) {
        List<ByteBuf> buffers = hasBegun ? new ArrayList<>() : written(out -> out.begin(answer));
        hasBegun = true;
        if (!answer.isString()) {
            buffers.addAll(written(out -> SpilledAnswer.elements(part).forEach(out::answer)));
        } else {
            buffers.add(hasEnded ? Unpooled.wrappedBuffer(part, CRLF) : Unpooled.wrappedBuffer(part));
        }
        return buffers;
    }

    private List<ByteBuf> written(Consumer<RespWriter> content) {
        List<ByteBuf> buffers = new ArrayList<>();
        Supplier<ByteBuf> next = () -> {
            buffers.add(Unpooled.buffer());
            return buffers.getLast();
        };
        content.accept(new RespWriter(next.get(), client, next, _ -> {
            throw new IllegalStateException("streamed answers are not nested");
        }));
        return buffers;
    }

    void close() {
        download.close();
    }
}
