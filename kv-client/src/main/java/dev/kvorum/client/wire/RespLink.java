package dev.kvorum.client.wire;

import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import org.jspecify.annotations.Nullable;

/**
 * A pipelined connection in the Redis protocol (RESP). Replies are matched to requests by order, so a sent request
 * stays in the queue until its reply comes, even after it has timed out.
 */
final class RespLink extends Link {

    /**
     * The most unanswered commands on a connection. By default a node works on no more at once ({@code
     * respPipelineDepth}), so further ones would only wait in the socket.
     */
    private static final int MAX_IN_FLIGHT = 1_024;

    private static final int WRITE_BYTES = 32 << 10;

    private final NetClient client;
    private final RespReader reader = new RespReader();
    private final RespWriter writer = new RespWriter();
    private @Nullable NetSocket socket;

    RespLink(Context context, Address address, long silenceMostMs, NetClient client, Greeting greeting) {
        super(context, address, silenceMostMs, greeting);
        this.client = client;
    }

    @Override
    void connect() {
        client.connect(address.port(), address.host()).onComplete(this::onConnected, this::onBroken);
    }

    private void onConnected(NetSocket opened) {
        socket = opened;
        opened.handler(this::onBytes).exceptionHandler(this::onBroken);
        opened.drainHandler(drained -> flushLater()).closeHandler(gone -> close("the node closed the connection"));
        if (isClosed()) {
            disconnect();
        }
        onHeard();
    }

    @Override
    void flush() {
        while (socket != null && !isClosed() && !socket.writeQueueFull() && collect()) {
            socket.write(writer.take());
        }
    }

    /** Encodes as many waiting commands as go into one write to the socket. Returns whether there are any. */
    private boolean collect() {
        if (writer.isWithinCommand()) {
            writer.resume();
            onProgress();
        }
        while (!writer.isWithinCommand()
                && writer.sizeBytes() < WRITE_BYTES
                && sent.size() < MAX_IN_FLIGHT
                && hasWaiting()) {
            Exchange next = take();
            writer.append(((Request.Resp) next.request()).words());
        }
        return writer.sizeBytes() > 0;
    }

    @Override
    boolean hasUnsent() {
        return writer.isWithinCommand() || super.hasUnsent();
    }

    private void onBytes(Buffer piece) {
        try {
            onArrived(reader.incompleteBytes(), piece.length());
            reader.append(piece);
            for (Reply reply = reader.next(); reply != null && !isClosed(); reply = reader.next()) {
                onReply(reply);
            }
            onHeard();
        } catch (IllegalArgumentException malformed) {
            onBroken(malformed);
        }
    }

    private void onReply(Reply reply) {
        if (sent.isEmpty()) {
            // No request is waiting for this reply. A node with too many connections sends such an error unasked.
            close(reply instanceof Reply.Failed failed ? failed.failure().detail() : "a reply came without a request");
        } else {
            sent.remove().onReply(reply);
        }
    }

    @Override
    void disconnect() {
        if (socket != null) {
            socket.close();
        }
    }
}
