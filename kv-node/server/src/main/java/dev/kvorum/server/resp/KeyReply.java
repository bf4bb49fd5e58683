package dev.kvorum.server.resp;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ReplySink;
import org.jspecify.annotations.Nullable;

/** The pending reply to a command on one key. */
final class KeyReply extends PendingReply implements ReplySink {

    private final RespConnection connection;
    private final Key key;
    private final Operation operation;
    private final KeyShape shape;
    private final boolean asksValue;
    private final long startNs;
    private @Nullable ClientReply answer;

    KeyReply(RespConnection connection, Key key, Operation operation, KeyShape shape, long startNs) {
        this.connection = connection;
        this.key = key;
        this.operation = operation;
        this.shape = shape;
        this.asksValue = shape.equals(KeyShape.VALUE);
        this.startNs = startNs;
        if (asksValue) {
            connection.output().ask();
        }
    }

    @Override
    public void reply(ClientReply reply) {
        answer = reply;
        if (asksValue) {
            connection.output().keep(valueBytes(reply));
        }
        connection.pipeline().answered(key, operation, reply, startNs);
    }

    @Override
    boolean isDone() {
        return answer != null;
    }

    @Override
    void writeTo(RespWriter out) {
        if (asksValue && answer != null) {
            connection.output().drop(valueBytes(answer));
        }
        switch (answer) {
            case null -> throw new IllegalStateException("a reply was written before it was known");
            case ClientReply.Failed failed -> out.error(ErrorLines.of(failed));
            case ClientReply.Value value -> shape.write(value.object(), value.nowHlcMs(), KeyShape.Met.YES, out);
            case ClientReply.Written written ->
                shape.write(written.previous(), written.nowHlcMs(), KeyShape.Met.YES, out);
            case ClientReply.ConditionFailed failed ->
                shape.write(failed.object(), failed.nowHlcMs(), KeyShape.Met.NO, out);
        }
    }

    private static int valueBytes(ClientReply reply) {
        return switch (reply) {
            case ClientReply.Value value -> value.object().valueBytes();
            case ClientReply.Written written -> written.previous().valueBytes();
            case ClientReply.ConditionFailed failed -> failed.object().valueBytes();
            case ClientReply.Failed failed -> 0;
        };
    }
}
