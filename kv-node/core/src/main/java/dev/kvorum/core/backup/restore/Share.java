package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Bootstrap.Origin;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What one of the first nodes of a cluster must load from the backup before it accepts the bootstrap document. */
public final class Share {

    private final Bootstrap document;
    private final Origin origin;
    private final Ring ring;
    private final NodeId self;

    /** The document must have an origin. */
    public Share(Bootstrap document, NodeId self) {
        this.origin = Objects.requireNonNull(document.origin());
        this.document = document.from(origin.at(0));
        this.ring = Ring.of(document);
        this.self = self;
    }

    /** What a bootstrap document says of this backup. */
    public static Origin originOf(Manifest manifest) {
        return originOf(manifest, null);
    }

    /** The same for a point on top of it. The manifest must have the buckets of the point. */
    public static Origin originOf(Manifest manifest, @Nullable PointRef point) {
        BackupRef ref = manifest.heading().ref();
        List<String> lineage = new ArrayList<>(manifest.heading().ancestors());
        lineage.add(ref.clusterId());
        return new Origin(
                lineage,
                new RestoreSource(ref, point).name(),
                manifest.buckets().stream().map(BucketSettings::name).toList(),
                manifest.buckets().stream()
                        .filter(bucket -> bucket.markedPrivate() && !bucket.isDeleted())
                        .map(BucketSettings::name)
                        .toList(),
                0);
    }

    public RestoreSource source() {
        return RestoreSource.of(origin);
    }

    public BackupRef backup() {
        return source().backup();
    }

    /** Equal for documents that differ at most in the time of the restore. */
    public long documentHash() {
        return document.contentHash();
    }

    /** Equal for documents whose shards have the same content. A shard that was loaded for one serves the other. */
    public String content() {
        return new BackupRef(backup().clusterId(), origin.backup()) + " in " + ring.shards() + " shards, for "
                + document.buckets().stream()
                        .filter(asked -> origin.buckets().contains(asked.name()))
                        .map(Share::need)
                        .toList();
    }

    /** The slots of each of this node's shards, ascending. */
    public List<SlotRange> own() {
        return shards().filter(this::holds)
                .mapToObj(shard -> SlotRange.of(ring, shard))
                .toList();
    }

    /** The slots of each other shard. */
    public List<SlotRange> others() {
        return shards().filter(shard -> !holds(shard))
                .mapToObj(shard -> SlotRange.of(ring, shard))
                .toList();
    }

    private IntStream shards() {
        return IntStream.range(0, ring.shards());
    }

    private boolean holds(int shard) {
        return ring.entry(shard).replicas().contains(self);
    }

    /** Throws {@link BackupFailure} unless this build can read the backup, and the document describes it. */
    public void requireFit(Manifest manifest) {
        int level = manifest.heading().featureLevel();
        if (level > Feature.KNOWN_LEVEL) {
            throw new BackupFailure(
                    Code.NEWER_FORMAT,
                    backup().manifest() + " has feature level " + level + ", this build knows " + Feature.KNOWN_LEVEL);
        }
        if (!originOf(manifest, source().point()).equals(origin.at(0))) {
            throw new BackupFailure(
                    Code.BUCKETS_DIFFER, "origin has other buckets or ancestors than " + backup().manifest());
        }
    }

    /**
     * Gives a key of the backup the number that its bucket has in the new cluster; the order of keys stays. A manifest
     * does not say which buckets are empty, so only a client's key in a bucket that the document lacks throws {@link
     * BackupFailure}. The hidden keys of such a bucket are left out.
     */
    public Function<Key, Optional<Key>> renumbering(Manifest manifest) {
        List<BucketSettings> stored = manifest.buckets();
        int[] numbers = stored.stream().mapToInt(this::numberFor).toArray();
        return key -> {
            int former = key.baseBucket();
            if (numbers[former] >= 0) {
                return Optional.of(
                        numbers[former] == former
                                ? key
                                : new Key(key.bucket() - former + numbers[former], key.bytes()));
            }
            // A backup that was taken during a purge still has keys of the deleted bucket.
            if (key.isHidden() || stored.get(former).isDeleted()) {
                return Optional.empty();
            }
            throw new BackupFailure(
                    Code.BUCKETS_DIFFER, backup().manifest() + " needs the bucket " + need(stored.get(former)));
        };
    }

    private int numberFor(BucketSettings stored) {
        return IntStream.range(0, document.buckets().size())
                .filter(number -> canHold(document.buckets().get(number), stored))
                .findFirst()
                .orElse(-1);
    }

    private static boolean canHold(BucketSettings asked, BucketSettings stored) {
        return asked.name().equals(stored.name())
                && asked.mode() == stored.mode()
                && asked.conflict() == stored.conflict()
                && asked.oneSlot() == stored.oneSlot()
                && (asked.isRedis() || !stored.isRedis())
                && asked.maxPairBytes() >= stored.maxPairBytes();
    }

    private static String need(BucketSettings stored) {
        if (stored.isRedis()) {
            return stored.name() + " with redis: true" + (stored.crossSlot() ? " and crossSlot: true" : "");
        }
        return stored.name() + " with mode " + stored.mode() + ", conflict " + stored.conflict() + ", oneSlot "
                + stored.oneSlot() + " and maxPairBytes of at least " + stored.maxPairBytes();
    }

    /**
     * Throws {@link BackupFailure} if the shards that are still missing clearly exceed the room. A closer case shows
     * when the disk gets full.
     *
     * @param chainBytes the size of the backup and its parents in the store, which tells how well the data compress
     */
    public void requireRoom(Manifest manifest, long chainBytes, List<SlotRange> missing, long roomBytes) {
        requireRoom(manifest, chainBytes, 0, missing, roomBytes);
    }

    /**
     * The same with a change log. Its objects may replace those of the backup, so only the larger of the two counts.
     *
     * @param logBytes the size of the local files that hold the log's objects in the missing shards. They stay until
     *     all are loaded, and {@code roomBytes} is from before they were written
     */
    public void requireRoom(
            Manifest manifest, long chainBytes, long logBytes, List<SlotRange> missing, long roomBytes) {
        BitSet slots = new BitSet();
        missing.forEach(shard -> slots.set(shard.first(), shard.end()));
        long bytes = 0;
        for (StoredRange range : manifest.ranges()) {
            int wanted = slots.get(range.slots().first(), range.slots().end()).cardinality();
            bytes += range.contents().bytes() * wanted / range.slots().size();
        }
        long perMille = Math.min(
                1_000,
                chainBytes * 1_000 / Math.max(1, manifest.summary().contents().bytes()));
        long neededBytes = Math.max(bytes * perMille / 1_000, logBytes) + logBytes;
        if (neededBytes > Math.max(0, roomBytes)) {
            throw new BackupFailure(
                    Code.NODE_DISK,
                    "the volume is too small: its shards of " + source() + " need about "
                            + Math.ceilDiv(neededBytes, 1 << 20) + " MiB beyond the reserve");
        }
    }

    /**
     * For each shard, a time after all its timestamps and revisions in the backup. A key that a wrong clock has stamped
     * far ahead thus affects only the shards of its range.
     */
    public List<Long> passedMs(Manifest manifest) {
        List<Long> times = new ArrayList<>(Collections.nCopies(ring.shards(), 0L));
        for (StoredRange range : manifest.ranges()) {
            long passedMs = Hlc.millis(range.contents().highestHlc()) + 1;
            for (int shard = ring.shardOf(range.slots().first());
                    shard <= ring.shardOf(range.slots().end() - 1);
                    shard++) {
                times.set(shard, Math.max(times.get(shard), passedMs));
            }
        }
        return times;
    }

    /** The same with a change log, given its highest timestamp in some slots. That is known only of own shards. */
    public List<Long> passedMs(Manifest manifest, ToLongFunction<SlotRange> highestLogged) {
        List<Long> times = passedMs(manifest);
        shards().filter(this::holds).forEach(shard -> {
            long loggedMs = Hlc.millis(highestLogged.applyAsLong(SlotRange.of(ring, shard))) + 1;
            times.set(shard, Math.max(times.get(shard), loggedMs));
        });
        return times;
    }

    /** The first horizons of this node's shards, given {@link #passedMs}. All replicas compute the same. */
    public List<Note> horizons(List<Long> passedMs) {
        var horizons = new Horizons();
        return shards().filter(this::holds)
                .mapToObj(shard -> horizons.raise(shard, Math.max(origin.restoredAtMs(), passedMs.get(shard))))
                .toList();
    }
}
