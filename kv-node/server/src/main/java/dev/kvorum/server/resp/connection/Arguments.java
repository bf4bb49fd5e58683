package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.strings.Options;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Limits;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.RespParser;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the command that is being carried out, read directly from the connection's input buffer. Argument 0
 * is the command's name.
 */
public final class Arguments implements Options {

    private static final long NUMBER_DIGITS_MOST = 19;
    private static final int SHOWN_CHARACTERS = 64;

    private final RespParser parser;
    private final int first;

    Arguments(RespParser parser) {
        this(parser, 0);
    }

    private Arguments(RespParser parser, int first) {
        this.parser = parser;
        this.first = first;
    }

    /** The command that follows a prefix of so many words. */
    public Arguments behind(int words) {
        return new Arguments(parser, first + words);
    }

    /** Finds the command that argument 0 names; null if there is no such command. */
    public @Nullable Command find(CommandTable table) {
        return table.find(parser.bytes(first), parser.offset(first), parser.length(first));
    }

    @Override
    public int count() {
        return parser.count() - first;
    }

    /** The length of all arguments together. */
    public long sizeBytes() {
        return IntStream.range(0, count()).mapToLong(this::length).sum();
    }

    int length(int argument) {
        return parser.length(first + argument);
    }

    /** The argument in an array that stays valid when the input buffer is reused. */
    public byte[] bytes(int argument) {
        return parser.owned(first + argument);
    }

    /** A copy of the whole command. */
    public Words words(RespConnection connection) {
        return new Words(List.copyOf(view()), connection.client().askedVersion());
    }

    /** The places of the keys. A malformed command has none; its handler reports it. */
    public int[] places(KeyPlaces keys) {
        try {
            return keys.in(new Words(view(), 2));
        } catch (CommandError _) {
            return new int[0];
        }
    }

    private List<byte[]> view() {
        return new AbstractList<>() {
            @Override
            public byte[] get(int argument) {
                return bytes(argument);
            }

            @Override
            public int size() {
                return count();
            }
        };
    }

    /** Whether the rights allow this access to a key in this bucket. Copies nothing. */
    public boolean isAllowed(int key, Access access, Rights rights, String bucket) {
        return rights.allows(access, bucket, parser.bytes(first + key), parser.offset(first + key), length(key));
    }

    @Override
    public String text(int argument) {
        return new String(
                parser.bytes(first + argument),
                parser.offset(first + argument),
                parser.length(first + argument),
                StandardCharsets.UTF_8);
    }

    /** The argument for an error message: printable, in quotes, and shortened. */
    public String shown(int argument) {
        String text = text(argument).replaceAll("[^\\p{Print}]", "?");
        return '\'' + (text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "...") + '\'';
    }

    /** The argument in lower case, for subcommands and options. */
    @Override
    public String word(int argument) {
        return text(argument).toLowerCase(Locale.ROOT);
    }

    /** A copy of a key. Throws a {@link Refusal} if the key is empty or too long. */
    public byte[] key(int argument) {
        checkKey(argument);
        return bytes(argument);
    }

    /** Throws a {@link Refusal} if the key is empty or too long. */
    public void checkKey(int argument) {
        checkKeyLength(length(argument));
    }

    static void checkKeyLength(int length) {
        if (length == 0) {
            throw new Refusal("ERR bad_request key is empty; a key has 1 to " + Limits.KEY_MOST_BYTES + " bytes");
        }
        if (length > Limits.KEY_MOST_BYTES) {
            throw new Refusal(
                    "ERR key_too_large key of " + length + " bytes; a key has at most " + Limits.KEY_MOST_BYTES);
        }
    }

    /** A copy of a value. Throws a {@link Refusal} if the value and its key are too long together. */
    public byte[] value(int argument, int keyLength, CurrentRing.Bucket bucket) {
        checkValue(argument, keyLength, bucket);
        return bytes(argument);
    }

    /** Throws a {@link Refusal} if this key and the value that follows it cannot be stored. */
    public void checkPair(int key, CurrentRing.Bucket bucket) {
        checkKey(key);
        checkValue(key + 1, length(key), bucket);
    }

    private void checkValue(int argument, int keyLength, CurrentRing.Bucket bucket) {
        int together = keyLength + parser.length(first + argument);
        if (together > bucket.maxPairBytes()) {
            throw new Refusal("ERR value_too_large key and value of " + together + " bytes; together they have at most "
                    + bucket.maxPairBytes() + " (maxPairBytes)");
        }
    }

    /** A whole number in the form that Redis accepts: no blanks, no plus sign, no leading zeros. */
    @Override
    public long number(int argument) {
        byte[] bytes = parser.bytes(first + argument);
        int at = parser.offset(first + argument);
        int end = at + parser.length(first + argument);
        boolean negative = at < end && bytes[at] == '-';
        at += negative ? 1 : 0;
        boolean zero = at < end && bytes[at] == '0';
        if (at == end || end - at > NUMBER_DIGITS_MOST || (zero && (negative || end - at > 1))) {
            throw new Refusal(Numbers.NO_INTEGER);
        }
        long number = 0;
        for (; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9 || number < (Long.MIN_VALUE + digit) / 10) {
                throw new Refusal(Numbers.NO_INTEGER);
            }
            number = number * 10 - digit;
        }
        if (!negative && number == Long.MIN_VALUE) {
            throw new Refusal(Numbers.NO_INTEGER);
        }
        return negative ? number : -number;
    }
}
