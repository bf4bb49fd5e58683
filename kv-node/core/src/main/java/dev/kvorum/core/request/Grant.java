package dev.kvorum.core.request;

import java.util.Arrays;
import java.util.List;

/**
 * The prefixes of the keys that a user may read and write in one bucket. The door checks the keys that a command
 * names. The home checks those that it reaches only while it runs, as a script does.
 */
public record Grant(List<byte[]> readable, List<byte[]> writable) {

    private static final byte[] EMPTY_KEY = {};

    public static final Grant ALL = new Grant(List.of(new byte[0]), List.of(new byte[0]));

    /** {@link #ALL} if this allows as much, so that the steps of a large transaction share one object. */
    public Grant shared() {
        return mayRead(EMPTY_KEY) && mayWrite(EMPTY_KEY) && readable.size() + writable.size() == 2 ? ALL : this;
    }

    public boolean mayRead(byte[] key) {
        return covers(readable, key);
    }

    public boolean mayWrite(byte[] key) {
        return covers(writable, key);
    }

    long sizeBytes() {
        return sizeBytes(readable) + sizeBytes(writable);
    }

    private static long sizeBytes(List<byte[]> prefixes) {
        long bytes = 0;
        for (byte[] prefix : prefixes) {
            bytes += prefix.length;
        }
        return bytes;
    }

    private static boolean covers(List<byte[]> prefixes, byte[] key) {
        for (byte[] prefix : prefixes) {
            if (Arrays.equals(prefix, 0, prefix.length, key, 0, Math.min(key.length, prefix.length))) {
                return true;
            }
        }
        return false;
    }
}
