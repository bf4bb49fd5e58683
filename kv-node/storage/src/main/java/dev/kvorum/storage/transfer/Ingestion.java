package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.recovery.ManifestMark;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Adds the objects of one import to the store. RocksDB ingests files outside its write-ahead log, so that cannot be
 * atomic with a batch. It takes three steps:
 *
 * <ol>
 *   <li>A synced record says that these slots are <i>arriving</i>. An open that finds it computes their hashes anew.
 *   <li>Between two batches, the committer checks that the slots are empty, and ingests the files.
 *   <li>The next batch adds the hashes, stores a {@link ManifestMark}, and deletes the record.
 * </ol>
 *
 * <p>An import without files needs only the check and the batch.
 */
final class Ingestion {

    private static final Change NOTHING = new Change.Together(List.of());

    private final StoreParts parts;
    private final SlotRange slots;
    private final List<String> files;
    private final Change rest;

    /** Set by the committer before it answers. */
    private ImportStep result = new ImportStep.Done();

    /** @param rest what the batch must hold if the slots are empty */
    Ingestion(StoreParts parts, SlotRange slots, List<String> files, Change rest) {
        this.parts = parts;
        this.slots = slots;
        this.files = files;
        this.rest = rest;
    }

    /** The slots of an ingestion that a crash has cut off. They hold all of its objects or none. */
    static Optional<SlotRange> arriving(RocksStore store) throws RocksDBException {
        return Optional.ofNullable(store.get(Family.META, RocksStore.arrivingKey()))
                .map(record -> SlotRange.read(new WireReader(record)));
    }

    /** Ends an ingestion, whether or not it has added files. */
    static Change settled(RocksStore store) throws RocksDBException {
        return new Change.Together(
                List.of(ManifestMark.of(store).change(), new Change.Delete(Family.META, RocksStore.arrivingKey())));
    }

    ImportStep run(LevelZero levelZero) throws IOException, RocksDBException {
        return files.isEmpty() ? writeBatch() : levelZero.admit(files.size(), this::ingest);
    }

    private ImportStep writeBatch() throws IOException {
        commit(new Change.Deferred(rest.sizeBytes(), () -> admits() ? rest : NOTHING));
        return result;
    }

    private ImportStep ingest() throws IOException {
        parts.volume().raiseFormat(IdentityFile.STREAMS);
        Lock ingesting = parts.sink().tree().ingesting();
        ingesting.lock();
        try {
            WireWriter record = new WireWriter();
            slots.write(record);
            commit(new Change.Put(Family.META, RocksStore.arrivingKey(), record.toBytes()));
            parts.passage().passed(Passage.Step.SLOTS_ARRIVING);
            commit(new Change.Deferred(rest.sizeBytes(), this::ingestBetweenBatches));
            return result;
        } finally {
            ingesting.unlock();
        }
    }

    private void commit(Change change) throws IOException {
        AwaitedCommit awaited = new AwaitedCommit("the import of " + slots);
        awaited.awaitUninterruptibly(parts.committer().submitAnyway(new WriteOp(change, Durability.FSYNC, 0, awaited)));
    }

    // ---- on the committer's thread

    private boolean admits() {
        boolean isEmpty = parts.isEmpty(slots);
        if (!isEmpty) {
            result = new ImportStep.NotEmpty();
        }
        return isEmpty;
    }

    private Change ingestBetweenBatches() throws IOException {
        try {
            Change added = admits() ? ingestFiles() : NOTHING;
            return new Change.Together(List.of(added, settled(parts.store())));
        } catch (RocksDBException failure) {
            throw new IOException(slots + " may have been ingested: " + failure.getMessage(), failure);
        }
    }

    private Change ingestFiles() throws IOException, RocksDBException {
        try {
            parts.store().ingest(files);
        } catch (RocksDBException failure) {
            if (RocksErrors.isNoSpace(failure)) {
                // If the manifest is torn, RocksDB takes the next batch only after it has written a new one.
                result = new ImportStep.DiskFull();
                return NOTHING;
            }
            // After another I/O error only the next open can tell what the manifest holds. A corruption may be in the
            // import's own files, so it is not recorded as damage of the store.
            if (RocksErrors.code(failure) == Status.Code.IOError) {
                throw failure;
            }
            result = new ImportStep.Failed(failure.toString());
            return NOTHING;
        }
        parts.passage().passed(Passage.Step.FILES_INGESTED);
        return rest;
    }
}
