package dev.kvorum.core.redis.strings;

import static dev.kvorum.core.redis.Spec.Group.STRING;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The commands for strings. */
public final class StringCommands {

    private static final KeyPlaces PAIRS = new KeyPlaces(1, -1, 2, null);

    private static final List<Spec> SPECS = List.of(
            STRING.read("GET", 2, "Reads a value.", (keyspace, words) -> Answer.bulk(keyspace.get(words.get(1)))),
            STRING.read("MGET", -2, "Reads several values.", StringCommands::mget)
                    .on(KeyPlaces.ALL),
            STRING.read("STRLEN", 2, "Shows the length of a value.", StringCommands::strlen),
            STRING.read("GETRANGE", 4, "Reads a part of a value.", StringCommands::getrange),
            STRING.read("SUBSTR", 4, "Reads a part of a value.", StringCommands::getrange),
            STRING.read("LCS", -3, "Finds the longest common subsequence of two values.", Subsequence::lcs)
                    .on(KeyPlaces.TWO),
            STRING.write("SET", -3, "Writes a value.", StringCommands::set),
            STRING.write("SETNX", 3, "Writes a value where there is none.", StringCommands::msetnx),
            STRING.write("SETEX", 4, "Writes a value that expires after seconds.", expiring("ex")),
            STRING.write("PSETEX", 4, "Writes a value that expires after milliseconds.", expiring("px")),
            STRING.write("MSET", -3, "Writes several values.", StringCommands::mset)
                    .on(PAIRS),
            STRING.write("MSETNX", -3, "Writes several values if none exists.", StringCommands::msetnx)
                    .on(PAIRS),
            STRING.both("SETRANGE", 4, "Overwrites a part of a value.", StringCommands::setrange),
            STRING.both("GETSET", 3, "Writes a value and answers the one before.", StringCommands::getset),
            STRING.both("GETDEL", 2, "Deletes a value and answers it.", StringCommands::getdel),
            STRING.both("GETEX", -2, "Reads a value and sets its expiry.", StringCommands::getex),
            STRING.both("APPEND", 3, "Appends to a value.", StringCommands::append),
            STRING.both("INCR", 2, "Adds one to a number.", (keyspace, words) -> add(keyspace, words, 1)),
            STRING.both("DECR", 2, "Takes one from a number.", (keyspace, words) -> add(keyspace, words, -1)),
            STRING.both("INCRBY", 3, "Adds to a number.", (keyspace, words) -> add(keyspace, words, words.integer(2))),
            STRING.both("DECRBY", 3, "Takes from a number.", StringCommands::decrby),
            STRING.both("INCRBYFLOAT", 3, "Adds to a decimal number.", StringCommands::incrbyfloat));

    private StringCommands() {}

    public static List<Spec> specs() {
        return SPECS;
    }

    static byte[] orEmpty(Keyspace keyspace, byte[] key) {
        byte[] value = keyspace.get(key);
        return value == null ? new byte[0] : value;
    }

    static boolean isString(Kind kind) {
        return kind == Kind.BYTES || kind == Kind.JSON;
    }

    /** A copy of the value, padded with zeros so that it has room for {@code length} bytes at the offset. */
    static byte[] withRoom(Keyspace keyspace, byte[] key, long offset, int length) {
        byte[] value = orEmpty(keyspace, key);
        int most = keyspace.mostValueBytes(key);
        if (offset > (long) most - length) {
            throw new CommandError("ERR string exceeds maximum allowed size (proto-max-bulk-len): beside this key, "
                    + "the bucket's maxPairBytes allows " + most + " bytes");
        }
        return Arrays.copyOf(value, Math.max(value.length, (int) offset + length));
    }

    /** Replaces whatever the key holds, and its expiry. */
    static void store(Keyspace keyspace, byte[] key, byte[] value, Expiry expiry) {
        keyspace.put(key, value);
        keyspace.notify('$', "set", key);
        switch (expiry) {
            case Expiry.Never() -> keyspace.expireAt(key, 0);
            case Expiry.Keep() -> {}
            case Expiry.After _, Expiry.At _ -> GenericCommands.expire(keyspace, key, expiry, ExpiryRule.NONE);
        }
    }

    private static Answer mget(Keyspace keyspace, Words words) {
        return Answer.array(words.from(1).stream()
                .map(key -> isString(keyspace.kind(key)) ? Answer.bulk(keyspace.get(key)) : Answer.NIL)
                .toList());
    }

    private static Answer strlen(Keyspace keyspace, Words words) {
        return Answer.integer(orEmpty(keyspace, words.get(1)).length);
    }

    private static Answer getrange(Keyspace keyspace, Words words) {
        long start = words.integer(2);
        long end = words.integer(3);
        byte[] value = orEmpty(keyspace, words.get(1));
        Span span = Span.ordered(start, end, value.length);
        return Answer.bulk(Arrays.copyOfRange(value, span.from(), span.to()));
    }

    private static Answer set(Keyspace keyspace, Words words) {
        SetOptions options = SetOptions.of(Options.of(words), keyspace.nowMs());
        byte[] key = words.get(1);
        Answer old = options.answersOld() ? Answer.bulk(keyspace.get(key)) : Answer.NIL;
        Condition condition = options.condition();
        if (keyspace.exists(key) ? condition instanceof Condition.Absent : condition instanceof Condition.Present) {
            return old;
        }
        store(keyspace, key, words.get(2), options.expiry());
        return options.answersOld() ? old : Answer.OK;
    }

    private static Spec.Body expiring(String form) {
        return (keyspace, words) -> {
            store(
                    keyspace,
                    words.get(1),
                    words.get(3),
                    Expiries.positive(form, Options.of(words), 2, keyspace.nowMs()));
            return Answer.OK;
        };
    }

    private static Answer mset(Keyspace keyspace, Words words) {
        for (int at : keysOfPairs(words)) {
            store(keyspace, words.get(at), words.get(at + 1), Expiry.NEVER);
        }
        return Answer.OK;
    }

    private static Answer msetnx(Keyspace keyspace, Words words) {
        if (IntStream.of(keysOfPairs(words)).anyMatch(at -> keyspace.exists(words.get(at)))) {
            return Answer.ZERO;
        }
        mset(keyspace, words);
        return Answer.ONE;
    }

    private static int[] keysOfPairs(Words words) {
        if (words.size() % 2 == 0) {
            throw CommandError.arity(words.name());
        }
        return PAIRS.in(words);
    }

    private static Answer setrange(Keyspace keyspace, Words words) {
        long offset = words.integer(2);
        if (offset < 0) {
            throw new CommandError("ERR offset is out of range");
        }
        return words.get(3).length == 0
                ? strlen(keyspace, words)
                : overwrite(keyspace, words.get(1), offset, words.get(3), "setrange");
    }

    private static Answer append(Keyspace keyspace, Words words) {
        return overwrite(keyspace, words.get(1), orEmpty(keyspace, words.get(1)).length, words.get(2), "append");
    }

    private static Answer overwrite(Keyspace keyspace, byte[] key, long offset, byte[] part, String event) {
        byte[] value = withRoom(keyspace, key, offset, part.length);
        System.arraycopy(part, 0, value, (int) offset, part.length);
        keyspace.put(key, value);
        keyspace.notify('$', event, key);
        return Answer.integer(value.length);
    }

    private static Answer getset(Keyspace keyspace, Words words) {
        byte[] old = keyspace.get(words.get(1));
        store(keyspace, words.get(1), words.get(2), Expiry.NEVER);
        return Answer.bulk(old);
    }

    private static Answer getdel(Keyspace keyspace, Words words) {
        byte[] old = keyspace.get(words.get(1));
        GenericCommands.delete(keyspace, words.get(1));
        return Answer.bulk(old);
    }

    private static Answer getex(Keyspace keyspace, Words words) {
        Options options = Options.of(words);
        String option = words.size() == 2 ? "" : Expiries.ofGetex(options);
        byte[] value = keyspace.get(words.get(1));
        if (option.equals("persist")) {
            GenericCommands.persist(keyspace, words);
        } else if (value != null && !option.isEmpty()) {
            Expiry expiry = Expiries.positive(option, options, 3, keyspace.nowMs());
            GenericCommands.expire(keyspace, words.get(1), expiry, ExpiryRule.NONE);
        }
        return Answer.bulk(value);
    }

    private static Answer decrby(Keyspace keyspace, Words words) {
        if (words.integer(2) == Long.MIN_VALUE) {
            throw new CommandError("ERR decrement would overflow");
        }
        return add(keyspace, words, -words.integer(2));
    }

    private static Answer add(Keyspace keyspace, Words words, long amount) {
        byte[] key = words.get(1);
        byte[] old = keyspace.get(key);
        long sum = Sums.ofIntegers(old == null ? 0 : Numbers.integer(old, Numbers.NO_INTEGER), amount);
        keyspace.put(key, Numbers.bytes(sum));
        keyspace.notify('$', "incrby", key);
        return Answer.integer(sum);
    }

    private static Answer incrbyfloat(Keyspace keyspace, Words words) {
        byte[] key = words.get(1);
        byte[] sum = Sums.ofDecimals(keyspace, keyspace.get(key), words.get(2), Numbers.NO_FLOAT);
        keyspace.put(key, sum);
        keyspace.notify('$', "incrbyfloat", key);
        return Answer.bulk(sum);
    }
}
