package dev.kvorum.storage.transfer;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.rocks.NativeHandles;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.Status;

/**
 * Reads the objects of some slots from a file of a {@link PieceWriter}, in order. For one thread; all methods block,
 * and throw {@link MalformedException} if the file is damaged.
 */
public final class PieceReader implements AutoCloseable {

    private final NativeHandles handles = new NativeHandles();
    private final SstFileReaderIterator at;
    private final SlotRange slots;

    public PieceReader(Path piece, SlotRange slots) throws IOException {
        this.slots = slots;
        Options options =
                handles.own(new Options()).setTableFormatConfig(new BlockBasedTableConfig().setNoBlockCache(true));
        SstFileReader reader = handles.own(new SstFileReader(options));
        try {
            reader.open(piece.toString());
        } catch (RocksDBException unread) {
            handles.close();
            throw unlessDamage(unread);
        }
        at = handles.own(reader.newIterator(handles.own(new ReadOptions())));
        at.seek(StoredKey.firstOf(slots.first()));
    }

    /** Null at the end. */
    public @Nullable StoredObject next() throws IOException {
        if (!at.isValid()) {
            try {
                at.status();
                return null;
            } catch (RocksDBException unread) {
                throw unlessDamage(unread);
            }
        }
        Key key = keyOf(at.key());
        if (!slots.contains(key.slot())) {
            return null;
        }
        var object = new StoredObject(key, KvObject.decode(at.value()));
        at.next();
        return object;
    }

    private static Key keyOf(byte[] stored) {
        if (stored.length < StoredKey.LEAST_BYTES || stored.length > StoredKey.MAX_BYTES) {
            throw new MalformedException("a stored key of " + stored.length + " bytes");
        }
        return new Key(StoredKey.bucket(stored), StoredKey.key(stored));
    }

    private static IOException unlessDamage(RocksDBException unread) {
        if (RocksErrors.code(unread) != Status.Code.IOError) {
            throw new MalformedException(String.valueOf(unread.getMessage()));
        }
        return new IOException(unread);
    }

    @Override
    public void close() {
        handles.close();
    }
}
