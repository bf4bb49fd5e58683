package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.Activity;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.backup.EncryptionKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.storage.transfer.SlotImport;
import dev.kvorum.testkit.Directories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chains in a directory, written from a real storage. */
class ArchiveIT {

    private final Path directory;
    private final Path store;
    private final Replica replica;
    private final Archive plain;
    private final Archive encrypted;

    ArchiveIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        store = Files.createDirectory(directory.resolve("store"));
        replica = new Replica(directory.resolve("node"));
        plain = archive(new TreeMap<>());
        encrypted = archive(Replica.keys("current", "1"));
        replica.put(IntStream.range(0, 400), 100);
    }

    @AfterEach
    void nothingIsLeftOnTheVolume() throws IOException {
        replica.close();
        assertThat(files(directory.resolve("node")))
                .noneMatch(file -> file.toString().contains("/import"));
    }

    @Test
    void aLongChainOfChangingRangesRestoresObjectsThatWentAndCameBack() throws IOException {
        var random = new SplittableRandom(1);
        BackupRef last = null;
        for (int link = 0; link < 20; link++) {
            replica.put(random.ints(40, 0, 500), List.of(0, 100, 50).get(link % 3));
            last = replica.backUp(encrypted, last, 1 + link % 3);
        }

        replica.assertIsIn(encrypted, Objects.requireNonNull(last), 1);
        replica.assertIsIn(archive(Replica.keys("former", "1")), last, 5);
    }

    @Test
    void aLargeRangeIsCutIntoPiecesAndIngestedWithItsHashes() throws IOException {
        for (int from = 0; from < 70_000; from += 7_000) {
            replica.put(IntStream.range(from, from + 7_000), 350);
        }
        BackupRef full = replica.backUp(plain, null, 1);
        replica.put(IntStream.range(0, 700), 351);
        BackupRef increment = replica.backUp(plain, full, 2);

        assertThat(plain.manifest(full).ranges().getFirst().files())
                .hasSize(3)
                .allMatch(file -> file.sizeBytes() < 32 << 20);
        assertThat(plain.check(increment)).isLessThan(plain.check(full) * 102 / 100);
        try (var target = new Replica(directory.resolve("target"));
                Chain chain = plain.chain(increment)) {
            SlotImport into = target.storage.transfers().begin(SlotRange.ALL);
            assertThat(chain.readInto(SlotRange.ALL, into, Optional::of, Replica.FREELY)
                            .keys())
                    .isEqualTo(70_000);
            assertThat(into.ingest()).isEqualTo(new ImportStep.Done());
            List<SlotRange> parts = SlotRange.ALL.split(64);
            assertThat(target.storage.tree().hashes(parts))
                    .isEqualTo(replica.storage.tree().hashes(parts));
        }
    }

    @Test
    void aSnapshotIsUploadedAgainUnchanged() throws IOException {
        Heading heading = replica.heading(null);
        try (Chain chain = plain.chain(null);
                SlotExport export = replica.storage.transfers().export(SlotRange.ALL)) {
            replica.put(IntStream.range(0, 100), 0);
            var _ = chain.write(heading.ref(), SlotRange.ALL, export, 0, Replica.FREELY);
            var second = chain.write(heading.ref(), SlotRange.ALL, export, 0, Replica.FREELY);
            var _ = plain.complete(
                    heading,
                    Replica.BUCKETS,
                    Map.of(SlotRange.ALL, second.range().attempt()));
        }
        replica.put(IntStream.range(0, 100), 100);

        replica.assertIsIn(plain, heading.ref(), 1);
        assertThat(plain.manifest(heading.ref()).buckets()).isEqualTo(Replica.BUCKETS);
    }

    @Test
    void aResumedBackupUploadsOnlyTheChangesAndRestoresItsLastCut() throws IOException {
        List<SlotRange> ranges = SlotRange.ALL.split(2);
        replica.put(IntStream.range(0, 1_000), 1_000);
        Heading heading = replica.heading(null);
        replica.resume(encrypted, heading, ranges);
        long firstBytes = storedBytes();
        replica.put(IntStream.range(0, 100), 0);
        replica.put(IntStream.range(990, 1_010), 999);

        Map<SlotRange, Long> attempts = replica.resume(encrypted, heading, ranges);

        assertThat(storedBytes() - firstBytes).isBetween(20_000L, firstBytes / 30);
        encrypted.complete(heading, Replica.BUCKETS, attempts);
        assertThat(encrypted.check(heading.ref())).isEqualTo(storedBytes() - Files.size(file(".json")));
        replica.assertIsIn(encrypted, heading.ref(), 3);

        replica.put(IntStream.range(0, 10), 1_000);
        BackupRef increment = replica.backUp(encrypted, heading.ref(), 3);
        assertThat(encrypted.manifest(increment).summary().storedBytes()).isLessThan(firstBytes / 50);
        replica.assertIsIn(encrypted, increment, 1);
    }

    @Test
    void anIncrementResumesManyTimesWithUnevenProgress() throws IOException {
        var random = new SplittableRandom(1);
        List<SlotRange> ranges = SlotRange.ALL.split(3);
        Heading heading = replica.heading(replica.backUp(plain, null, 2));
        for (int cut = 0; cut < 12; cut++) {
            replica.put(random.ints(60, 0, 500), List.of(0, 100, 50, 100).get(cut % 4));
            replica.resume(plain, heading, ranges.subList(0, 1 + cut % 3));
        }

        Manifest manifest = plain.complete(heading, Replica.BUCKETS, replica.resume(plain, heading, ranges));

        assertThat(manifest.ranges()).allMatch(range -> range.files().isEmpty());
        assertThat(manifest.ranges()).map(range -> range.earlier().size()).containsExactly(12, 8, 4);
        replica.assertIsIn(plain, heading.ref(), 1);
        replica.assertIsIn(plain, heading.ref(), 5);
    }

    @Test
    void anAttemptThatIsUnfinishedOrHasAnotherKeyIsNotResumed() throws IOException {
        Heading heading = replica.heading(null);
        replica.upload(encrypted, heading, 1);
        Files.delete(file(".json"));
        replica.upload(plain, heading, 1);

        encrypted.complete(heading, Replica.BUCKETS, replica.resume(encrypted, heading, List.of(SlotRange.ALL)));

        assertThat(files(store)).hasSize(3);
        assertThat(Files.readString(file(".json"))).doesNotContain("earlier");
        replica.assertIsIn(encrypted, heading.ref(), 1);
    }

    @Test
    void aResumedBackupDoesNotCompleteWithoutItsEarlierPieces() throws IOException {
        Heading heading = replica.heading(null);
        replica.upload(plain, heading, 1);
        Map<SlotRange, Long> attempts = replica.resume(plain, heading, List.of(SlotRange.ALL));
        Path piece = file(".sst");
        Files.delete(piece);

        assertFails(() -> plain.complete(heading, Replica.BUCKETS, attempts), Code.FILE_MISSING, piece);
    }

    /** Every later release must read this sample. Its first cut had the keys 0 to 19, with 100 bytes each. */
    @Test
    void theKeptSampleOfAResumedBackupRestores() throws IOException {
        BackupRef backup = replica.heading(null).ref();
        Path into = Files.createDirectories(store.resolve(backup.file("")));
        try (var zip = new ZipInputStream(ArchiveIT.class.getResourceAsStream("/resumed-backup.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, into.resolve(entry.getName()));
            }
        }
        replica.put(IntStream.range(15, 400), 0);
        replica.put(IntStream.range(0, 5), 50);

        assertThat(encrypted.manifest(backup).ranges().getFirst().earlier()).hasSize(1);
        replica.assertIsIn(encrypted, backup, 2);
    }

    @Test
    void smallerShardsShareOneDownload() {
        BackupRef backup = replica.backUp(plain, null, 1);
        long keys = 0;
        try (Chain chain = plain.chain(backup)) {
            for (SlotRange slots : SlotRange.ALL.split(16)) {
                keys += chain.read(slots, (_, _) -> {}, Replica.FREELY).keys();
                plain.delete(List.of(backup));
            }
        }
        assertThat(keys).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"false, .sst", "true, .sst", "false, .hashes", "true, .hashes", "true, .json"})
    void anyHarmToAParentNamesTheFile(boolean isEncrypted, String ending) throws IOException {
        Archive archive = isEncrypted ? encrypted : plain;
        BackupRef parent = replica.backUp(archive, null, 1);
        Path file = file(ending);
        BackupRef child = replica.backUp(archive, parent, 1);
        byte[] whole = Files.readAllBytes(file);
        int oneFrame = 32 + Encryption.FRAME_BYTES + 16;

        for (byte[] harmed : List.of(
                flipped(whole, 0),
                flipped(whole, 4 * whole.length),
                new byte[0],
                Arrays.copyOf(whole, oneFrame),
                Arrays.copyOf(whole, whole.length + 1))) {
            Files.write(file, harmed);
            assertFails(() -> replica.assertIsIn(archive, child, 2), Code.FILE_DAMAGED, file);
        }
        assertFails(() -> archive.check(child), Code.FILE_DAMAGED, file);
        Files.delete(file);
        assertFails(() -> replica.assertIsIn(archive, child, 2), Code.FILE_MISSING, file);
        assertFails(() -> archive.check(child), Code.FILE_MISSING, file);
    }

    @Test
    void aFlipInAnyByteOfAManifestIsDamage() throws IOException {
        replica.backUp(plain, null, 1);
        byte[] whole = Files.readAllBytes(file(".json"));

        for (int bit = 0; bit < 8 * whole.length; bit += 5) {
            var harmed = new ByteArrayInputStream(flipped(whole, bit));
            assertFails(() -> SealedJson.read("m", harmed, ManifestJson::read), Code.FILE_DAMAGED, store.resolve("m"));
        }
    }

    @Test
    void aNewerBackupIsRefusedAndKept() throws IOException {
        var newer = new Heading(replica.heading(null).ref(), "", 1, 0, null, List.of(), Feature.KNOWN_LEVEL + 1, false);
        plain.complete(newer, Replica.BUCKETS, replica.upload(plain, newer, 1));

        assertFails(() -> plain.catalogue().latestFor("", OptionalLong.empty()), Code.NEWER_FORMAT, file(".json"));
        assertThat(plain.catalogue().expired("a/b", Long.MAX_VALUE, 0)).isEmpty();
    }

    @Test
    void aListingShowsWhomAClusterHasOutlived() throws IOException {
        replica.backUp(plain, null, 1);
        plain.noteOutlived("a/b", List.of("drill/1"));
        plain.noteOutlived("a/b", List.of("drill/1", "other"));

        assertThat(plain.listing().activities())
                .containsOnly(Map.entry("a/b", new Activity(0, false, List.of("drill/1", "other"))));
        assertThat(plain.catalogue().remains()).isEmpty();
    }

    @Test
    void withoutItsKeyABackupShowsNothing() throws IOException {
        BackupRef backup = replica.backUp(encrypted, null, 1);

        assertThat(Files.readString(file(".sst"), StandardCharsets.ISO_8859_1)).doesNotContain("rocksdb");
        assertFails(() -> plain.check(backup), Code.WRONG_KEY, file(".hashes"));
        assertFails(
                () -> replica.assertIsIn(archive(Replica.keys("current", "2")), backup, 1),
                Code.WRONG_KEY,
                file(".hashes"));
    }

    @Test
    void anIncrementOnAnotherParentDoesNotAddUp() throws IOException {
        BackupRef first = replica.backUp(plain, null, 1);
        Heading child = replica.heading(first);
        var asFull = new Heading(child.ref(), "", 2, 0, null, List.of(), 11, false);
        plain.complete(child, Replica.BUCKETS, replica.upload(plain, asFull, 1));

        assertFails(
                () -> replica.assertIsIn(plain, child.ref(), 4),
                Code.FILE_DAMAGED,
                store.resolve(child.ref().manifest()));
    }

    @Test
    void completingCanBeRepeatedAndKeepsOneAttempt() throws IOException {
        Heading heading = replica.heading(null);
        Map<SlotRange, Long> lost = replica.upload(plain, heading, 1);
        Path piece = file(".sst");
        Files.delete(piece);
        assertFails(() -> plain.complete(heading, Replica.BUCKETS, lost), Code.FILE_MISSING, piece);
        assertThat(plain.catalogue().remains()).containsExactly(heading.ref());
        Map<SlotRange, Long> attempts = replica.upload(plain, heading, 1);

        Manifest manifest = plain.complete(heading, Replica.BUCKETS, attempts);

        assertThat(plain.complete(heading, Replica.BUCKETS, attempts)).isEqualTo(manifest);
        assertThat(files(store)).hasSize(3);
    }

    @Test
    void pacingCancelsAndAMissingDirectoryIsNoEmptyStore() throws IOException {
        try (Chain chain = plain.chain(null);
                SlotExport export = replica.storage.transfers().export(SlotRange.ALL)) {
            assertFails(
                    () -> chain.write(replica.heading(null).ref(), SlotRange.ALL, export, 0, _ -> false),
                    Code.CANCELLED,
                    store);
        }
        Files.delete(store);

        assertFails(plain::catalogue, Code.STORE_MISSING, store);
    }

    private Archive archive(SortedMap<String, EncryptionKey> keys) {
        return Archive.open(
                new StoreSettings(new Place.Directory("$STORE"), "", keys),
                Map.of("STORE", store.toString()),
                replica.storage.transfers());
    }

    private void assertFails(Runnable work, Code code, Path file) {
        assertThatThrownBy(work::run)
                .hasMessageContaining(store.relativize(file).toString())
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private static byte[] flipped(byte[] bytes, int bit) {
        byte[] copy = bytes.clone();
        copy[bit / 8] ^= (byte) (1 << (bit % 8));
        return copy;
    }

    private long storedBytes() throws IOException {
        return files(store).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private Path file(String ending) throws IOException {
        return files(store).stream()
                .filter(file -> file.toString().endsWith(ending))
                .findFirst()
                .orElseThrow();
    }

    private static List<Path> files(Path below) throws IOException {
        return Directories.files(below);
    }
}
