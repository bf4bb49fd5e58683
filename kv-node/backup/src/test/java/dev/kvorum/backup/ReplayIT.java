package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.storage.transfer.PieceWriter;
import dev.kvorum.storage.transfer.Scratch;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Points of a change log are read from a store in a directory, and compared with what was written. */
class ReplayIT {

    private static final long START_MS = 1_000_000;
    private static final int KEYS = 200;

    private final Path directory;
    private final Path store;
    private final Replica replica;
    private final Archive archive;
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<PointName> points = new ArrayList<>();
    private final List<List<Map.Entry<Key, KvObject>>> states = new ArrayList<>();
    private final SortedMap<Key, KvObject> live = new TreeMap<>(Key.STORE_ORDER);
    private final Heading base;
    private long revision = Hlc.plus(0, START_MS);

    ReplayIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        store = Files.createDirectory(directory.resolve("store"));
        replica = new Replica(directory.resolve("node"));
        archive = open("1");
        base = replica.heading(null);
        replica.put(changes(KEYS));
    }

    @AfterEach
    void nothingIsLeftOnTheVolume() throws IOException {
        replica.close();
        assertThat(Directories.files(directory.resolve("node")))
                .noneMatch(file -> file.toString().contains("/import"));
    }

    @Test
    void eachPointOfALongLogIsExactInAnyRanges() throws IOException {
        backUp(START_MS);
        for (int point = 0; point < 100; point++) {
            writePoint(point == 40 ? List.of(flush(), changes(5)) : List.of(changes(5), changes(5), changes(5)));
        }

        for (int point : List.of(0, 5, 39, 40, 99)) {
            assertThat(read(archive, point, 1 + point % 7)).isEqualTo(states.get(point));
        }
    }

    /** The sample was written by 0.4.0, and must never be written again. */
    @Test
    void theLogOfAnEarlierReleaseIsRestored() throws IOException {
        writeShortLog();
        Directories.delete(store);
        try (var zip = new ZipInputStream(ReplayIT.class.getResourceAsStream("/first-log.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = store.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }

        assertThat(archive.log("a/b").names()).isEqualTo(points);
        for (int point = 0; point < points.size(); point++) {
            assertThat(read(archive, point, 2)).isEqualTo(states.get(point));
        }
    }

    @Test
    void aBaseAloneGivesNoDeadKeys() throws IOException {
        backUp(START_MS);
        List<Map.Entry<Key, KvObject>> read = new ArrayList<>();
        try (Chain chain = archive.chain(base.ref())) {
            chain.read(SlotRange.ALL, (key, object) -> read.add(Map.entry(key, object)), Replica.FREELY);
        }

        assertThat(archive.manifest(base.ref()).summary().contents().keys()).isGreaterThan(live.size());
        assertThat(read).isEqualTo(state());
    }

    @Test
    void aPointHasItsOwnBucketsAndTheTimestampsOfDeletedKeys() throws IOException {
        writeShortLog();
        writePoint(List.of(Map.of(key(0), delete(key(0)))));

        assertThat(point(archive, 1).manifest().buckets()).isEqualTo(Replica.BUCKETS);
        assertThat(point(archive, 4).manifest().buckets()).endsWith(BucketSettings.named("later"));
        try (MergedLog log = archive.merged(point(archive, 4), List.of(SlotRange.ALL), _ -> false)) {
            log.build(Replica.FREELY);
            assertThat(log.highestHlc(SlotRange.ofSlot(key(0).slot()))).isEqualTo(revision);
            assertThat(log.sizeBytes(List.of(SlotRange.ALL))).isZero();
        }
    }

    @Test
    void aBaseWithoutAHorizonIsRefused() throws IOException {
        backUp(0);
        writePoint(List.of(changes(5)));

        assertThatThrownBy(() -> point(archive, 0)).hasMessageContaining("no horizon");
    }

    @ParameterizedTest
    @ValueSource(strings = {"files", "points"})
    void damageIsFoundBeforeTheFirstKeyAndNamesTheLastGoodPoint(String kind) throws IOException {
        writeShortLog();
        Path file = stored(kind, 3);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;

        Files.write(file, bytes);
        assertFails(archive, Code.FILE_DAMAGED, lastGood(1));
        Files.delete(file);
        assertFails(archive, Code.FILE_MISSING, lastGood(1));
        var source = new RestoreSource(base.ref(), points.getLast().ref());
        assertThatThrownBy(() -> archive.checked(source, Replica.FREELY)).hasMessageEndingWith(lastGood(1));
        assertThat(read(archive, 1, 1)).isEqualTo(states.get(1));
    }

    @Test
    void aMissingKeyNamesTheLastGoodPoint() throws IOException {
        writeShortLog();
        writePoint(open("2"), List.of(changes(5)));

        assertFails(archive, Code.WRONG_KEY, lastGood(3));
    }

    @Test
    void afterAFailureOnlyTheRemainingFilesAreDownloaded() throws IOException {
        backUp(START_MS);
        for (int point = 0; point < 20; point++) {
            writePoint(List.of(changes(5)));
        }
        Path late = stored("files", 19);

        try (MergedLog log = archive.merged(point(archive, 19), List.of(SlotRange.ALL), _ -> true)) {
            Path aside = Files.move(late, directory.resolve("aside"));
            assertThatThrownBy(() -> log.build(Replica.FREELY)).isInstanceOf(BackupFailure.class);
            Files.move(aside, late);
            Files.delete(stored("files", 1));

            assertThat(read(archive, log, 3)).isEqualTo(states.getLast());
        }
    }

    @Test
    void theLocalFilesNeverTakeTheDisksReserve() throws IOException {
        writeShortLog();
        long freeBytes = Files.getFileStore(directory).getUsableSpace();

        try (var full = new Replica(directory.resolve("full"), freeBytes + freeBytes / 2)) {
            var point = point(archive, 3);
            try (var log =
                    new MergedLog(point, full.storage.transfers().scratch(), List.of(SlotRange.ALL), _ -> true)) {
                assertThatThrownBy(() -> log.build(Replica.FREELY))
                        .hasFieldOrPropertyWithValue("code", Code.NODE_DISK)
                        .hasMessageContaining("no room for the change log");
            }
        }
    }

    /** As many files as lie between two backups at most, all in the slot of one bucket. */
    @Test
    @Tag("long")
    void twelveThousandFilesOfOneSlotNeedFewOpenFiles() throws IOException {
        backUp(START_MS);
        for (int point = 0; point < 1_200; point++) {
            List<Map<Key, KvObject>> files = new ArrayList<>();
            for (int file = 0; file < 10; file++) {
                Key key = key(1 + 2 * random.nextInt(2_000));
                files.add(Map.of(key, put(key)));
            }
            writePoint(files);
        }
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = system.getOpenFileDescriptorCount();
        var most = new LongAccumulator(Math::max, 0);

        try (MergedLog log = archive.merged(point(archive, 1_199), List.of(SlotRange.ALL), _ -> true)) {
            log.build(_ -> {
                most.accumulate(system.getOpenFileDescriptorCount());
                return true;
            });
            assertThat(read(archive, log, 4)).isEqualTo(states.getLast());
        }
        assertThat(most.get() - before).isLessThan(50);
    }

    private void writeShortLog() throws IOException {
        backUp(START_MS);
        writePoint(List.of(changes(20), changes(20)));
        writePoint(List.of(flush(), changes(20)));
        writePoint(List.of(changes(20)));
        writePoint(List.of());
    }

    private void backUp(long horizonMs) {
        var cut = new CutResult.Taken(CutOrder.Extent.WHOLE, START_MS + 1, ClearMarks.NONE, horizonMs);
        Map<SlotRange, Long> attempts = new HashMap<>();
        try (Chain chain = archive.chain(null)) {
            for (SlotRange slots : SlotRange.ALL.split(3)) {
                try (SlotExport export = replica.storage.transfers().export(slots)) {
                    Chain.Written written = chain.write(base.ref(), slots, export, cut, null, Replica.FREELY);
                    attempts.put(slots, written.range().attempt());
                }
            }
        }
        archive.complete(base, Replica.BUCKETS, attempts);
    }

    /** Odd keys are of the bucket that has one slot. */
    private static Key key(int number) {
        int bucket = Replica.BUCKETS.get(number % 2).keyNumber(number % 2);
        return new Key(bucket, ("key-" + number).getBytes(StandardCharsets.UTF_8));
    }

    private Map<Key, KvObject> changes(int count) {
        Map<Key, KvObject> changes = new HashMap<>();
        for (int change = 0; change < count; change++) {
            Key key = key(random.nextInt(KEYS));
            changes.put(key, random.nextInt(4) == 0 ? delete(key) : put(key));
        }
        return changes;
    }

    private KvObject put(Key key) {
        byte[] value = Long.toString(++revision).getBytes(StandardCharsets.UTF_8);
        var sibling = new Sibling(new Dot(0, revision), Kind.BYTES, "", 0, revision, new byte[0], value);
        KvObject object = KvObject.ABSENT.overwriteAll(sibling);
        live.put(key, object);
        return object;
    }

    private KvObject delete(Key key) {
        live.remove(key);
        return KvObject.ABSENT.overwriteAll(Sibling.tombstone(new Dot(0, ++revision), revision, new byte[0]));
    }

    private Map<Key, KvObject> flush() {
        var mark = new LoggedMark(key(1).bucket(), SlotRange.ofSlot(key(1).slot()), ++revision);
        live.keySet().removeIf(key -> key.bucket() == mark.bucket());
        return Map.of(mark.key(), mark.object());
    }

    private void writePoint(List<Map<Key, KvObject>> batches) throws IOException {
        writePoint(archive, batches);
    }

    /** The files are listed newest first, because their order must not matter. */
    private void writePoint(Archive to, List<Map<Key, KvObject>> batches) throws IOException {
        LogArchive log = to.log("a/b");
        long sequence = points.size() + 1L;
        List<LogFile> files = new ArrayList<>();
        for (Map<Key, KvObject> batch : batches.reversed()) {
            try (Scratch scratch = replica.storage.transfers().scratch();
                    var writer = new PieceWriter(
                            scratch, (piece, slots) -> files.add(log.upload(sequence, piece, slots, scratch)))) {
                for (Key key : batch.keySet().stream().sorted(Key.STORE_ORDER).toList()) {
                    writer.put(key, Objects.requireNonNull(batch.get(key)));
                }
                writer.finish();
            }
        }
        var link = points.isEmpty() ? PointName.Link.BEGINS : PointName.Link.CONTINUES;
        var name = new PointName(
                sequence, START_MS + sequence * 1_000, new Baseline(base.ref().id(), 1), link, false, 0);
        List<BucketSettings> buckets = sequence == 3
                ? Stream.concat(Replica.BUCKETS.stream(), Stream.of(BucketSettings.named("later")))
                        .toList()
                : List.of();
        log.write(new Point(name, files, List.of(), buckets, Feature.CHANGE_LOG.level()));
        points.add(name);
        states.add(state());
    }

    private List<Map.Entry<Key, KvObject>> state() {
        return live.entrySet().stream().map(Map.Entry::copyOf).toList();
    }

    private LoggedPoint point(Archive from, int place) {
        return from.point(base.ref(), points.get(place).ref(), Replica.FREELY);
    }

    private List<Map.Entry<Key, KvObject>> read(Archive from, int place, int ranges) {
        try (MergedLog log = from.merged(point(from, place), List.of(SlotRange.ALL), _ -> true)) {
            return read(from, log, ranges);
        }
    }

    private List<Map.Entry<Key, KvObject>> read(Archive from, MergedLog log, int ranges) {
        List<Map.Entry<Key, KvObject>> read = new ArrayList<>();
        try (Chain chain = from.chain(base.ref()).upTo(log)) {
            for (SlotRange slots : SlotRange.ALL.split(ranges)) {
                chain.read(slots, (key, object) -> read.add(Map.entry(key, object)), Replica.FREELY);
            }
        }
        return read;
    }

    private void assertFails(Archive from, Code code, String end) {
        assertThatThrownBy(() -> {
                    try (MergedLog log =
                                    from.merged(point(from, points.size() - 1), List.of(SlotRange.ALL), _ -> true);
                            Chain chain = from.chain(base.ref()).upTo(log)) {
                        chain.read(SlotRange.ALL, (key, _) -> assertThat(key).isNull(), Replica.FREELY);
                    }
                })
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessageEndingWith(end);
    }

    private String lastGood(int place) {
        return "the last good point is "
                + Instant.ofEpochMilli(points.get(place).timeMs());
    }

    private Path stored(String kind, long sequence) throws IOException {
        String start = String.format(Locale.ROOT, "/%s/%012d_", kind, sequence);
        return Directories.files(store).stream()
                .filter(file -> file.toString().contains(start))
                .findFirst()
                .orElseThrow();
    }

    private Archive open(String keyDigit) {
        return Archive.open(
                new StoreSettings(new Place.Directory(store.toString()), "", Replica.keys("current", keyDigit)),
                Map.of(),
                replica.storage.transfers());
    }
}
