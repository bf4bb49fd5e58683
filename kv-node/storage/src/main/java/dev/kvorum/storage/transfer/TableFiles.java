package dev.kvorum.storage.transfer;

import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.rocks.NativeHandles;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * The table files of one import or backup, in a directory of their own. Those of an import get the options that the
 * family {@code data} has at that moment, so they are small on a disk that is getting full. But {@link Compressing}
 * chooses their compression.
 */
final class TableFiles implements AutoCloseable {

    private static final long MAX_BYTES = 64 << 20;

    /** One sync of a whole file would hold up the syncs of the write-ahead log. */
    private static final long SYNC_EVERY_BYTES = 1 << 20;

    private final Form form;
    private final Compressing compressing;
    private final Path directory;
    private final List<String> paths = new ArrayList<>();
    private final NativeHandles handles = new NativeHandles();
    private @Nullable SstFileWriter writer;

    private CompressionType compression = CompressionType.NO_COMPRESSION;

    /** How many bytes the present file has got, and how many it takes, before compression. */
    private long givenBytes;

    private long mostBytes;

    private boolean doubles;

    /** Makes the options for the next file. */
    @FunctionalInterface
    interface Form {
        ColumnFamilyOptions options() throws IOException, RocksDBException;
    }

    TableFiles(RocksStore store, Gate gate, Compressing compressing, Path directory) {
        this(() -> optionsOfObjects(store, gate), compressing, directory);
    }

    TableFiles(Form form, Compressing compressing, Path directory) {
        this.compressing = compressing;
        this.form = form;
        this.directory = directory;
    }

    private static ColumnFamilyOptions optionsOfObjects(RocksStore store, Gate gate)
            throws IOException, RocksDBException {
        gate.enterOrThrow();
        try {
            return store.family(Family.DATA).getDescriptor().getOptions();
        } finally {
            gate.exit();
        }
    }

    List<String> paths() {
        return paths;
    }

    /**
     * Lets each file be twice as large as the one before. This is for level 0, where the number of files slows writes
     * down, and whose files are all compacted together anyway.
     */
    void keepFew() {
        doubles = true;
    }

    /** Keys must come in ascending order. */
    void put(byte[] key, byte[] value) throws IOException, RocksDBException {
        int bytes = key.length + value.length;
        if (writer == null || givenBytes + bytes > mostBytes) {
            finish();
            writer = begin();
        }
        writer.put(key, value);
        givenBytes += bytes;
    }

    private SstFileWriter begin() throws IOException, RocksDBException {
        ColumnFamilyOptions family = handles.own(form.options());
        family.setBottommostCompressionType(CompressionType.DISABLE_COMPRESSION_OPTION);
        compression = compressing.next();
        family.setCompressionType(compression);
        givenBytes = 0;
        mostBytes = Math.min(MAX_BYTES, family.targetFileSizeBase()) << (doubles ? paths.size() : 0);
        Options options = handles.own(new Options(handles.own(new DBOptions()), family));
        paths.add(Files.createDirectories(directory)
                .resolve(paths.size() + ".sst")
                .toString());
        try {
            // RocksDB drops these files from the page cache anyway, and to fill it takes a fifth of an import's time.
            return open(options, handles.own(new EnvOptions()).setUseDirectWrites(true));
        } catch (RocksDBException noDirectIo) {
            return open(options, handles.own(new EnvOptions()).setBytesPerSync(SYNC_EVERY_BYTES));
        }
    }

    private SstFileWriter open(Options options, EnvOptions writing) throws RocksDBException {
        SstFileWriter opened = handles.own(new SstFileWriter(writing, options));
        opened.open(paths.getLast());
        return opened;
    }

    /** Ends the present file and syncs it. */
    void finish() throws RocksDBException {
        if (writer != null) {
            writer.finish();
            compressing.onFile(compression, givenBytes, writer.fileSize());
            writer = null;
            handles.close();
        }
    }

    /** Deletes the files. Those that were ingested stay under the names that RocksDB has linked to them. */
    @Override
    public void close() {
        handles.close();
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException notDeleted) {
            // The next open deletes them.
        }
    }
}
