package dev.kvorum.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogPaths;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.storage.transfer.PieceReader;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The batches of the change log on a real volume. The writer runs only when a test lets it. */
class BacklogIT {

    private static final Backlog.Limits LIMITS = new Backlog.Limits(8 << 20, 64 << 10, 0, 5_000);

    private final Path directory;
    private final Replica replica;
    private final Archive archive;
    private final Queue<Runnable> writer = new ArrayDeque<>();
    private final Map<Long, String> lost = new TreeMap<>();
    private final Map<Key, KvObject> expected = new HashMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private Backlog backlog;
    private long lastBatch;

    BacklogIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        replica = new Replica(directory.resolve("node"));
        var place = new Place.Directory(
                Files.createDirectory(directory.resolve("store")).toString());
        archive = Archive.open(new StoreSettings(place, "", new TreeMap<>()), Map.of(), replica.storage.transfers());
        backlog = new Backlog(replica.storage.transfers(), LIMITS, writer::add, lost::put);
    }

    @AfterEach
    void nothingIsLeftOnTheVolume() throws IOException {
        backlog.close();
        write();
        assertThat(scratchFiles()).isEmpty();
        archive.close();
        replica.close();
    }

    @Test
    void theTinyBatchesOfALongOutageTakeOneFileAndBecomeOnePiece() throws IOException {
        for (int batch = 0; batch < 5_000; batch++) {
            keep(random.ints(2, 0, 1_000), 20);
            write();
        }

        assertThat(scratchFiles()).hasSize(1);
        List<LogFile> files = uploadAll();
        assertThat(files).hasSize(1);
        assertThat(contents(files)).isEqualTo(expected);
        keep(IntStream.of(0), 20);
        assertThat(lost).containsOnlyKeys(5_001L);
    }

    @Test
    void moreBatchesThanOneMergeTakesAndLargeObjectsAreAllUploaded() throws IOException {
        for (int batch = 0; batch < 1_100; batch++) {
            keep(random.ints(10, 0, 5_000), 1_000);
            write();
        }
        for (int key = 5_000; key < 5_016; key++) {
            keep(IntStream.of(key), 4 << 20);
            write();
        }

        assertThat(scratchFiles()).hasSize(2);
        List<LogFile> files = uploadAll();
        assertThat(files).hasSizeBetween(4, 5);
        assertThat(contents(files).equals(expected)).isTrue();
        assertThat(lost).isEmpty();
    }

    @Test
    void aFewSmallBatchesNeedNoFileAndAFileGoesWithItsLastBatch() throws IOException {
        keep(IntStream.range(0, 10), 100);
        write();
        assertThat(scratchFiles()).isEmpty();
        keep(IntStream.range(0, 100), 1_000);
        keep(IntStream.range(0, 100), 1_000);
        write();

        backlog.discard(List.of(1L, 2L));
        write();
        assertThat(scratchFiles()).hasSize(1);
        backlog.discard(List.of(3L));
        write();
        assertThat(scratchFiles()).isEmpty();
    }

    @Test
    void aWriterThatHangsCostsBoundedMemoryAndNoUploadWaitsForItWhenAbandoned() {
        IntStream.range(0, 3).forEach(key -> keep(IntStream.of(key), 4 << 20));

        assertThat(lost).containsOnlyKeys(3L);
        assertThatThrownBy(() -> backlog.upload(List.of(1L), archive.log("c"), 1, _ -> false))
                .hasFieldOrPropertyWithValue("code", Code.CANCELLED);
        backlog.discard(List.of(1L, 2L, 3L));
        keep(IntStream.of(0), 4 << 20);
        assertThat(lost).containsOnlyKeys(3L);
    }

    @Test
    void theFilesNeverTakeTheDisksReserve() throws IOException {
        long spareBytes = replica.storage.transfers().scratch().spareBytes();
        var limits = new Backlog.Limits(LIMITS.queueBytes(), LIMITS.memoryBytes(), 2 * spareBytes, LIMITS.batches());
        backlog = new Backlog(replica.storage.transfers(), limits, writer::add, lost::put);

        keep(IntStream.range(0, 10), 100);
        keep(IntStream.range(0, 100), 1_000);
        write();

        assertThat(lost).isEqualTo(Map.of(2L, "the disk is almost full"));
        assertThat(scratchFiles()).isEmpty();
        assertThatThrownBy(this::uploadAll).hasFieldOrPropertyWithValue("code", Code.NODE_DISK);
    }

    @Test
    void aFlippedBitInAKeyIsNeverUploadedAsAPointsFile() throws IOException {
        keep(IntStream.of(7), 100_000);
        write();
        Path file = scratchFiles().getFirst();
        byte[] bytes = Files.readAllBytes(file);
        bytes[Run.HEAD_BYTES] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(this::uploadAll).hasFieldOrPropertyWithValue("code", Code.NODE_DISK);
        assertThat(lost.get(1L)).contains("wrong checksum");
    }

    private void keep(IntStream numbers, int valueBytes) {
        Map<Key, KvObject> objects = new HashMap<>();
        lastBatch++;
        numbers.distinct().forEach(number -> {
            var key = new Key(number % 3, ("key-" + number).getBytes(UTF_8));
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            var fresh = new Sibling(new Dot(1, lastBatch), Kind.BYTES, "", 0, lastBatch, new byte[0], value);
            objects.put(key, expected.getOrDefault(key, KvObject.ABSENT).overwriteAll(fresh));
        });
        expected.putAll(objects);
        backlog.keep(lastBatch, objects, (long) objects.size() * valueBytes);
    }

    private void write() {
        while (!writer.isEmpty()) {
            writer.remove().run();
        }
    }

    private List<LogFile> uploadAll() {
        List<Long> all = LongStream.rangeClosed(1, lastBatch).boxed().toList();
        return backlog.upload(all, archive.log("c"), 1, Replica.FREELY);
    }

    private Map<Key, KvObject> contents(List<LogFile> files) throws IOException {
        Map<Key, KvObject> merged = new HashMap<>();
        for (LogFile file : files) {
            Path piece = directory.resolve("store/" + new LogPaths("c").file(1, file.attempt()));
            try (var reader = new PieceReader(piece, SlotRange.ALL)) {
                for (var next = reader.next(); next != null; next = reader.next()) {
                    assertThat(file.stored().slots().contains(next.key().slot()))
                            .isTrue();
                    merged.merge(next.key(), next.object(), KvObject::merge);
                }
            }
        }
        return merged;
    }

    private List<Path> scratchFiles() throws IOException {
        return Directories.files(directory.resolve("node")).stream()
                .filter(file -> file.toString().contains("/import"))
                .toList();
    }
}
