package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.RecordedAnswers;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.BootId;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** A volume for tests, with a fake kernel boot id and mount, so that reboots and remounts can be simulated. */
final class Volume {

    static final StorageConfig.Memory SMALL = new StorageConfig.Memory(8 << 20, 6 << 20, 8 << 20);
    static final StorageConfig.Memory TINY = new StorageConfig.Memory(8 << 20, 1 << 20, 8 << 20);

    private final Path directory;

    private Volume(Path directory, UUID kernel) {
        this.directory = directory;
        show("boot_id", kernel.toString());
        show("mount", "1");
    }

    /** Uses this directory under a new, random boot id, as after a reboot. */
    Volume(Path directory) {
        this(directory, UUID.randomUUID());
    }

    /**
     * Uses an existing test directory without simulating a reboot: the fake kernel boot id in its file {@code boot_id}
     * stays. So the storage expects unsynced writes to have survived, as after a restart of only the process.
     */
    static Volume ofRunningKernel(Path directory) {
        return new Volume(directory, BootId.read(directory.resolve("boot_id")));
    }

    StorageConfig config() {
        return StorageConfig.of(dataDir(), "zone-a-0")
                .with(SMALL)
                .with(new StorageConfig.Reserve(0, 0))
                .with(this::pageCache);
    }

    private PageCache pageCache(Path dataDir) {
        long mount = Long.parseLong(unchecked(() -> Files.readString(directory.resolve("mount"))));
        return new PageCache(BootId.read(directory.resolve("boot_id")), mount);
    }

    void restartKernel() {
        show("boot_id", UUID.randomUUID().toString());
    }

    /** Simulates a remount of the file system without a reboot. */
    void mountAgain() {
        show("mount", String.valueOf(pageCache(directory).mount() + 1));
    }

    /**
     * Simulates a file system on which the storage cannot detect a remount. A remount may drop unsynced writes, so each
     * open must then assume that such writes are lost.
     */
    void hideMount() {
        show("mount", String.valueOf(PageCache.UNKNOWN));
    }

    /** Copies the volume as it is now. The copy has the same simulated boot id. */
    Volume copy(String name) {
        Volume copy = new Volume(directory.resolve(name), BootId.read(directory.resolve("boot_id")));
        Directories.copy(dataDir(), copy.dataDir());
        return copy;
    }

    /** Simulates a kill: closes the storage, then restores the files to their state before the close. */
    void kill(NodeStorage storage) {
        try {
            Path killed = directory.resolve("killed");
            Directories.copy(dataDir(), killed);
            storage.close();
            Directories.delete(dataDir());
            Files.move(killed, dataDir());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void show(String what, String value) {
        unchecked(() -> Files.writeString(Files.createDirectories(directory).resolve(what), value));
    }

    Path directory() {
        return directory;
    }

    Path dataDir() {
        return directory.resolve("data");
    }

    Recovery recover() {
        return unchecked(() -> NodeStorage.open(config()));
    }

    /** Opens the volume, and simulates a crash right after the given step. */
    Recovery recoverUntil(Passage.Step last) {
        return unchecked(() -> new Opening(config(), cutOffAfter(last)).open());
    }

    /** Replaces a store that has lost data by an empty one. */
    Recovery renew(Recovery verdict) {
        return renewBy(new Opening(config()), verdict);
    }

    Recovery renewUntil(Passage.Step last, Recovery verdict) {
        return renewBy(new Opening(config(), cutOffAfter(last)), verdict);
    }

    private static Recovery renewBy(Opening opening, Recovery verdict) {
        return unchecked(() -> opening.openAnew((Recovery.Amnesia) verdict));
    }

    private interface Io<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Io<T> io) {
        try {
            return io.run();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Passage cutOffAfter(Passage.Step last) {
        return step -> {
            if (step == last) {
                throw new IOException("cut off after " + last);
            }
        };
    }

    /** Opens the volume, and fails the test unless that yields a usable storage. */
    NodeStorage open() {
        return storage(recover());
    }

    /** Opens the volume, and fails the test unless the verdict is of this kind. */
    NodeStorage open(Class<? extends Recovery> expected) {
        Recovery verdict = recover();
        assertThat(verdict).isInstanceOf(expected);
        return storage(verdict);
    }

    /** Fails the test unless an open reports that the volume has lost data. */
    Recovery.Amnesia amnesia() {
        Recovery verdict = recover();
        assertThat(verdict).isInstanceOf(Recovery.Amnesia.class);
        return (Recovery.Amnesia) verdict;
    }

    /** Checks that the volume opens with this verdict, and holds the test objects from 1 to {@code last}. */
    void assertOpensWith(Class<? extends Recovery> expected, long last) {
        try (NodeStorage storage = open(expected)) {
            assertHolds(storage, 1, last);
        }
    }

    /** RocksDB's files whose names end like this, sorted by name. */
    List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(dataDir().resolve(StoreFiles.ROCKSDB))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /** Opens the volume, writes the test objects from 1 to {@code last} together, and closes it. */
    void fill(long last) {
        try (NodeStorage storage = open()) {
            writeTogether(storage, 1, last);
        }
    }

    static NodeStorage storage(Recovery recovery) {
        return switch (recovery) {
            case Recovery.Fresh(NodeStorage storage) -> storage;
            case Recovery.Clean(NodeStorage storage) -> storage;
            case Recovery.AfterKernelRestart(NodeStorage storage, long reached, long synced) -> storage;
            case Recovery.Amnesia amnesia -> throw new AssertionError(amnesia);
            case Recovery.Refused refused -> throw new AssertionError(refused);
            case Recovery.Unavailable unavailable -> throw new AssertionError(unavailable);
        };
    }

    static void assertRefused(Recovery verdict, String... words) {
        assertThat(verdict).isInstanceOf(Recovery.Refused.class);
        assertThat(((Recovery.Refused) verdict).why()).contains(words);
    }

    static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static int slot(long number) {
        return (int) Math.floorMod(number * 0x9E3779B97F4A7C15L, (long) StoredKey.SLOTS);
    }

    static byte[] value(long number) {
        return ("value " + number + " " + "x".repeat(200)).getBytes(StandardCharsets.US_ASCII);
    }

    static Change put(long number) {
        return new Change.Put(Family.DATA, StoredKey.of(slot(number), 1, key(number)), value(number));
    }

    /**
     * Writes one test object for each number in {@code from..to}, with key and value derived from the number. Waits for
     * each, so that each gets a write batch of its own.
     */
    static void write(NodeStorage storage, long from, long to, Durability durability) {
        RecordedAnswers answers = new RecordedAnswers();
        for (long number = from; number <= to; number++) {
            submit(storage, new WriteOp(put(number), durability, number, answers));
            answers.await(1);
        }
        assertThat(answers.failed()).isEmpty();
    }

    /** Opens the volume, writes the test objects {@code from..to} one by one, and closes it. */
    void write(long from, long to, Durability durability) {
        try (NodeStorage storage = open()) {
            write(storage, from, to, durability);
        }
    }

    /**
     * Writes one test object for each number in {@code from..to}, with key and value derived from the number. Submits
     * them all at once, so that they can share write batches, and waits until they are written.
     */
    static void writeTogether(NodeStorage storage, long from, long to) {
        RecordedAnswers answers = new RecordedAnswers();
        for (long number = from; number <= to; number++) {
            submit(storage, new WriteOp(put(number), Durability.OS, number, answers));
        }
        answers.await((int) (to - from + 1));
        assertThat(answers.failed()).isEmpty();
    }

    static void apply(NodeStorage storage, Change change) {
        RecordedAnswers answers = new RecordedAnswers();
        submit(storage, new WriteOp(change, Durability.OS, 0, answers));
        answers.await(1);
        assertThat(answers.failed()).isEmpty();
    }

    private static void submit(NodeStorage storage, WriteOp op) {
        Submitted submitted = storage.submit(op);
        while (submitted == Submitted.QUEUE_FULL) {
            Thread.onSpinWait();
            submitted = storage.submit(op);
        }
        assertThat(submitted).isEqualTo(Submitted.ACCEPTED);
    }

    static void assertHolds(NodeStorage storage, long from, long to) {
        for (long number = from; number <= to; number++) {
            assertThat(value(storage.getBlocking(slot(number), 1, key(number))))
                    .as("object %d", number)
                    .isEqualTo(value(number));
        }
    }

    /** The value found; anything else fails the test. */
    static byte[] value(Read read) {
        return switch (read) {
            case Read.Found(byte[] value) -> value;
            case Read.Absent absent -> throw new AssertionError(absent);
            case Read.NeedsIo needsIo -> throw new AssertionError(needsIo);
            case Read.Large large -> throw new AssertionError(large);
            case Read.Damaged damaged -> throw new AssertionError(damaged);
            case Read.Closed closed -> throw new AssertionError(closed);
        };
    }
}
