package dev.kvorum.server.value;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.lane.OwedReplies;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The shell of {@link OwedReplies}. It passes on all requests but the reads of their parts. Used on one event loop.
 */
public final class ReplyCopies implements Requests, OwedReplies.Shell {
    private static final Failed NOT_COPIED = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "this node could not fetch the large reply beside pipelined writes; send the read alone");

    private final Context loop;
    private final Requests store;
    private final NodeView node;
    private final DoorSettings config;
    private final ScratchFiles files;
    private final OwedReplies owed = new OwedReplies(this);
    private boolean isTicking;

    public ReplyCopies(Context loop, Requests store, NodeView node, DoorSettings config, ScratchFiles files) {
        this.loop = loop;
        this.store = store;
        this.node = node;
        this.config = config;
        this.files = files;
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        if (!request.key().isHidden() || !request.isPlainRead() || !owed.read(request.key(), sink::reply)) {
            store.submit(request, sink);
        }
    }

    @Override
    public Requests ofConnection(Connection connection) {
        return (request, sink) -> {
            if (OwedReplies.concerns(request.operation())) {
                store.submit(request, reply -> {
                    List<Answer.Streamed> answers = OwedReplies.streamedIn(request, reply);
                    if (!answers.isEmpty()) {
                        owed.keep(Clock.nowMs(), answers, connection.owesPresentReplies());
                        keepTicking();
                    }
                    sink.reply(reply);
                });
            } else if (Programs.isProgram(request.operation())) {
                store.submit(request, reply -> onRead(connection, request, reply, sink));
            } else {
                submit(request, sink);
            }
        };
    }

    /** The chunks of a string are replicated, but a list is lost with its holder. */
    private void onRead(Connection connection, ClientRequest request, ClientReply reply, ReplySink sink) {
        List<Answer.Streamed> answers =
                connection.runsSideBySide() ? OwedReplies.streamedIn(request, reply) : List.of();
        if (answers.isEmpty() || answers.stream().allMatch(Answer.Streamed::isString)) {
            sink.reply(reply);
            return;
        }
        owed.copyFirst(
                Clock.nowMs(),
                answers,
                connection.owesPresentReplies(),
                isWhole -> sink.reply(isWhole || !connection.owesWrites() ? reply : NOT_COPIED));
        keepTicking();
    }

    private void keepTicking() {
        if (!isTicking && !owed.isIdle()) {
            isTicking = true;
            loop.owner().setTimer(OwedReplies.TICK_MS, _ -> {
                isTicking = false;
                owed.onTick(Clock.nowMs());
                keepTicking();
            });
        }
    }

    @Override
    public void read(Key key, Consumer<ClientReply> then) {
        int timeoutMs = config.now().requestTimeoutMs();
        var read = new ClientRequest(key, new Operation.Read(), Download.levels(node), null, 0, timeoutMs);
        loop.runOnContext(_ -> store.submit(
                read,
                reply -> loop.runOnContext(_ -> {
                    then.accept(reply);
                    keepTicking();
                })));
    }

    @Override
    public Scratch newFile() {
        return files.newReplyFile();
    }

    @Override
    public <T> void onFile(Supplier<T> work, Consumer<@Nullable T> then) {
        files.call(work).onComplete(done -> then.accept(done.result()));
    }
}
