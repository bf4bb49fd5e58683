package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.rocks.Cursor;
import dev.kvorum.storage.rocks.NativeHandles;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;

/**
 * Reads the objects that a range of slots held when the export began, as a stream in the {@link StreamForm}. It does
 * not fill the block cache. Until it is closed, it keeps the table files of that moment on the disk. All methods block,
 * and may be called from any thread.
 */
public final class SlotExport implements AutoCloseable {

    private static final int USUAL_RECORD_BYTES = 16 << 10;
    private static final int MAX_KEPT_BYTES = 1 << 20;

    private final StoreParts parts;
    private final Consumer<SlotExport> onClosed;
    private final NativeHandles handles = new NativeHandles();
    private final CRC32C keysChecksum = new CRC32C();

    /** What is left of the record that is being copied into chunks. */
    private ByteBuffer record = ByteBuffer.allocate(0);

    private byte[] key = {};
    private int firstSlot;

    /** Holds the snapshot. Until it is read, it needs little memory, because a backup may keep one of each shard. */
    private @Nullable Cursor snapshot;

    private boolean hasBegun;
    private boolean isRepeatable;

    /** At the next object; null when the last one was read. */
    private @Nullable Cursor at;

    private @Nullable ExportStep failure;
    private long keys;
    private long bytes;

    SlotExport(StoreParts parts, Consumer<SlotExport> onClosed) {
        this.parts = parts;
        this.onClosed = onClosed;
    }

    /** The caller has entered the gate. */
    synchronized void begin(SlotRange slots) {
        RocksStore store = parts.store();
        Slice end = handles.own(new Slice(StoredKey.firstOf(slots.end())));
        ReadOptions range = handles.own(new ReadOptions());
        try {
            snapshot = handles.own(
                    store.cursor(Family.DATA, range.setIterateUpperBound(end).setFillCache(false)));
        } catch (RocksDBException unread) {
            failure = new ExportStep.Damaged(parts.damages().met(unread));
        }
        firstSlot = slots.first();
    }

    private void seekFirst(Cursor objects) {
        hasBegun = true;
        key = new byte[StoredKey.MAX_BYTES];
        record = ByteBuffer.allocate(USUAL_RECORD_BYTES).put(StreamForm.FORM).flip();
        keysChecksum.reset();
        keys = 0;
        bytes = 0;
        at = objects;
        objects.seek(StoredKey.firstOf(firstSlot));
    }

    private synchronized void rewind() {
        hasBegun = false;
        isRepeatable = true;
    }

    /**
     * Puts the next bytes of the stream into the buffer, and advances its position. Only the last chunk leaves room.
     *
     * @param chunk direct or not, with room for at least one byte
     */
    public synchronized ExportStep next(ByteBuffer chunk) {
        if (failure == null && !hasBegun) {
            seekFirst(Objects.requireNonNull(snapshot));
        }
        if (failure == null && at == null && !record.hasRemaining()) {
            return new ExportStep.End(keys, bytes);
        }
        try {
            fill(chunk);
        } catch (RocksDBException unread) {
            failure = new ExportStep.Damaged(parts.damages().met(unread));
        }
        return failure == null ? new ExportStep.Chunk() : failure;
    }

    /**
     * Gives all objects instead of the stream, and returns how that ended. Each call begins with the first object. A
     * slow visitor does not hold up a close.
     */
    public ExportStep visit(ObjectVisitor visitor) throws IOException {
        rewind();
        var reader = new StreamReader((stored, object) ->
                visitor.visit(new Key(StoredKey.bucket(stored), StoredKey.key(stored)), KvObject.decode(object)));
        ByteBuffer chunk = ByteBuffer.allocate(USUAL_RECORD_BYTES);
        ExportStep step = next(chunk);
        try {
            for (; step instanceof ExportStep.Chunk; step = next(chunk.clear())) {
                reader.read(chunk.flip());
            }
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
        return step;
    }

    /**
     * Moves to the first key at or after this place, and returns it; null behind the last. Like the next two methods,
     * it excludes reading the stream, and throws if the export is closed or the store damaged.
     */
    public synchronized @Nullable Key seek(int slot, int bucket, byte[] name) throws IOException {
        opened().seek(StoredKey.of(slot, bucket, name));
        return presentKey();
    }

    /** Moves on by one key. */
    public synchronized @Nullable Key nextKey() throws IOException {
        opened().next();
        return presentKey();
    }

    /** The object of the key that was last returned. */
    public synchronized KvObject object() throws IOException {
        try {
            byte[] stored = opened().value();
            if (!KvObject.isIntact(stored)) {
                parts.damages().meet(RocksErrors.damagedObject(opened().key()));
                throw new IOException("an object is damaged");
            }
            return KvObject.decode(stored);
        } catch (RocksDBException unread) {
            throw damaged(unread);
        }
    }

    private Cursor opened() throws IOException {
        if (failure != null) {
            throw new IOException("the snapshot is closed or damaged");
        }
        return Objects.requireNonNull(snapshot);
    }

    private @Nullable Key presentKey() throws IOException {
        Cursor objects = opened();
        if (objects.isValid()) {
            byte[] stored = objects.key();
            return new Key(StoredKey.bucket(stored), StoredKey.key(stored));
        }
        try {
            objects.status();
            return null;
        } catch (RocksDBException unread) {
            throw damaged(unread);
        }
    }

    private IOException damaged(RocksDBException unread) {
        failure = new ExportStep.Damaged(parts.damages().met(unread));
        return new IOException(unread);
    }

    private void fill(ByteBuffer chunk) throws RocksDBException {
        while (failure == null && chunk.hasRemaining()) {
            if (record.hasRemaining()) {
                int length = Math.min(record.remaining(), chunk.remaining());
                chunk.put(record.array(), record.position(), length);
                record.position(record.position() + length);
            } else if (at == null) {
                return;
            } else if (at.isValid()) {
                readObject(at);
                at.next();
            } else {
                at.status();
                readEnd();
            }
        }
    }

    private void readObject(Cursor object) throws RocksDBException {
        if (record.capacity() > MAX_KEPT_BYTES) {
            record = ByteBuffer.allocate(USUAL_RECORD_BYTES);
        }
        int keyBytes = object.key(key);
        int valueAt = StreamForm.HEADER_BYTES + keyBytes;
        int valueBytes = object.value(record.array(), valueAt, record.capacity() - valueAt);
        if (valueAt + valueBytes > record.capacity()) {
            record = ByteBuffer.allocate(valueAt + valueBytes);
            object.value(record.array(), valueAt, valueBytes);
        }
        record.clear().putShort((short) keyBytes).putInt(valueBytes).put(key, 0, keyBytes);
        record.position(valueAt + valueBytes).flip();
        keysChecksum.update(key, 0, keyBytes);
        keys++;
        bytes += keyBytes + valueBytes;
        // The target checks this too. But it could only refuse the stream, again and again.
        if (!KvObject.isIntact(record.array(), valueAt, valueBytes)) {
            Damage damage = RocksErrors.damagedObject(Arrays.copyOf(key, keyBytes));
            parts.damages().meet(damage);
            failure = new ExportStep.Damaged(damage);
        }
    }

    private void readEnd() {
        record.clear()
                .putShort(StreamForm.END)
                .putInt((int) keysChecksum.getValue())
                .flip();
        at = null;
        if (!isRepeatable) {
            handles.close();
        }
    }

    @Override
    public synchronized void close() {
        failure = new ExportStep.Closed();
        handles.close();
        onClosed.accept(this);
    }
}
