package dev.kvorum.server.resp.command;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.KeyShape;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.function.LongFunction;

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
        set(connection, arguments, number -> Expiries.after(number, 1_000, "expire"));
    }

    void pexpire(RespConnection connection, Arguments arguments) {
        set(connection, arguments, number -> Expiries.after(number, 1, "pexpire"));
    }

    void expireAt(RespConnection connection, Arguments arguments) {
        set(connection, arguments, number -> Expiries.at(number, 1_000, "expireat"));
    }

    void pexpireAt(RespConnection connection, Arguments arguments) {
        set(connection, arguments, number -> Expiries.at(number, 1, "pexpireat"));
    }

    void persist(RespConnection connection, Arguments arguments) {
        keys.one(connection, arguments, PERSIST, KeyShape.ONE_IF_PERSISTED);
    }

    void getex(RespConnection connection, Arguments arguments) {
        if (arguments.count() == 2) {
            keys.get(connection, arguments);
            return;
        }
        String option = arguments.word(2);
        if (option.equals("persist") && arguments.count() == 3) {
            keys.one(connection, arguments, PERSIST, KeyShape.VALUE);
        } else if (arguments.count() == 4 && Expiries.isOption(option)) {
            getex(connection, arguments, option);
        } else {
            throw Refusal.syntax("GETEX takes one of EX, PX, EXAT and PXAT with a number, or PERSIST alone");
        }
    }

    private void getex(RespConnection connection, Arguments arguments, String option) {
        Expiry expiry;
        try {
            expiry = Expiries.named(option, arguments.number(3), "getex");
        } catch (Refusal refusal) {
            // Like Redis, report an invalid expiry time in GETEX only if the key has a value.
            KeyShape shape = (newest, nowMs, result) -> newest == null ? Reply.NOTHING : Reply.error(refusal.line());
            keys.one(connection, arguments, KeyCommands.READ, shape);
            return;
        }
        keys.one(connection, arguments, new Operation.Expire(expiry, PRESENT), KeyShape.VALUE);
    }

    private void set(RespConnection connection, Arguments arguments, LongFunction<Expiry> expiry) {
        ExpiryRule rule = Expiries.rule(arguments, 3);
        Operation expire = new Operation.Expire(expiry.apply(arguments.number(2)), PRESENT, rule);
        keys.one(connection, arguments, expire, KeyShape.ONE_IF_MET);
    }
}
