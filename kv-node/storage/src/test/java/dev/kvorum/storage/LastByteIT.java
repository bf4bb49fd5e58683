package dev.kvorum.storage;

import static dev.kvorum.storage.SmallDisk.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.transfer.ExportStep;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Other files take the last byte or inode just before the storage needs a new file. There is no reserve, so nothing
 * warns the committer, as when the space goes between its check and its write.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LastByteIT extends OnSmallDisk {

    private final AtomicInteger attempts = new AtomicInteger();

    enum Last {
        BYTE,
        INODE
    }

    @ParameterizedTest
    @EnumSource
    void writesReturnAfterANewLogFoundNoSpace(Last last) throws Exception {
        try (NodeStorage storage = open(Passage.FREE)) {
            Path ballast = failNewLog(storage, last);
            SlotExport export = storage.transfers().export(SlotRange.ALL);
            assertThat(storage.submit(write(22))).isEqualTo(Submitted.DISK_FULL);
            Volume.assertHolds(storage, 1, 20);

            Directories.delete(ballast);

            assertWritesReturn(storage);
            assertThat(export.next(ByteBuffer.allocate(1))).isEqualTo(new ExportStep.Closed());
            storage.upkeep().reclaim(List.of(SlotRange.ALL));
        }
        volume.assertOpensWith(Recovery.Clean.class, 40);
    }

    /** Two MiB are enough for a new log, but not for the flush with which an open begins. */
    @Test
    void readsGoOnWhileThereIsTooLittleSpaceToReopen() throws Exception {
        try (NodeStorage storage = open(Passage.FREE)) {
            Path ballast = failNewLog(storage, Last.INODE);
            disk.shrinkToFree(2);
            Directories.delete(ballast);

            await(() -> {
                Volume.assertHolds(storage, 1, 20);
                return attempts.get() > 0;
            });
            Volume.assertHolds(storage, 1, 20);
            assertThat(storage.room()).isEqualTo(Room.NONE);
            disk.resize("64m");

            assertWritesReturn(storage);
        }
        volume.assertOpensWith(Recovery.Clean.class, 40);
    }

    @Test
    void aLogThatWasDeletedToMakeRoomIsMissed() throws Exception {
        try (NodeStorage storage = open(Passage.FREE)) {
            failNewLog(storage, Last.BYTE);
            for (Path log : new StoreFiles(volume.dataDir()).logs()) {
                Files.delete(log);
            }
            disk.resize("128m");

            answers.await(1);

            assertThat(answers.failed()).isNotEmpty();
            assertThat(storage.broken()).isPresent();
            assertThat(storage.getBlocking(Volume.slot(1), 1, Volume.key(1))).isEqualTo(new Read.Closed());
        }
        assertThat(volume.recover()).isInstanceOf(Recovery.Amnesia.class);
    }

    /** The ingestion waits for the committer, and the rehash for the ingestion. Neither may hold up the reopening. */
    @Test
    void anIngestionWhoseFlushFindsNoSpaceForANewLogCanBeRepeated() throws Exception {
        Shard shard = Shard.ingested(new SlotRange(0, 64));
        var filling = new FutureTask<>(() -> disk.fill(64));
        Passage passage = step -> {
            if (step == Passage.Step.SLOTS_ARRIVING) {
                filling.run();
            }
        };
        try (NodeStorage storage = open(passage)) {
            Volume.apply(storage, new Change.DeleteSlots(0, 64));
            var ingesting = inBackground(shard.pulledBy(storage)::ingest);
            await(storage::full);
            var rehashing = inBackground(() -> storage.tree().rehash(shard.slots()));

            Files.delete(filling.get());

            await(ingesting::isDone);
            assertThat(ingesting.get()).isEqualTo(new ImportStep.DiskFull());
            assertThat(rehashing.get()).isPresent();
            shard.emptied().assertIsIn(storage);
            await(() -> !storage.full());
            shard.importInto(storage);
        }
        try (NodeStorage storage = volume.open()) {
            shard.assertIsIn(storage);
        }
    }

    @ParameterizedTest
    @EnumSource
    void formatAndDamageAreRecordedWithoutANewFile(Last last) throws Exception {
        Path ballast;
        try (NodeStorage storage = open(Passage.FREE)) {
            ballast = take(last);
            storage.upkeep().raiseFormat(IdentityFile.FORMAT);
            storage.forsake("it is an old copy");
        }
        Directories.delete(ballast);
        assertThat(IdentityFile.format(new StoreFiles(volume.dataDir()).identity()))
                .isEqualTo(IdentityFile.FORMAT);
        assertThat(volume.recover()).isInstanceOf(Recovery.Amnesia.class);
    }

    /** Writes 20 objects and fills a memtable, so that object 21 needs a new log. Returns the ballast. */
    private Path failNewLog(NodeStorage storage, Last last) throws IOException {
        Volume.write(storage, 1, 20, Durability.OS);
        Volume.apply(storage, DiskFullIT.noise(Family.META, 5));
        Path ballast = take(last);
        storage.submitAnyway(write(21));
        await(storage::full);
        return ballast;
    }

    private Path take(Last last) throws IOException {
        return switch (last) {
            case BYTE -> disk.fill(64);
            case INODE -> disk.takeAllInodes();
        };
    }

    private void assertWritesReturn(NodeStorage storage) {
        await(() -> !storage.full());
        answers.await(1);
        assertThat(answers.failed()).isEmpty();
        Volume.write(storage, 22, 40, Durability.FSYNC);
        Volume.assertHolds(storage, 1, 40);
        assertThat(storage.broken()).isEmpty();
    }

    private NodeStorage open(Passage passage) throws IOException {
        Passage counting = step -> {
            attempts.addAndGet(step == Passage.Step.DATABASE_CLOSED ? 1 : 0);
            passage.passed(step);
        };
        return Volume.storage(new Opening(volume.config().with(StorageConfig.Memory.DEFAULT), counting).open());
    }

    private static <T> FutureTask<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().start(task);
        return task;
    }
}
