package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Brings the stream of a {@link SlotExport} into an empty range of slots: {@link #add} for each chunk, {@link #finish},
 * then {@link #ingest}. The store is unchanged before that last step. All methods block, and may be called from any
 * thread.
 */
public final class SlotImport implements AutoCloseable {

    private final StoreParts parts;
    private final LevelZero levelZero;
    private final SlotRange slots;
    private final Consumer<SlotImport> onEnded;
    private final TableFiles files;
    private final ImportedObjects objects;
    private final StreamReader reader;
    private @Nullable ImportStep ended;

    SlotImport(StoreParts parts, LevelZero levelZero, SlotRange slots, TableFiles files, Consumer<SlotImport> onEnded) {
        this.parts = parts;
        this.levelZero = levelZero;
        this.slots = slots;
        this.onEnded = onEnded;
        this.files = files;
        this.objects = new ImportedObjects(slots, files, levelZero);
        this.reader = new StreamReader(objects);
    }

    /** How many objects were added. */
    public synchronized long keys() {
        return objects.keys();
    }

    /** The size of the stored keys and objects that were added, before compression. */
    public synchronized long bytes() {
        return objects.bytes();
    }

    /**
     * Checks and writes the next bytes of the stream.
     *
     * @param chunk direct or not, and of any size; it is read from its position to its limit, and not kept
     */
    public synchronized ImportStep add(ByteBuffer chunk) {
        return step(() -> {
            reader.read(chunk);
            return room();
        });
    }

    /** Takes the next object in the store's order, instead of a stream. */
    public synchronized ImportStep add(Key key, KvObject object) {
        return step(() -> {
            objects.add(StoredKey.of(key.slot(), key.bucket(), key.bytes()), key, object);
            return room();
        });
    }

    /** Takes the place of {@link #finish} if the objects came one by one. */
    public synchronized ImportStep finishObjects() {
        reader.end();
        return finish();
    }

    /** Checks that the stream is whole, and syncs the files. */
    public synchronized ImportStep finish() {
        return step(this::finishFiles);
    }

    /**
     * Adds all objects to the store and their hashes to the tree, at once and durably, unless the slots hold an object.
     * That includes the writes that were queued before this call. An import without objects changes nothing, and
     * succeeds whatever the slots hold. It may first wait for a compaction ({@link LevelZero}).
     */
    public synchronized ImportStep ingest() {
        ImportStep result = step(() -> {
            ImportStep finished = finishFiles();
            return finished instanceof ImportStep.Done && objects.keys() > 0
                    ? new Ingestion(parts, slots, files.paths(), objects.change()).run(levelZero)
                    : finished;
        });
        close();
        return result;
    }

    private ImportStep finishFiles() throws RocksDBException {
        reader.checkEnded();
        files.finish();
        return room();
    }

    private ImportStep room() {
        return objects.keys() > 0 && parts.space().full() ? new ImportStep.DiskFull() : new ImportStep.Done();
    }

    private interface Work {
        ImportStep run() throws IOException, RocksDBException;
    }

    private ImportStep step(Work work) {
        if (ended != null) {
            return ended;
        }
        ImportStep result = attempt(work);
        if (!(result instanceof ImportStep.Done)) {
            end(result);
        }
        return result;
    }

    private static ImportStep attempt(Work work) {
        try {
            return work.run();
        } catch (MalformedException malformed) {
            return new ImportStep.Malformed(String.valueOf(malformed.getMessage()));
        } catch (RocksDBException failure) {
            return RocksErrors.isNoSpace(failure)
                    ? new ImportStep.DiskFull()
                    : new ImportStep.Failed(failure.toString());
        } catch (IOException failure) {
            return new ImportStep.Failed(failure.toString());
        }
    }

    private void end(ImportStep result) {
        if (ended == null) {
            ended = result;
            files.close();
            onEnded.accept(this);
        }
    }

    /** Deletes what was not ingested. */
    @Override
    public synchronized void close() {
        end(new ImportStep.Failed("the import or the storage is closed"));
    }
}
