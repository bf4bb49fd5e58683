package dev.kvorum.cli.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/**
 * One part of a value. Its words are a slice of a string; an element of a list or set; a member and its score; a field,
 * its value and perhaps its expiry; or a {@link StreamPart}.
 */
@SuppressWarnings("ArrayRecordComponent") // Equality is by content.
public record Element(byte[]... words) {

    /** What each word counts beside its bytes. */
    public static final int WORD_BYTES = 16;

    public static Element field(byte[] name, byte[] value, long expiresAtMs) {
        return expiresAtMs == Pair.NEVER ? new Element(name, value) : new Element(name, value, word(expiresAtMs));
    }

    static byte[] word(Object text) {
        return text.toString().getBytes(ISO_8859_1);
    }

    public byte[] name() {
        return words[0];
    }

    public byte[] value() {
        return words[1];
    }

    /** Only for the field of a hash. */
    public long expiresAtMs() {
        return words.length > 2 ? Long.parseLong(text(2)) : Pair.NEVER;
    }

    /** Only for the member of a sorted set. It is NaN if the text is no number. */
    public double score() {
        try {
            return Double.parseDouble(text(1).replace("inf", "Infinity"));
        } catch (NumberFormatException _) {
            return Double.NaN;
        }
    }

    String text(int index) {
        return new String(words[index], ISO_8859_1);
    }

    public long bytes() {
        long bytes = 0;
        for (byte[] word : words) {
            bytes += word.length;
        }
        return bytes;
    }

    /** Roughly the memory that it takes. */
    public long sizeBytes() {
        return bytes() + (long) WORD_BYTES * words.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Element(byte[][] theirs) && Arrays.deepEquals(words, theirs);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(words);
    }
}
