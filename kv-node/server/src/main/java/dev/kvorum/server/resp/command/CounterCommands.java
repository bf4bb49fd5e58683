package dev.kvorum.server.resp.command;

import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;

/**
 * Commands that compute a new value from the present one and keep its expiry, such as {@code INCR} and {@code APPEND}.
 */
final class CounterCommands {

    private final KeyCommands keys;

    CounterCommands(KeyCommands keys) {
        this.keys = keys;
    }

    void incr(RespConnection connection, Arguments arguments) {
        add(connection, arguments, 1);
    }

    void decr(RespConnection connection, Arguments arguments) {
        add(connection, arguments, -1);
    }

    void incrby(RespConnection connection, Arguments arguments) {
        add(connection, arguments, arguments.number(2));
    }

    void decrby(RespConnection connection, Arguments arguments) {
        long number = arguments.number(2);
        if (number == Long.MIN_VALUE) {
            throw new Refusal("ERR decrement would overflow");
        }
        add(connection, arguments, -number);
    }

    void append(RespConnection connection, Arguments arguments) {
        byte[] tail = arguments.value(2, arguments.key(1).length, keys.bucket(connection));
        modify(connection, arguments, new Operation.Append(tail));
    }

    private void add(RespConnection connection, Arguments arguments, long number) {
        modify(connection, arguments, new Operation.Add(number));
    }

    /** If the home cannot apply the change, it answers with the value, which tells why. */
    private void modify(RespConnection connection, Arguments arguments, Operation.Modify modify) {
        int keyBytes = arguments.key(1).length;
        int maxPairBytes = keys.bucket(connection).maxPairBytes();
        keys.one(
                connection,
                arguments,
                modify,
                (newest, nowMs, result) -> result != null
                        ? Reply.number(result.number())
                        : reply(Change.of(modify, keyBytes, newest, maxPairBytes)));
    }

    private static Reply reply(Change change) {
        return switch (change) {
            case Change.Made made -> Reply.number(made.shown());
            case Change.WrongKind() -> Reply.error(ErrorLines.WRONG_TYPE);
            case Change.NoNumber() -> Reply.error("ERR value is not an integer or out of range");
            case Change.Overflow() -> Reply.error("ERR increment or decrement would overflow");
            case Change.TooLarge(int sizeBytes, int mostBytes) ->
                Reply.error("ERR value_too_large the value would have " + sizeBytes
                        + " bytes; beside this key it has at most " + mostBytes);
        };
    }
}
