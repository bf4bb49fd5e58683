package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.redis.strings.Options;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.LargeArguments;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.RespParser;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the command that is being carried out, read directly from the connection's input buffer. Argument 0
 * is the command's name.
 */
public final class Arguments implements Options {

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

    /** The array that holds argument 0, from {@link #nameOffset}. */
    byte[] nameBytes() {
        return parser.bytes(first);
    }

    int nameOffset() {
        return parser.offset(first);
    }

    int nameLength() {
        return parser.length(first);
    }

    @Override
    public int count() {
        return parser.count() - first;
    }

    /** The length of all arguments together. */
    public long sizeBytes() {
        return IntStream.range(0, count()).mapToLong(this::length).sum();
    }

    @Override
    public int length(int argument) {
        Uploaded large = large(argument);
        return large != null ? large.length() : parser.length(first + argument);
    }

    private @Nullable Uploaded large(int argument) {
        return parser.large().count() == 0 ? null : parser.large().of(parser.bytes(first + argument));
    }

    /** Whether the argument lies in a scratch file. Its {@link #bytes} are then those of a chunked put. */
    public boolean isLarge(int argument) {
        return large(argument) != null;
    }

    /** Throws a {@link Refusal} if a large argument is anything but the value of a string. */
    public void requireLargeOnlyAsValues(String command) {
        int all = parser.large().count();
        if (all > 0
                && IntStream.range(1, count())
                                .filter(at -> isLarge(at) && LargeArguments.isValue(command, at))
                                .count()
                        < all) {
            throw new Refusal("ERR " + LargeArguments.TOO_LARGE);
        }
    }

    /** The operation as a chunked put, if it puts a large argument. */
    public Operation withLargeValue(Operation operation) {
        Uploaded large =
                operation.plain() instanceof Operation.Put put ? parser.large().of(put.value()) : null;
        return large == null ? operation : large.in(operation);
    }

    /** The argument in an array that stays valid when the input buffer is reused. */
    @Override
    public byte[] bytes(int argument) {
        return parser.owned(first + argument);
    }

    /** A copy of the argument's beginning; empty if it lies in a scratch file. */
    public byte[] head(int argument, int maxBytes) {
        int from = parser.offset(first + argument);
        int length = isLarge(argument) ? 0 : Math.min(maxBytes, length(argument));
        return Arrays.copyOfRange(parser.bytes(first + argument), from, from + length);
    }

    /** A copy of the whole command. Whoever keeps it must charge it to the memory budget. */
    public Words words(RespConnection connection) {
        parser.releaseCharge();
        return new Words(List.copyOf(view()), connection.client().askedVersion());
    }

    /** The places of the keys. A malformed command has none; its handler reports it. */
    public int[] places(KeyPlaces keys) {
        try {
            return keys.in(new Words(view(), 2, 0));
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

    /** A copy of a key. Throws a {@link Refusal} if the key is too long. */
    public byte[] key(int argument) {
        Refusal.throwIfAny(Sizes.keyError(length(argument)));
        return bytes(argument);
    }

    /** Throws a {@link Refusal} if this key and the value that follows it cannot be stored. */
    public void checkPair(int key, CurrentRing.Bucket bucket) {
        Refusal.throwIfAny(Sizes.keyError(length(key)));
        Refusal.throwIfAny(Sizes.pairError(length(key) + length(key + 1), bucket.maxPairBytes()));
    }

    @Override
    public long number(int argument) {
        int from = parser.offset(first + argument);
        return Numbers.integer(
                parser.bytes(first + argument), from, from + parser.length(first + argument), Numbers.NO_INTEGER);
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }
}
