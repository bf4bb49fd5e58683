package dev.kvorum.storage.rocks;

import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.WriteBatch;

/**
 * Builds a RocksDB write batch in Java, so that it takes one native call and not one for each key. The form is that of
 * the records in RocksDB's write-ahead log, which later versions must keep reading.
 *
 * <p>A batch is a sequence number (u64) that RocksDB fills in, the number of changes (u32, little-endian), then the
 * changes. Each has a type, the id of its column family (varint), and one or two byte strings with their lengths.
 */
final class BatchBytes {

    private static final int DELETE = 0x4;
    private static final int PUT = 0x5;
    private static final int DELETE_RANGE = 0xE;

    private static final int REFERENCED_FROM_BYTES = 4 << 10;

    /** A large value that belongs before this offset of {@link #out}. It is copied once, when the batch is built. */
    @SuppressWarnings("ArrayRecordComponent") // the value is never compared
    private record Referenced(int offset, byte[] value) {}

    private final WireWriter out = new WireWriter(64 << 10);
    private final List<Referenced> referenced = new ArrayList<>();
    private int count;

    BatchBytes() {
        begin();
    }

    void put(int family, byte[] key, byte[] value) {
        change(PUT, family).putBytes(key).putVar(value.length);
        if (value.length < REFERENCED_FROM_BYTES) {
            out.putRaw(value);
        } else {
            referenced.add(new Referenced(out.size(), value));
        }
    }

    void delete(int family, byte[] key) {
        change(DELETE, family).putBytes(key);
    }

    void deleteRange(int family, byte[] from, byte[] to) {
        change(DELETE_RANGE, family).putBytes(from).putBytes(to);
    }

    /** The changes since {@link #begin}. The caller must close the result. */
    WriteBatch build() {
        out.setInt(Long.BYTES, Integer.reverseBytes(count));
        int bytes = out.size();
        for (Referenced each : referenced) {
            bytes += each.value.length;
        }
        ByteBuffer whole = ByteBuffer.allocate(bytes);
        int copied = 0;
        for (Referenced each : referenced) {
            whole.put(out.array(), copied, each.offset - copied).put(each.value);
            copied = each.offset;
        }
        return new WriteBatch(
                whole.put(out.array(), copied, out.size() - copied).array());
    }

    private WireWriter change(int type, int family) {
        count++;
        return out.putByte(type).putVar(family);
    }

    void begin() {
        referenced.clear();
        out.reset();
        out.putLong(0).putInt(0);
        count = 0;
    }
}
