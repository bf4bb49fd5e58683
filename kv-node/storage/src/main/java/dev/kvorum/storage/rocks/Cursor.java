package dev.kvorum.storage.rocks;

import dev.kvorum.core.version.Renewal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Moves forward over the entries of a family as of one moment. It shows each renewed object with its head. */
public final class Cursor implements AutoCloseable {

    private final RocksIterator entries;
    private final @Nullable RocksIterator heads;

    /** The key at which {@link #heads} stands; null after the last. */
    private byte @Nullable [] headKey = {};

    Cursor(RocksIterator entries, @Nullable RocksIterator heads) {
        this.entries = entries;
        this.heads = heads;
    }

    public void seek(byte[] key) {
        entries.seek(key);
        headKey = new byte[0];
    }

    public boolean isValid() {
        return entries.isValid();
    }

    public void next() {
        entries.next();
    }

    /** Throws if the cursor has ended because of an error. */
    public void status() throws RocksDBException {
        entries.status();
    }

    public byte[] key() {
        return entries.key();
    }

    /** Copies as much of the key as fits, and returns its whole length. */
    public int key(byte[] buffer) {
        return entries.key(buffer);
    }

    public byte[] value() throws RocksDBException {
        byte[] stored = entries.value();
        return Heads.mayHaveOne(stored) ? Heads.join(head(), stored) : stored;
    }

    /** Copies the value if it fits, and returns its whole length. */
    public int value(byte[] buffer, int offset, int length) throws RocksDBException {
        int storedBytes = entries.value(buffer, offset, length);
        if (storedBytes < Renewal.MIN_BYTES || head().length == 0) {
            return storedBytes;
        }
        byte[] whole = value();
        System.arraycopy(whole, 0, buffer, offset, Math.min(length, whole.length));
        return whole.length;
    }

    private byte[] head() throws RocksDBException {
        if (heads == null || headKey == null) {
            return Heads.NONE;
        }
        byte[] key = key();
        if (Arrays.compareUnsigned(headKey, key) < 0) {
            heads.seek(key);
            heads.status();
            headKey = heads.isValid() ? heads.key() : null;
        }
        return Arrays.equals(headKey, key) ? heads.value() : Heads.NONE;
    }

    @Override
    public void close() {
        entries.close();
        if (heads != null) {
            heads.close();
        }
    }
}
