package dev.kvorum.server.resp.command;

import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;

/**
 * Refuses transactions, which this release does not support, together with all commands inside them. Clients send
 * MULTI, the commands and EXEC at once. If the commands were carried out although the transaction is refused, the
 * client would think that nothing was applied, and send them again.
 */
final class Transactions {

    private static final String NOT_THERE = "MULTI is not available: this release has no transactions";

    void multi(RespConnection connection, Arguments arguments) {
        if (connection.client().isInTransaction()) {
            throw new Refusal("ERR MULTI calls can not be nested");
        }
        connection.client().enterTransaction();
        throw new Refusal("ERR " + NOT_THERE + "; send the commands without it");
    }

    void exec(RespConnection connection, Arguments arguments) {
        leave(connection, "EXEC");
        connection.refuse("EXECABORT Transaction discarded because " + NOT_THERE);
    }

    void discard(RespConnection connection, Arguments arguments) {
        leave(connection, "DISCARD");
        connection.reply(Reply.OK);
    }

    void watch(RespConnection connection, Arguments arguments) {
        connection.refuse(
                connection.client().isInTransaction()
                        ? "ERR WATCH inside MULTI is not allowed"
                        : "ERR WATCH is not available: this release has no transactions");
    }

    /** Accepted, because clients also send UNWATCH to clean up after a refused WATCH. */
    void unwatch(RespConnection connection, Arguments arguments) {
        if (connection.client().isInTransaction()) {
            throw refusal();
        }
        connection.reply(Reply.OK);
    }

    /**
     * The error for a command between MULTI and EXEC or DISCARD. The server has no transactions, so it carries out none
     * of these commands.
     */
    static Refusal refusal() {
        return new Refusal("ERR not carried out: " + NOT_THERE);
    }

    private static void leave(RespConnection connection, String command) {
        if (!connection.client().isInTransaction()) {
            throw new Refusal("ERR " + command + " without MULTI");
        }
        connection.client().leaveTransaction();
    }
}
