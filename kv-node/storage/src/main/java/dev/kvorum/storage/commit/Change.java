package dev.kvorum.storage.commit;

import java.io.IOException;
import java.util.List;

/**
 * What an operation changes in RocksDB's column families. The arrays belong to the change from here on: the caller must
 * not write to them again.
 */
@SuppressWarnings("ArrayRecordComponent") // the records' byte[] fields are never compared, and too costly to copy
public sealed interface Change {

    /** The total size of the keys and values in this change, in bytes. */
    int sizeBytes();

    /** Sets {@code key} to {@code value}. */
    record Put(Family family, byte[] key, byte[] value) implements Change {
        @Override
        public int sizeBytes() {
            return key.length + value.length;
        }
    }

    /**
     * Stores an object under its {@code StoredKey}, and XORs {@code hashChange} into the key's leaf of the hash tree.
     */
    record PutObject(byte[] key, byte[] value, long hashChange) implements Change {
        @Override
        public int sizeBytes() {
            return key.length + value.length;
        }
    }

    /** Like {@link PutObject} for an object that keeps the large value of the stored one, given by its head. */
    record PutHead(byte[] key, byte[] head, long hashChange) implements Change {
        @Override
        public int sizeBytes() {
            return key.length + head.length;
        }
    }

    /** Must come together with each change that removes a large object, or replaces it by a small one. */
    record DeleteHead(byte[] key) implements Change {
        @Override
        public int sizeBytes() {
            return key.length;
        }
    }

    /** Removes an object, and XORs {@code hashChange} into the key's leaf of the hash tree to take the object out. */
    record DeleteObject(byte[] key, long hashChange) implements Change {
        @Override
        public int sizeBytes() {
            return key.length;
        }
    }

    /** Removes all objects of the slots from {@code first} to before {@code end}, and zeroes their hash tree leaves. */
    record DeleteSlots(int first, int end) implements Change {
        @Override
        public int sizeBytes() {
            return 2 * Short.BYTES;
        }
    }

    /**
     * Deletes the table files that lie wholly within these slots, which needs no free space. Does nothing if the slots
     * hold an object, so no read ever notices it. It is never part of {@link Together}.
     */
    record FreeSlots(int first, int end) implements Change {
        @Override
        public int sizeBytes() {
            return 2 * Short.BYTES;
        }
    }

    /** XORs these hashes into the leaves of the hash tree, the first of them into that of slot {@code first}. */
    record AddHashes(int first, long[] hashes) implements Change {
        @Override
        public int sizeBytes() {
            return hashes.length * Long.BYTES;
        }
    }

    /**
     * A change that the committer computes when all earlier operations are written, and that begins the next batch. So
     * no write comes between a look at the store and the change. It is never part of {@link Together}.
     */
    record Deferred(int sizeBytes, Step step) implements Change {

        /** Holds up all writes while it runs. If it throws, that counts as a failed write. */
        @FunctionalInterface
        public interface Step {
            Change run() throws IOException;
        }
    }

    /** Removes {@code key}; no error when it is absent. */
    record Delete(Family family, byte[] key) implements Change {
        @Override
        public int sizeBytes() {
            return key.length;
        }
    }

    /** Applies several changes in order and atomically: after a crash all of them are there, or none. */
    record Together(List<Change> changes) implements Change {
        public Together {
            changes = List.copyOf(changes);
        }

        @Override
        public int sizeBytes() {
            return changes.stream().mapToInt(Change::sizeBytes).sum();
        }
    }

    /** Removes every key from {@code fromKey} (inclusive) to {@code toKey} (exclusive), in unsigned byte order. */
    record DeleteRange(Family family, byte[] fromKey, byte[] toKey) implements Change {
        @Override
        public int sizeBytes() {
            return fromKey.length + toKey.length;
        }
    }
}
