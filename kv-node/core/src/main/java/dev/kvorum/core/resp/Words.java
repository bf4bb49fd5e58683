package dev.kvorum.core.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command as the client sent it. Word 0 is its name. Asking for a word beyond the last is a syntax error.
 *
 * @param protocol 2 or 3: some answers have another shape in RESP3
 */
public record Words(List<byte[]> all, int protocol, long sizeBytes) {

    /** What {@link #sizeBytes} counts for each word beside its bytes. */
    static final int WORD_BYTES = 4;

    private static final int MAX_TEXT_BYTES = 128;

    /** No limit on one argument is lower. */
    private static final int SMALL_BYTES = 8_192;

    /** The size is kept, because each step on a large transaction's way asks for it. */
    public Words(List<byte[]> all, int protocol) {
        this(all, protocol, sizeOf(all));
    }

    private static long sizeOf(List<byte[]> all) {
        long bytes = 0;
        for (byte[] word : all) {
            bytes += word.length + (long) WORD_BYTES;
        }
        return bytes;
    }

    /** A command in RESP2. */
    public static Words of(String... words) {
        return new Words(Stream.of(words).map(word -> word.getBytes(UTF_8)).toList(), 2);
    }

    public int size() {
        return all.size();
    }

    public byte[] get(int at) {
        if (at >= all.size()) {
            throw CommandError.syntax();
        }
        return all.get(at);
    }

    public List<byte[]> from(int at) {
        return all.subList(at, all.size());
    }

    /** The command's name in upper case. */
    public String name() {
        return option(0);
    }

    /** The word in upper case. */
    public String option(int at) {
        return text(at).toUpperCase(Locale.ROOT);
    }

    /** The first 128 bytes of the word, for options and error lines. */
    public String text(int at) {
        byte[] word = get(at);
        return new String(word, 0, Math.min(word.length, MAX_TEXT_BYTES), UTF_8);
    }

    /** Whether there is such a word and it is this option, in any case. */
    public boolean is(int at, String option) {
        return at < size() && text(at).equalsIgnoreCase(option);
    }

    public long integer(int at) {
        return Numbers.integer(get(at), Numbers.NO_INTEGER);
    }

    /** An integer within both bounds. Anything else fails with the line {@code error}. */
    public long integer(int at, long least, long most, String error) {
        long value = Numbers.integer(get(at), error);
        if (value < least || value > most) {
            throw new CommandError(error);
        }
        return value;
    }

    /** An integer that is not negative. */
    public long count(int at) {
        return integer(at, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive");
    }

    public double real(int at) {
        return Numbers.real(get(at), Numbers.NO_FLOAT);
    }

    public void write(WireWriter out) {
        out.putByte(protocol).putVar(size());
        if (all instanceof PackedWords packed) {
            out.putRaw(packed.bytes);
        } else {
            all.forEach(out::putBytes);
        }
    }

    /** The same words in few objects, for a command that is kept for long. */
    public Words packed() {
        if (all instanceof ScriptWords script) {
            return ScriptWords.of(script.withSha().packed(), script.text());
        }
        if (!PackedWords.isWorthIt(size(), sizeBytes)) {
            return this;
        }
        WireWriter out = new WireWriter((int) sizeBytes + 8);
        write(out);
        return read(new WireReader(out.toBytes()));
    }

    /** The length of the longest word, or for packed ones a bound of it. */
    public int longestBytes() {
        if (all instanceof PackedWords packed && packed.bytes.length <= SMALL_BYTES) {
            return packed.bytes.length;
        }
        int longest = 0;
        for (byte[] word : all) {
            longest = Math.max(longest, word.length);
        }
        return longest;
    }

    public static Words read(WireReader in) {
        int protocol = in.getByte();
        return PackedWords.read(in, in.getCount(1), protocol);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Words that
                && protocol == that.protocol
                && Arrays.deepEquals(all.toArray(), that.all.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(all.toArray());
    }

    /** Only the name, because the arguments are users' data. */
    @Override
    public String toString() {
        return all.isEmpty() ? "" : name().replaceAll("\\W", "?");
    }
}
