package dev.kvorum.core.redis.strings;

import static dev.kvorum.core.redis.Spec.Group.BITMAP;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;

/** The commands that treat a string as bits. Bit 0 is the highest of the first byte, and bits beyond the end are 0. */
public final class BitCommands {

    static final String NO_OFFSET = "ERR bit offset is not an integer or out of range";
    static final long MAX_OFFSET = (1L << 32) - 1;

    private BitCommands() {}

    public static List<Spec> specs() {
        return List.of(
                BITMAP.read("GETBIT", 3, "Reads a bit.", BitCommands::getbit),
                BITMAP.both("SETBIT", 4, "Writes a bit and answers the one before.", BitCommands::setbit),
                BITMAP.read("BITCOUNT", -2, "Counts the bits that are 1.", BitCommands::bitcount),
                BITMAP.read("BITPOS", -3, "Finds the first bit that is 0 or 1.", BitCommands::bitpos),
                BITMAP.both("BITOP", -4, "Combines values bit by bit.", BitCommands::bitop)
                        .on(KeyPlaces.range(2, -1)),
                BITMAP.both("BITFIELD", -2, "Reads and changes integers inside a value.", BitFields::run),
                BITMAP.read("BITFIELD_RO", -2, "Reads integers inside a value.", BitFields::run));
    }

    static int bit(byte[] value, long at) {
        return at / 8 < value.length ? (value[(int) (at / 8)] >> (7 - (int) (at % 8))) & 1 : 0;
    }

    static void setBit(byte[] value, long at, long bit) {
        if (bit(value, at) != bit) {
            value[(int) (at / 8)] ^= (byte) (0x80 >> (int) (at % 8));
        }
    }

    static void storeIfChanged(Keyspace keyspace, byte[] key, byte[] value) {
        if (!Arrays.equals(value, keyspace.get(key))) {
            keyspace.put(key, value);
            keyspace.notify('$', "setbit", key);
        }
    }

    private static Answer getbit(Keyspace keyspace, Words words) {
        long at = words.integer(2, 0, MAX_OFFSET, NO_OFFSET);
        return Answer.integer(bit(StringCommands.orEmpty(keyspace, words.get(1)), at));
    }

    private static Answer setbit(Keyspace keyspace, Words words) {
        long at = words.integer(2, 0, MAX_OFFSET, NO_OFFSET);
        long bit = words.integer(3, 0, 1, "ERR bit is not an integer or out of range");
        byte[] value = StringCommands.withRoom(keyspace, words.get(1), at / 8, 1);
        int before = bit(value, at);
        setBit(value, at, bit);
        storeIfChanged(keyspace, words.get(1), value);
        return Answer.integer(before);
    }

    private static Answer bitcount(Keyspace keyspace, Words words) {
        long start = words.size() > 2 ? words.integer(2) : 0;
        long end = words.size() > 3 ? words.integer(3) : -1;
        int unit = unitBits(words, 4);
        byte[] value = StringCommands.orEmpty(keyspace, words.get(1));
        Span span = Span.ordered(start, end, value.length * 8 / unit).times(unit);
        keyspace.spend(value.length);
        long count = 0;
        for (int at = span.from() / 8; at * 8 < span.to(); at++) {
            count += Integer.bitCount(value[at] & mask(span, at));
        }
        return Answer.integer(count);
    }

    private static Answer bitpos(Keyspace keyspace, Words words) {
        long bit = words.integer(2);
        if (bit != 0 && bit != 1) {
            throw new CommandError("ERR The bit argument must be 1 or 0.");
        }
        long start = words.size() > 3 ? words.integer(3) : 0;
        int unit = unitBits(words, 5);
        long end = words.size() > 4 ? words.integer(4) : -1;
        byte[] value = keyspace.get(words.get(1));
        if (value == null) {
            return Answer.integer(-bit);
        }
        Span span = Span.of(start, end, value.length * 8 / unit).times(unit);
        keyspace.spend(value.length);
        for (int at = span.from() / 8; at * 8 < span.to(); at++) {
            int found = (bit == 1 ? value[at] : ~value[at]) & mask(span, at);
            if (found != 0) {
                return Answer.integer(at * 8L + Integer.numberOfLeadingZeros(found << 24));
            }
        }
        return Answer.integer(bit == 0 && words.size() <= 4 && span.to() > 0 ? span.to() : -1);
    }

    /** The bits of one byte that lie within the span. */
    private static int mask(Span span, int at) {
        return (0xFF >> Math.max(0, span.from() - at * 8)) & (0xFF00 >> Math.min(8, span.to() - at * 8));
    }

    private static int unitBits(Words words, int at) {
        if (words.size() > at + 1 || (words.size() > at && !words.is(at, "BIT") && !words.is(at, "BYTE"))) {
            throw CommandError.syntax();
        }
        return words.is(at, "BIT") ? 1 : 8;
    }

    private static Answer bitop(Keyspace keyspace, Words words) {
        IntBinaryOperator operator = operator(words);
        List<byte[]> sources = words.from(3).stream()
                .map(key -> StringCommands.orEmpty(keyspace, key))
                .toList();
        byte[] result = new byte
                [sources.stream().mapToInt(source -> source.length).max().orElse(0)];
        keyspace.spend((long) result.length * sources.size());
        Arrays.fill(result, (byte) (words.is(1, "AND") ? -1 : 0));
        for (byte[] source : sources) {
            for (int at = 0; at < result.length; at++) {
                result[at] = (byte) operator.applyAsInt(result[at], at < source.length ? source[at] : 0);
            }
        }
        if (result.length == 0) {
            keyspace.apply(words.get(2), Translation.DELETE, KeyShape.OK_IF_MET);
        } else {
            keyspace.apply(words.get(2), Translation.put(result, Expiry.NEVER, Condition.NONE), KeyShape.OK_IF_MET);
        }
        return Answer.integer(result.length);
    }

    private static IntBinaryOperator operator(Words words) {
        if (words.is(1, "NOT") && words.size() != 4) {
            throw new CommandError("ERR BITOP NOT must be called with a single source key.");
        }
        return switch (words.option(1)) {
            case "AND" -> (one, other) -> one & other;
            case "OR" -> (one, other) -> one | other;
            case "XOR" -> (one, other) -> one ^ other;
            case "NOT" -> (_, other) -> ~other;
            default -> throw CommandError.syntax();
        };
    }
}
