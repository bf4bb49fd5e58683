package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;

/**
 * Turns the answer to a command on one key into its reply. Only that reply stays in the connection's queue; the
 * operation and the stored object, which may be large, do not.
 */
final class KeyReply implements ReplySink {

    private final RespConnection connection;
    private final Key key;
    private final Operation operation;
    private final KeyShape shape;
    private final boolean asksValue;
    private final long startNs;
    private final PendingReply.Later pending;

    /** Reserves the present command's place in the order of replies. */
    KeyReply(RespConnection connection, Key key, Operation operation, KeyShape shape, long startNs) {
        this.connection = connection;
        this.key = key;
        this.operation = operation;
        this.shape = shape;
        this.asksValue = shape.equals(KeyShape.VALUE);
        this.startNs = startNs;
        this.pending = connection.replyLater();
        if (asksValue) {
            connection.output().ask();
        }
    }

    @Override
    public void reply(ClientReply answer) {
        try {
            Reply reply = shaped(answer);
            pending.set(reply);
            if (asksValue) {
                connection.output().arrived(reply.sizeBytes());
            }
        } catch (Throwable bug) {
            connection.fail(bug);
        }
        connection.pipeline().answered(key, operation, answer, startNs);
    }

    private Reply shaped(ClientReply answer) {
        return switch (answer) {
            case ClientReply.Failed failed -> Reply.error(ErrorLines.of(failed));
            case ClientReply.Value value -> shape.of(value.object().newest(value.nowHlcMs()), value.nowHlcMs(), null);
            case ClientReply.Written written ->
                shape.of(written.result().previous(), written.nowHlcMs(), written.result());
            case ClientReply.ConditionFailed failed ->
                shape.of(failed.object().newest(failed.nowHlcMs()), failed.nowHlcMs(), null);
            case ClientReply.Ran _ -> throw new IllegalStateException("no program was sent");
        };
    }
}
