package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.keys.backup.EncryptionKey;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.transfer.SlotExport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A real storage to back up, and what it holds. */
final class Replica implements AutoCloseable {

    static final Pacing FREELY = _ -> true;
    static final List<BucketSettings> BUCKETS = List.of(
            BucketSettings.named("default"),
            BucketSettings.led("led")
                    .withDatabase(3)
                    .with(new BucketTraits(
                            true, false, 20_000, true, false, new CacheLimit(1L << 40, EvictionPolicy.VOLATILE_LRU))),
            spread("ordered", CrossSlot.ORDER_BY_CONNECTION),
            spread("by-key", CrossSlot.ORDER_BY_KEY));

    final NodeStorage storage;
    final SortedMap<Key, KvObject> held = new TreeMap<>(Key.STORE_ORDER);

    private long backups;

    Replica(Path directory) throws IOException {
        this(directory, 0);
    }

    Replica(Path directory, long reserveBytes) throws IOException {
        StorageConfig config = StorageConfig.of(directory, "n").with(new StorageConfig.Reserve(reserveBytes, 0));
        storage = ((Recovery.Fresh) NodeStorage.open(config)).storage();
    }

    private static BucketSettings spread(String name, CrossSlot order) {
        BucketSettings led = BucketSettings.led(name);
        return led.with(led.traits().with(order));
    }

    static SortedMap<String, EncryptionKey> keys(String name, String digit) {
        return new TreeMap<>(
                Map.of(name, EncryptionKey.read(name, digit.repeat(64).getBytes(StandardCharsets.UTF_8))));
    }

    /** The same key and size give the same object. Size 0 removes the key. */
    void put(IntStream numbers, int valueBytes) throws IOException {
        submit(numbers.mapToObj(number -> change(number, valueBytes)).toList());
    }

    void put(Map<Key, KvObject> objects) throws IOException {
        submit(objects.entrySet().stream()
                .map(each -> change(each.getKey(), each.getValue()))
                .toList());
    }

    private void submit(List<Change> changes) throws IOException {
        var awaited = new AwaitedCommit("objects");
        awaited.await(storage.submit(new WriteOp(new Change.Together(changes), Durability.OS, 0, awaited)));
    }

    private Change change(int number, int valueBytes) {
        var key = new Key(
                BUCKETS.get(number % 2).keyNumber(number % 2), ("key-" + number).getBytes(StandardCharsets.UTF_8));
        byte[] value = new byte[valueBytes];
        new SplittableRandom(number).nextBytes(value);
        KvObject next = valueBytes == 0
                ? KvObject.ABSENT
                : KvObject.ABSENT.overwriteAll(new Sibling(new Dot(1, 1), Kind.BYTES, "", 0, 1, new byte[0], value));
        return change(key, next);
    }

    private Change change(Key key, KvObject next) {
        long hash = HashTree.change(key, held.getOrDefault(key, KvObject.ABSENT), next);
        byte[] stored = StoredKey.of(key.slot(), key.bucket(), key.bytes());
        held.put(key, next);
        held.remove(key, KvObject.ABSENT);
        return next.isAbsent()
                ? new Change.DeleteObject(stored, hash)
                : new Change.PutObject(stored, next.encode(), hash);
    }

    Heading heading(@Nullable BackupRef parent) {
        long beganMs = ++backups * 1_000;
        return new Heading(
                new BackupRef("a/b", BackupRef.idAt(beganMs, 1)),
                "\"name\"",
                backups,
                beganMs,
                parent == null ? null : parent.id(),
                List.of("old"),
                Feature.KNOWN_LEVEL,
                false);
    }

    Map<SlotRange, Long> upload(Archive archive, Heading heading, int ranges) {
        Map<SlotRange, Long> attempts = new HashMap<>();
        try (Chain chain = archive.chain(heading.parentRef().orElse(null))) {
            for (SlotRange slots : SlotRange.ALL.split(ranges)) {
                try (SlotExport export = storage.transfers().export(slots)) {
                    attempts.put(
                            slots,
                            chain.write(heading.ref(), slots, export, 0, FREELY)
                                    .range()
                                    .attempt());
                }
            }
        }
        return attempts;
    }

    /** Uploads the ranges as those of a joint cut, which build on earlier attempts. */
    Map<SlotRange, Long> resume(Archive archive, Heading heading, List<SlotRange> ranges) {
        Map<SlotRange, Long> attempts = new HashMap<>();
        FinishedAttempts finished = archive.finishedAttempts(heading.ref());
        try (Chain chain = archive.chain(heading.parentRef().orElse(null))) {
            for (SlotRange slots : ranges) {
                try (SlotExport export = storage.transfers().export(slots)) {
                    StoredRange earlier = finished.furthest(slots).orElse(null);
                    Chain.Written written = chain.write(
                            heading.ref(),
                            slots,
                            export,
                            new CutResult.Taken(CutOrder.Extent.WHOLE, 0, ClearMarks.NONE),
                            earlier,
                            FREELY);
                    attempts.put(slots, written.range().attempt());
                }
            }
        }
        return attempts;
    }

    BackupRef backUp(Archive archive, @Nullable BackupRef parent, int ranges) {
        Heading heading = heading(parent);
        return archive.complete(heading, BUCKETS, upload(archive, heading, ranges))
                .heading()
                .ref();
    }

    /** Reads the backup in so many ranges, and compares objects and their order. */
    void assertIsIn(Archive archive, BackupRef backup, int ranges) {
        List<Map.Entry<Key, KvObject>> read = new ArrayList<>();
        try (Chain chain = archive.chain(backup)) {
            SlotRange.ALL
                    .split(ranges)
                    .forEach(slots -> chain.read(slots, (key, object) -> read.add(Map.entry(key, object)), FREELY));
        }
        assertThat(read).isEqualTo(List.copyOf(held.entrySet()));
    }

    @Override
    public void close() {
        storage.close();
    }
}
