package dev.kvorum.core.redis.hyperloglog;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * The codes of a sparse HyperLogLog. Each stands for a run of equal registers, and holds its numbers minus one:
 * {@code 00xxxxxx} for up to 64 zeros, {@code 01xxxxxx xxxxxxxx} for up to 16,384, and {@code 1rrrrrxx} for up to four
 * registers of a rank up to 32.
 */
final class Runs {

    static final int MAX_RANK = 32;

    private static final int MAX_SHORT_ZEROS = 64;
    private static final int MAX_RANKED = 4;
    private static final int LONG_ZEROS = 0x40;
    private static final int RANKED = 0x80;

    /** Redis looks at this many codes after a change. Joining more would give other bytes. */
    private static final int JOINED_CODES = 5;

    private Runs() {}

    static int codeBytes(byte[] string, int at) {
        return (string[at] & (RANKED | LONG_ZEROS)) == LONG_ZEROS ? 2 : 1;
    }

    static int rank(byte[] string, int at) {
        return (string[at] & RANKED) == 0 ? 0 : ((string[at] >> 2) & 0x1F) + 1;
    }

    /** The number of registers in the run. Fails if the string ends before the code does. */
    static int length(byte[] string, int at) {
        if (at >= string.length || at + codeBytes(string, at) > string.length) {
            throw HyperLogLog.corrupted();
        }
        if (codeBytes(string, at) == 2) {
            return (((string[at] & 0x3F) << 8) | (string[at + 1] & 0xFF)) + 1;
        }
        return (string[at] & (rank(string, at) == 0 ? 0x3F : 0x03)) + 1;
    }

    /** Writes nothing for an empty run. */
    static void write(int rank, int length, ByteArrayOutputStream out) {
        if (length == 0) {
            return;
        }
        if (rank > 0) {
            out.write(RANKED | ((rank - 1) << 2) | (length - 1));
        } else if (length > MAX_SHORT_ZEROS) {
            out.write(LONG_ZEROS | ((length - 1) >> 8));
            out.write(length - 1);
        } else {
            out.write(length - 1);
        }
    }

    /** A copy of the string that has other codes in place of one. */
    static byte[] replaced(byte[] string, int at, byte[] codes) {
        int end = at + codeBytes(string, at);
        byte[] changed = Arrays.copyOf(string, string.length - (end - at) + codes.length);
        System.arraycopy(codes, 0, changed, at, codes.length);
        System.arraycopy(string, end, changed, at + codes.length, string.length - end);
        return changed;
    }

    /** The string with neighbouring runs of one rank joined, for a few codes from this place on. */
    static byte[] joined(byte[] string, int from) {
        byte[] joined = string;
        for (int at = from, left = JOINED_CODES; at + 1 < joined.length && left > 0; left--) {
            int rank = rank(joined, at);
            if (rank > 0 && rank == rank(joined, at + 1) && length(joined, at) + length(joined, at + 1) <= MAX_RANKED) {
                int more = length(joined, at);
                joined = replaced(joined, at, new byte[0]);
                joined[at] = (byte) (joined[at] + more);
            } else {
                at += codeBytes(joined, at);
            }
        }
        return joined;
    }

    /** The run as {@code PFDEBUG DECODE} shows it. */
    static String text(byte[] string, int at) {
        int length = length(string, at);
        return rank(string, at) > 0
                ? "v:" + rank(string, at) + "," + length
                : (codeBytes(string, at) == 2 ? "Z:" : "z:") + length;
    }
}
