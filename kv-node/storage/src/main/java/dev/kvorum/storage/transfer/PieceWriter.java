package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;

/** Writes sorted objects into the table files of a backup. For one thread; all methods block. */
public final class PieceWriter implements AutoCloseable {

    /** Before compression. With RocksDB's own bytes and those of encryption, a file stays below 32 MiB. */
    private static final long PIECE_BYTES = 24 << 20;

    /** Pieces are only read in order, so they have no filter, and large blocks that compress well. */
    private static final int BLOCK_BYTES = 64 << 10;

    /** Fixed, so that an update of RocksDB does not change the format of backups. */
    private static final int TABLE_FORMAT = 6;

    private final CompressionOptions quickest;
    private final TableFiles files;
    private final Receiver receiver;
    private int given;
    private int firstSlot;
    private int lastSlot;

    /** Gets each finished file, which is deleted afterwards unless it was moved away. */
    @FunctionalInterface
    public interface Receiver {
        void receive(Path piece, SlotRange slots) throws IOException;
    }

    public PieceWriter(Scratch scratch, Receiver receiver) throws IOException {
        Path directory = scratch.newFile(0);
        this.receiver = receiver;
        this.quickest = new CompressionOptions().setLevel(1);
        this.files = new TableFiles(this::options, new Compressing(CompressionType.ZSTD_COMPRESSION), directory);
    }

    private ColumnFamilyOptions options() {
        return new ColumnFamilyOptions()
                .setTargetFileSizeBase(PIECE_BYTES)
                .setCompressionOptions(quickest)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setNoBlockCache(true)
                        .setBlockSize(BLOCK_BYTES)
                        .setFormatVersion(TABLE_FORMAT));
    }

    /** Keys must come in the store's order. */
    public void put(Key key, KvObject object) throws IOException {
        int begun = files.paths().size();
        try {
            files.put(StoredKey.of(key.slot(), key.bucket(), key.bytes()), object.encode());
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
        if (files.paths().size() > begun) {
            give(begun);
            firstSlot = key.slot();
        }
        lastSlot = key.slot();
    }

    public void finish() throws IOException {
        try {
            files.finish();
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
        give(files.paths().size());
    }

    private void give(int finished) throws IOException {
        if (given < finished) {
            Path piece = Path.of(files.paths().get(given++));
            receiver.receive(piece, new SlotRange(firstSlot, lastSlot + 1));
            Files.deleteIfExists(piece);
        }
    }

    @Override
    public void close() {
        files.close();
        quickest.close();
    }
}
