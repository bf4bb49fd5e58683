package dev.kvorum.core.replication;

import dev.kvorum.core.ring.Key;

/**
 * The keys that a home may overwrite without first reading other replicas. It has read and written each of them since
 * the last take-over. The set is bounded: a forgotten key costs one extra read, never a value.
 *
 * <p>Each key is kept as a 64-bit hash of bucket, key and number of the take-over, so that a new take-over invalidates
 * all entries at once. A collision would skip a needed read, but has probability 2⁻⁶⁴ for a pair of keys. Each process
 * seeds the hash at random, so an unlucky pair does not collide again elsewhere.
 */
final class KeysReadSinceTakeOver {

    private static final long MULTIPLIER = 0x9FB21C651E98DF25L;

    private final long[] marks;
    private final long secret;

    KeysReadSinceTakeOver(int capacity, long secret) {
        marks = new long[capacity];
        this.secret = secret;
    }

    boolean contains(Key key, long takeOver) {
        long mark = mark(key, takeOver);
        int at = place(mark);
        return marks[at] == mark || marks[at ^ 1] == mark;
    }

    void add(Key key, long takeOver) {
        long mark = mark(key, takeOver);
        int at = place(mark);
        if (marks[at] != mark) {
            marks[at ^ 1] = marks[at];
            marks[at] = mark;
        }
    }

    private int place(long mark) {
        return (int) (mark >>> 20) & (marks.length - 1) & ~1;
    }

    private long mark(Key key, long takeOver) {
        long hash = secret ^ (takeOver * MULTIPLIER) ^ ((long) key.bucket() << 40);
        byte[] bytes = key.bytes();
        for (int i = 0; i < bytes.length; i++) {
            hash = (hash ^ (bytes[i] & 0xFF)) * MULTIPLIER;
            hash ^= hash >>> 29;
        }
        hash = (hash ^ bytes.length) * MULTIPLIER;
        return (hash ^ (hash >>> 32)) | 1;
    }
}
