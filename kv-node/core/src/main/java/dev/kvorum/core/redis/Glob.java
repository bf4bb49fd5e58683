package dev.kvorum.core.redis;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;

/**
 * A Redis pattern over bytes: {@code *} matches any bytes, {@code ?} one byte, {@code [abc]}, {@code [^abc]} and {@code
 * [a-c]} one of a set, and a backslash takes the next byte literally. A bracket that is not closed extends to the end.
 *
 * <p>A match follows all places of the pattern at once, one bit for each (shift-and), and never goes back in the text.
 */
public final class Glob {

    private static final int BYTES = 256;

    /** For each 64 places, and each byte: the places that this byte leads to. Place 0 is the start. */
    private final long[][] entered;

    /** The places that a star follows, and that any byte therefore keeps. */
    private final long[] kept;

    private int last;

    public Glob(String pattern) {
        this(pattern.getBytes(StandardCharsets.UTF_8));
    }

    public Glob(byte[] pattern) {
        this(pattern, pattern.length);
    }

    /** A pattern for texts of a bounded length. Its memory is bounded too, because more places could match none. */
    public Glob(byte[] pattern, int mostTextBytes) {
        kept = new long[stepsPerByte(Math.min(pattern.length, mostTextBytes + 1))];
        entered = new long[kept.length][BYTES];
        int at = 0;
        while (at < pattern.length && last <= mostTextBytes) {
            at = switch (pattern[at]) {
                case '*' -> any(at);
                case '?' -> one(all(), at + 1);
                case '[' -> bracket(pattern, at + 1);
                case '\\' -> literal(pattern, Math.min(at + 1, pattern.length - 1));
                default -> literal(pattern, at);
            };
        }
    }

    /** The most work that a pattern of this length takes for each byte of a text. */
    public static int stepsPerByte(int patternBytes) {
        return 1 + patternBytes / Long.SIZE;
    }

    /** The most work of a match with this text. */
    public long stepsFor(byte[] text) {
        return (long) text.length * stepsPerByte(last);
    }

    /** Up to so many of the bytes with which every matching text begins. */
    public static byte[] prefixOf(byte[] pattern, int maxBytes) {
        ByteArrayOutputStream prefix = new ByteArrayOutputStream();
        for (int at = 0; at < pattern.length && prefix.size() < maxBytes && "*?[".indexOf(pattern[at]) < 0; at++) {
            at += pattern[at] == '\\' && at + 1 < pattern.length ? 1 : 0;
            prefix.write(pattern[at]);
        }
        return prefix.toByteArray();
    }

    public boolean matches(String text) {
        return matches(text.getBytes(StandardCharsets.UTF_8));
    }

    public boolean matches(byte[] text) {
        if (text.length < last) {
            return false;
        }
        long[] reached = new long[stepsPerByte(last)];
        reached[0] = 1;
        for (int at = 0; at < text.length && !(hasLast(reached) && hasLast(kept)); at++) {
            if (!advance(reached, text[at] & 0xFF)) {
                return false;
            }
        }
        return hasLast(reached);
    }

    /** Returns false if no place is left. */
    private boolean advance(long[] reached, int next) {
        long carry = 0;
        long left = 0;
        for (int word = 0; word < reached.length; word++) {
            long before = reached[word];
            reached[word] = (((before << 1) | carry) & entered[word][next]) | (before & kept[word]);
            carry = before >>> (Long.SIZE - 1);
            left |= reached[word];
        }
        return left != 0;
    }

    private boolean hasLast(long[] places) {
        return (places[last / Long.SIZE] & (1L << last)) != 0;
    }

    private int any(int at) {
        kept[last / Long.SIZE] |= 1L << last;
        return at + 1;
    }

    private int literal(byte[] pattern, int at) {
        last++;
        allow(pattern[at] & 0xFF);
        return at + 1;
    }

    private int one(BitSet allowed, int next) {
        last++;
        allowed.stream().forEach(this::allow);
        return next;
    }

    private void allow(int value) {
        entered[last / Long.SIZE][value] |= 1L << last;
    }

    private int bracket(byte[] pattern, int from) {
        int at = from;
        boolean negated = at < pattern.length && pattern[at] == '^';
        at += negated ? 1 : 0;
        BitSet allowed = new BitSet(BYTES);
        while (at < pattern.length && pattern[at] != ']') {
            at += pattern[at] == '\\' && at + 1 < pattern.length ? 1 : 0;
            int low = pattern[at] & 0xFF;
            boolean range = at + 2 < pattern.length && pattern[at + 1] == '-' && pattern[at + 2] != ']';
            int high = range ? pattern[at + 2] & 0xFF : low;
            allowed.set(Math.min(low, high), Math.max(low, high) + 1);
            at += range ? 3 : 1;
        }
        if (negated) {
            allowed.flip(0, BYTES);
        }
        return one(allowed, at + 1);
    }

    private static BitSet all() {
        BitSet all = new BitSet(BYTES);
        all.set(0, BYTES);
        return all;
    }
}
