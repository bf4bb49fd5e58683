package dev.kvorum.benchmarks.dataset;

import dev.kvorum.benchmarks.load.Requests;
import java.util.SplittableRandom;

/**
 * Keys that are numbered from 0, and their values. A value is random bytes that follow from the key's number, so it
 * does not compress, and a reader can check it without having stored it.
 */
public record Dataset(int keys, int valueBytes) {

    /** The value with which the key is filled. */
    public byte[] first(int key) {
        return value(2L * key);
    }

    /** The value with which the key is written later. */
    public byte[] second(int key) {
        return value(2L * key + 1);
    }

    public byte[][] setFirst(int key) {
        return Requests.setWords(key, first(key));
    }

    public byte[][] setSecond(int key) {
        return Requests.setWords(key, second(key));
    }

    /** The size of all keys and values. */
    public long bytes() {
        return (long) keys * (Requests.KEY_BYTES + valueBytes);
    }

    private byte[] value(long seed) {
        byte[] value = new byte[valueBytes];
        new SplittableRandom(seed).nextBytes(value);
        return value;
    }
}
