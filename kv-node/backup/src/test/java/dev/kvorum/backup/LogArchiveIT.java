package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.Events;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogPaths;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manifests of the change log in a store, and their pruning. */
class LogArchiveIT {

    private static final LogPaths PATHS = new LogPaths("a/b");
    private static final Point SAMPLE = new Point(
            new PointName(
                    1_234,
                    1_799_139_600_123L,
                    new Baseline("20270105T080000Z-3f9a", 520),
                    PointName.Link.CONTINUES,
                    true,
                    17),
            List.of(new LogFile(-2, new StoredFile(new SlotRange(3, 9_000), 4_321, "ab".repeat(32)), "0123abcd")),
            List.of(new Deletions(1, 0), new Deletions(0, 17)),
            Replica.BUCKETS,
            22);

    private final Path store;
    private final Replica replica;
    private final Archive archive;
    private final LogArchive log;

    LogArchiveIT(@TempDir Path directory) throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        replica = new Replica(directory.resolve("node"));
        var settings = new StoreSettings(new Place.Directory(store.toString()), "", new TreeMap<>());
        archive = Archive.open(settings, Map.of(), replica.storage.transfers());
        log = archive.log(PATHS.clusterId());
    }

    @AfterEach
    void close() {
        archive.close();
        replica.close();
    }

    @Test
    void aManifestIsWrittenAndReadAsInTheFirstFormat() throws IOException {
        log.write(SAMPLE);

        try (InputStream kept = Objects.requireNonNull(getClass().getResourceAsStream("/first-point.json"))) {
            assertThat(store.resolve(PATHS.manifest(SAMPLE.name()))).hasBinaryContent(kept.readAllBytes());
        }
        assertThat(log.names()).containsExactly(SAMPLE.name());
        assertThat(log.read(SAMPLE.name())).isEqualTo(SAMPLE);
    }

    @Test
    void aManifestOfLevel23KeepsItsForm() throws IOException {
        var name = new PointName(7, 9_000, SAMPLE.name().base(), PointName.Link.BEGINS, true, 0, 8_000);
        RedisConfig config = RedisConfig.NONE
                .declaring(new TreeMap<>(Map.of(RedisSetting.SLOW_US, "5")))
                .setting(new TreeMap<>(Map.of(RedisSetting.SLOW_ENTRIES, "6")));
        BucketSettings bucket = BucketSettings.shardedRedis("cart").asPrivate().with(config);
        var point = new Point(name, List.of(), List.of(), List.of(bucket), 23);

        log.write(point);

        try (InputStream kept = Objects.requireNonNull(getClass().getResourceAsStream("/level-23-point.json"))) {
            assertThat(store.resolve(PATHS.manifest(name))).hasBinaryContent(kept.readAllBytes());
        }
        assertThat(log.names()).containsExactly(name);
        assertThat(log.read(name)).isEqualTo(point);
    }

    @Test
    void aRenamedManifestIsDamagedAndOneOfALaterLevelIsNewer() throws IOException {
        log.write(SAMPLE);
        PointName other = name(1_235, SAMPLE.name().base());
        Files.move(store.resolve(PATHS.manifest(SAMPLE.name())), store.resolve(PATHS.manifest(other)));
        log.write(new Point(SAMPLE.name(), List.of(), List.of(), List.of(), Feature.KNOWN_LEVEL + 1));

        assertThatThrownBy(() -> log.read(other)).hasFieldOrPropertyWithValue("code", Code.FILE_DAMAGED);
        assertThatThrownBy(() -> log.read(SAMPLE.name())).hasFieldOrPropertyWithValue("code", Code.NEWER_FORMAT);
    }

    @Test
    void aLogWithoutBackupsIsNeitherABackupNorItsRemains() {
        log.write(SAMPLE);

        assertThat(archive.catalogue().isEmpty()).isTrue();
        assertThat(archive.catalogue().remains()).isEmpty();
        assertThat(archive.newestBeside("other")).isEmpty();
    }

    @Test
    void pruningKeepsWhatABackupAnAgeOrTheAuthorityStillNeeds() throws IOException {
        BackupRef first = replica.backUp(archive, null, 1);
        BackupRef second = replica.backUp(archive, null, 1);
        BackupRef third = replica.backUp(archive, null, 1);
        for (long sequence = 980; sequence < 1_030; sequence++) {
            Baseline base = sequence < 995
                    ? new Baseline(first.id(), 980)
                    : sequence < 1_015 ? new Baseline(second.id(), 990) : new Baseline(third.id(), 1_010);
            for (String file : List.of(PATHS.manifest(name(sequence, base)), PATHS.file(sequence, 7))) {
                Files.createDirectories(
                        Objects.requireNonNull(store.resolve(file).getParent()));
                Files.createFile(store.resolve(file));
            }
        }

        assertThat(log.prune(1_010, 0, Replica.FREELY)).isZero();
        archive.delete(List.of(first));
        assertThat(log.prune(985, 0, Replica.FREELY)).isEqualTo(5);
        assertThat(log.prune(1_010, 0, Replica.FREELY)).isEqualTo(5);
        Files.writeString(store.resolve(second.manifest()), "unreadable");
        assertThat(log.prune(1_010, 1_014_000, Replica.FREELY)).isZero();
        assertThat(log.prune(1_010, 1_015_000, Replica.FREELY)).isEqualTo(20);

        assertThat(Directories.files(store.resolve(PATHS.root()))).hasSize(40);
        assertThat(store.resolve(PATHS.root()).toFile().list()).containsExactly("000000001");
        assertThat(log.timeline().latest().orElseThrow().manifests()).hasSize(20);
    }

    @Test
    void aFlushNamesItsBucketAlsoIfTheLastBackupLacksThat() {
        var base = new Baseline("20270105T080000Z-3f9a", 1);
        log.write(new Point(name(1, base), List.of(), List.of(), Replica.BUCKETS.subList(0, 1), 22));
        log.write(new Point(name(2, base), List.of(), List.of(), Replica.BUCKETS, 22));
        log.write(point(3, base));
        var flush = new PointName(4, 4_000, base, PointName.Link.CONTINUES, true, 0);
        log.write(new Point(flush, List.of(), List.of(new Deletions(2, 0)), List.of(), 22));

        assertThat(log.events(new Timeline(log.names(), _ -> true), Replica.BUCKETS.subList(0, 1)))
                .extracting(Events.Event::bucket)
                .containsExactly("ordered");
    }

    @Test
    void theNamesOfOneBaseShareIt() {
        log.write(point(1, new Baseline("20270105T080000Z-3f9a", 1)));
        log.write(point(2, new Baseline("20270105T080000Z-3f9a", 1)));

        List<PointName> names = log.names();

        assertThat(names.getFirst().base()).isSameAs(names.getLast().base());
    }

    @Test
    void theWayToAPointListsOnlyTheGroupsSinceItsBase() throws IOException {
        var base = new Baseline("20270105T080000Z-3f9a", 1_998);
        log.write(point(1_998, null));
        log.write(point(1_999, null));
        log.write(point(2_000, base));
        for (int group : List.of(0, 3)) {
            Path unlistable = store.resolve(PATHS.pointsOf(group));
            Files.createDirectories(Objects.requireNonNull(unlistable.getParent()));
            Files.createFile(unlistable);
        }

        assertThat(log.plan(base.backup(), name(2_000, base).ref()).manifests()).hasSize(3);
        assertThatThrownBy(log::names).hasFieldOrPropertyWithValue("code", Code.STORE_UNAVAILABLE);
    }

    private static Point point(long sequence, @Nullable Baseline base) {
        return new Point(name(sequence, base), List.of(), List.of(), List.of(), Feature.CHANGE_LOG.level());
    }

    private static PointName name(long sequence, @Nullable Baseline base) {
        return new PointName(sequence, sequence * 1_000, base, PointName.Link.CONTINUES, false, 0);
    }
}
