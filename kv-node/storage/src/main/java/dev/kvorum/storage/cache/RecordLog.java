package dev.kvorum.storage.cache;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A ring buffer of key-value records, in chunks of memory outside the heap. The newest records overwrite the oldest. A
 * position counts units of 8 bytes and only grows. So no two records have the same position, and its distance from the
 * end tells whether the record is still there. No record crosses the border of a chunk. Form of a record: key length
 * (u32), value length (u32), key, value, padded to a multiple of 8 bytes.
 */
final class RecordLog {

    static final int CHUNK_BYTES = 4 << 20;

    private static final int HEAD_BYTES = 8;
    private static final int UNIT_BYTES = 8;
    private static final int CHUNK_UNITS = CHUNK_BYTES / UNIT_BYTES;

    /**
     * The position of the first record in this ring buffer. It is not 0, because the hash table of {@link ObjectCache},
     * which maps keys to positions, uses 0 for an empty entry.
     */
    private static final long FIRST = 1;

    private final int mostChunks;
    private final List<ByteBuffer> chunks = new ArrayList<>();

    private long end = FIRST;

    RecordLog(long capacityBytes) {
        mostChunks = (int) Math.max(2, capacityBytes / CHUNK_BYTES);
        chunks.add(ByteBuffer.allocateDirect(CHUNK_BYTES));
    }

    long capacityBytes() {
        return (long) mostChunks * CHUNK_BYTES;
    }

    long sizeBytes() {
        return (long) chunks.size() * CHUNK_BYTES;
    }

    static int recordBytes(byte[] key, byte[] value) {
        return (HEAD_BYTES + key.length + value.length + UNIT_BYTES - 1) & -UNIT_BYTES;
    }

    /** Position of the next record to be appended. */
    long end() {
        return end;
    }

    /** Starts again at the first position, which discards all records. The caller must forget all earlier positions. */
    void rewind() {
        end = FIRST;
    }

    /** Appends a record, which must fit into a chunk, and returns its position. */
    long append(byte[] key, byte[] value) {
        int bytes = recordBytes(key, value);
        if (at(end) + bytes > CHUNK_BYTES) {
            end = (number(end) + 1) * CHUNK_UNITS;
        }
        long position = end;
        ByteBuffer chunk = chunkToWrite(position);
        int at = at(position);
        chunk.putInt(at, key.length);
        chunk.putInt(at + Integer.BYTES, value.length);
        chunk.put(at + HEAD_BYTES, key);
        chunk.put(at + HEAD_BYTES + key.length, value);
        end += bytes / UNIT_BYTES;
        return position;
    }

    /**
     * Whether the record is still there. The oldest chunk counts as overwritten as soon as the first new record goes
     * into it, so that nobody reads a record that is only half there.
     */
    boolean isLive(long position) {
        return number(end) - number(position) < mostChunks;
    }

    /**
     * Whether the record will soon be overwritten, because the ring buffer has advanced by more than three quarters of
     * its capacity since the record was appended.
     */
    boolean isAging(long position) {
        return (number(end) - number(position)) * 4 > 3L * mostChunks;
    }

    /** Whether the record is still there and belongs to this key. */
    boolean holds(long position, byte[] key) {
        if (!isLive(position)) {
            return false;
        }
        ByteBuffer chunk = chunk(position);
        int at = at(position);
        if (chunk.getInt(at) != key.length) {
            return false;
        }
        for (int i = 0; i < key.length; i++) {
            if (chunk.get(at + HEAD_BYTES + i) != key[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * A copy of the value of the record at this position. The caller must have checked that the ring buffer has not
     * overwritten the record yet.
     */
    byte[] value(long position) {
        ByteBuffer chunk = chunk(position);
        int at = at(position);
        byte[] value = new byte[valueLength(position)];
        chunk.get(at + HEAD_BYTES + chunk.getInt(at), value);
        return value;
    }

    int valueLength(long position) {
        return chunk(position).getInt(at(position) + Integer.BYTES);
    }

    /**
     * Overwrites the value of a record that is still in the log, if the new value has the same length. Returns whether
     * it did.
     */
    boolean replace(long position, byte[] value) {
        ByteBuffer chunk = chunk(position);
        int at = at(position);
        if (chunk.getInt(at + Integer.BYTES) != value.length) {
            return false;
        }
        chunk.put(at + HEAD_BYTES + chunk.getInt(at), value);
        return true;
    }

    private static int at(long position) {
        return (int) (position % CHUNK_UNITS) * UNIT_BYTES;
    }

    private static long number(long position) {
        return position / CHUNK_UNITS;
    }

    private ByteBuffer chunk(long position) {
        return chunks.get((int) (number(position) % mostChunks));
    }

    private ByteBuffer chunkToWrite(long position) {
        if (number(position) >= chunks.size() && chunks.size() < mostChunks) {
            chunks.add(ByteBuffer.allocateDirect(CHUNK_BYTES));
        }
        return chunk(position);
    }
}
