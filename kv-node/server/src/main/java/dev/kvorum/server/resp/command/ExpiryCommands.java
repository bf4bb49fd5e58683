package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.strings.Expiries;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.KeyShape;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;

/** Commands that read or set the expiry of a value. */
final class ExpiryCommands {

    private static final Condition PRESENT = new Condition.Present();
    private static final Operation PERSIST = new Operation.Expire(Expiry.NEVER, PRESENT);

    private final KeyCommands keys;

    ExpiryCommands(KeyCommands keys) {
        this.keys = keys;
    }

    void ttl(RespConnection connection, Arguments arguments) {
        keys.one(connection, arguments, KeyCommands.READ, KeyShape.TTL_SECONDS);
    }

    void pttl(RespConnection connection, Arguments arguments) {
        keys.one(connection, arguments, KeyCommands.READ, KeyShape.TTL_MS);
    }

    void expire(RespConnection connection, Arguments arguments) {
        set(connection, arguments, "ex");
    }

    void pexpire(RespConnection connection, Arguments arguments) {
        set(connection, arguments, "px");
    }

    void expireAt(RespConnection connection, Arguments arguments) {
        set(connection, arguments, "exat");
    }

    void pexpireAt(RespConnection connection, Arguments arguments) {
        set(connection, arguments, "pxat");
    }

    void persist(RespConnection connection, Arguments arguments) {
        keys.one(connection, arguments, PERSIST, KeyShape.ONE_IF_PERSISTED);
    }

    void getex(RespConnection connection, Arguments arguments) {
        if (arguments.count() == 2) {
            keys.get(connection, arguments);
            return;
        }
        String option = Expiries.ofGetex(arguments);
        if (option.equals("persist")) {
            keys.one(connection, arguments, PERSIST, KeyShape.VALUE);
        } else {
            getex(connection, arguments, option);
        }
    }

    private void getex(RespConnection connection, Arguments arguments, String option) {
        Expiry expiry;
        try {
            expiry = Expiries.positive(option, arguments, 3, System.currentTimeMillis());
        } catch (Refusal | CommandError refusal) {
            // Like Redis, report an invalid expiry time in GETEX only if the key has a value.
            KeyShape shape = (newest, nowMs, result) -> newest == null
                    ? Reply.NOTHING
                    : Reply.error(
                            KeyShape.isText(newest) ? String.valueOf(refusal.getMessage()) : ErrorLines.WRONG_TYPE);
            keys.one(connection, arguments, KeyCommands.READ, shape);
            return;
        }
        keys.one(connection, arguments, new Operation.Expire(expiry, PRESENT), KeyShape.VALUE);
    }

    private void set(RespConnection connection, Arguments arguments, String form) {
        ExpiryRule rule = Expiries.rule(arguments);
        Operation expire =
                new Operation.Expire(Expiries.any(form, arguments, 2, System.currentTimeMillis()), PRESENT, rule);
        keys.one(connection, arguments, expire, KeyShape.ONE_IF_MET);
    }
}
