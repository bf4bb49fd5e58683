package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.resp.wire.Reply;

/**
 * Turns the answer to a command on one key into its reply. Only that reply stays in the connection's queue; the
 * operation and the stored object, which may be large, do not.
 */
final class KeyReply implements ReplySink {

    private final RespConnection connection;
    private final Key key;
    private final Operation operation;
    private final Shape shape;
    private final ReplyDetail manner;
    private final boolean asksValue;
    private final long startNs;
    private final String command;
    private final String user;
    private final PendingReply.Later pending;

    /** Reserves the present command's place in the order of replies. */
    KeyReply(RespConnection connection, Key key, Operation operation, Shape shape, long startNs) {
        this.connection = connection;
        this.key = key;
        this.operation = operation;
        this.shape = shape;
        this.manner = connection.session().manner();
        this.asksValue = shape.showsValue();
        this.startNs = startNs;
        this.command = connection.client().command();
        this.user = connection.admission().userName();
        this.pending = connection.replyLater();
        if (asksValue) {
            connection.output().ask();
        }
    }

    @Override
    public void reply(ClientReply answer) {
        show(answer);
        ended(connection.pipeline().answered(key, operation, answer, startNs));
    }

    void ended(long endNs) {
        connection.session().noteIfSlow(user, command, key, startNs, endNs);
    }

    void show(ClientReply answer) {
        try {
            Reply reply = manner.reply(connection, shape, answer);
            pending.set(
                    connection.output().mayKeep(reply.sizeBytes(), operation)
                            ? reply
                            : manner.reply(connection, shape, RespOutput.noRoomFor(operation)));
            if (asksValue) {
                connection.output().arrived(reply.sizeBytes());
            }
        } catch (Throwable bug) {
            connection.fail(bug);
        }
    }
}
