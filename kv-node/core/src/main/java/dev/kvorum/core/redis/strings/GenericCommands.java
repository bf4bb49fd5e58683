package dev.kvorum.core.redis.strings;

import static dev.kvorum.core.redis.Spec.Group.GENERIC;
import static dev.kvorum.core.redis.strings.Translation.READ;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.Arrays;
import java.util.List;

/** The commands for keys of any kind. */
public final class GenericCommands {

    private static final Translation DEL = Translation.ofEachKey(Translation.DELETE, Total.LIVE);
    private static final Translation EXISTS = Translation.ofEachKey(READ, Total.LIVE);
    private static final Translation TYPE = Translation.of(
            READ, (newest, _, _) -> new Answer.Status(typeOf(newest == null ? Kind.TOMBSTONE : newest.kind())));
    private static final Translation TTL =
            Translation.of(READ, (newest, nowMs, _) -> KeyShape.expiry(newest, nowMs, 1000));
    private static final Translation PTTL = Translation.of(READ, KeyShape.TTL_MS);
    private static final Translation PERSIST = Translation.of(
            new Operation.Expire(Expiry.NEVER, new Condition.Present()),
            (_, _, result) -> result != null && result.number() != 0 ? Answer.ONE : Answer.ZERO);

    private static final List<Spec> SPECS = List.of(
            GENERIC.write("DEL", -2, "Deletes keys.", DEL).on(KeyPlaces.ALL),
            GENERIC.write("UNLINK", -2, "Deletes keys.", DEL).on(KeyPlaces.ALL),
            GENERIC.read("EXISTS", -2, "Counts keys that have a value.", EXISTS).on(KeyPlaces.ALL),
            GENERIC.read("TOUCH", -2, "Counts keys that have a value.", EXISTS).on(KeyPlaces.ALL),
            GENERIC.read("TYPE", 2, "Shows the type of a value.", TYPE),
            GENERIC.both("RENAME", 3, "Moves a value to another key.", GenericCommands::rename)
                    .on(KeyPlaces.TWO),
            GENERIC.both("RENAMENX", 3, "Moves a value to a key that has none.", GenericCommands::renamenx)
                    .on(KeyPlaces.TWO),
            GENERIC.write("EXPIRE", -3, "Lets a value expire after seconds.", expiring("ex")),
            GENERIC.write("PEXPIRE", -3, "Lets a value expire after milliseconds.", expiring("px")),
            GENERIC.write("EXPIREAT", -3, "Lets a value expire at a second.", expiring("exat")),
            GENERIC.write("PEXPIREAT", -3, "Lets a value expire at a millisecond.", expiring("pxat")),
            GENERIC.write("PERSIST", 2, "Lets a value never expire.", PERSIST),
            GENERIC.read("TTL", 2, "Shows the seconds until a value expires.", TTL),
            GENERIC.read("PTTL", 2, "Shows the milliseconds until a value expires.", PTTL),
            GENERIC.read("EXPIRETIME", 2, "Shows the second at which a value expires.", timeOfExpiry(1000)),
            GENERIC.read("PEXPIRETIME", 2, "Shows the millisecond at which a value expires.", timeOfExpiry(1)),
            ObjectCommand.SPEC,
            GENERIC.read(
                            "MEMORY",
                            -2,
                            "With USAGE, shows the bytes of a key and its value; with STATS, those of the nodes.",
                            GenericCommands::memory)
                    .on(KeyPlaces.range(2, 2)));

    private GenericCommands() {}

    public static List<Spec> specs() {
        return SPECS;
    }

    /** What {@code TYPE} calls this kind. */
    public static String typeOf(Kind kind) {
        return switch (kind) {
            case BYTES, JSON, COUNTER, CHUNKED, WITHHELD -> "string";
            case LIST -> "list";
            case MAP -> "hash";
            case SET -> "set";
            case SORTED_SET -> "zset";
            case STREAM -> "stream";
            case TOMBSTONE -> "none";
        };
    }

    private static Answer rename(Keyspace keyspace, Words words) {
        if (!keyspace.exists(words.get(1))) {
            throw CommandError.noSuchKey();
        }
        if (!Arrays.equals(words.get(1), words.get(2))) {
            keyspace.move(words.get(1), words.get(2));
            keyspace.notify('g', "rename_from", words.get(1));
            keyspace.notify('g', "rename_to", words.get(2));
        }
        return Answer.OK;
    }

    private static Answer renamenx(Keyspace keyspace, Words words) {
        if (keyspace.exists(words.get(1)) && keyspace.exists(words.get(2))) {
            return Answer.ZERO;
        }
        rename(keyspace, words);
        return Answer.ONE;
    }

    private static PlainCommand expiring(String form) {
        return arguments -> {
            ExpiryRule rule = Expiries.rule(arguments, arguments.count());
            Expiry expiry = Expiries.any(form, arguments, 2);
            return Translation.of(new Operation.Expire(expiry, new Condition.Present(), rule), KeyShape.ONE_IF_MET);
        };
    }

    private static Spec.Body timeOfExpiry(int unitMs) {
        KeyShape shape = (newest, _, _) -> KeyShape.expiry(newest, 0, unitMs);
        return (keyspace, words) -> keyspace.apply(words.get(1), READ, shape);
    }

    private static Answer memory(Keyspace keyspace, Words words) {
        if (!words.is(1, "USAGE")) {
            throw new CommandError("ERR unknown subcommand '" + words.text(1)
                    + "'; use USAGE, or STATS outside transactions and scripts");
        }
        if (words.size() < 3) {
            throw CommandError.arity("memory|usage");
        }
        for (int at = 3; at < words.size(); at += 2) {
            if (!words.is(at, "SAMPLES") || words.integer(at + 1) < 0) {
                throw CommandError.syntax();
            }
        }
        byte[] key = words.get(2);
        return keyspace.exists(key) ? Answer.integer(key.length + keyspace.sizeBytes(key)) : Answer.NIL;
    }
}
