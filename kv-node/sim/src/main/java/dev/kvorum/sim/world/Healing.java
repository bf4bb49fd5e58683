package dev.kvorum.sim.world;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.engine.Dice;
import java.util.EnumSet;
import java.util.List;

/**
 * The mechanisms that repair replicas in a run, besides read repair. Some runs have only hinted handoff or only
 * anti-entropy, because each would hide bugs of the other.
 *
 * @param sloppy whether the first bucket uses sloppy quorums, in which hints count towards W
 * @param streamsFrom the number of the authority's decision with which {@link Feature#STREAMS} comes on, if it is among
 *     the features
 * @param agreementFromMs the virtual time at which agreement by slot hash is switched on, if it is among the features
 * @param leastLevel the feature level that the cluster reaches even if no bucket needs it
 */
public record Healing(
        EnumSet<Feature> features,
        RepairLimits limits,
        boolean sloppy,
        int streamsFrom,
        long agreementFromMs,
        LeaderBucket leaderBucket,
        int leastLevel) {

    /** Whether a run has a leader bucket. */
    public enum LeaderBucket {
        NONE,
        FOUNDED,
        /** Founded with large values, at the feature level of collections. */
        PAGED,
        /** Founded with {@code crossSlot}, large values and scripts. */
        CROSS_SLOT,
        /** Founded as a Redis bucket with {@code crossSlot}. */
        SHARDED_REDIS,
        /** Founded together with buckets that evict keys, and one whose keys are listed. */
        BESIDE_CACHES,
        /** The same, but the Redis bucket among the caches is sharded. */
        BESIDE_SHARDED_CACHE,
        /** Founded together with a Redis bucket. */
        BESIDE_REDIS,
        /** Founded together with a single-shard and a sharded Redis bucket. */
        BESIDE_BOTH_REDIS,
        /** Declared amid the faults, when sweeps and moves may be running. */
        DECLARED
    }

    /**
     * The least repair that a cluster can have: the coordinator of a write keeps hints for absent replicas. No other
     * node keeps hints, and there is no anti-entropy and no sweep. A cluster runs like this after an upgrade from an
     * old build, until these features are switched on.
     */
    static final List<Feature> OF_LEADERS = List.of(
            Feature.FAILOVER,
            Feature.PARTIAL_ROUNDS,
            Feature.LONG_PROGRAMS,
            Feature.SPILLING,
            Feature.HELD_REPLIES,
            Feature.REPLY_ROOM,
            Feature.RENEWALS);

    /** Runs without these empty their journals sooner, so that new leaders depend more on the stores. */
    static final List<Feature> OF_LEVEL_21 = List.of(Feature.PUBLICATION_BY_REFERENCE, Feature.DEFERRED_SYNCS);

    public static final Healing LEAST = new Healing(EnumSet.noneOf(Feature.class), RepairLimits.STANDARD, false, 0);

    private Healing(EnumSet<Feature> features, RepairLimits limits, boolean sloppy, int streamsFrom) {
        this(features, limits, sloppy, streamsFrom, 0, LeaderBucket.NONE, Feature.LEADERS.level());
    }

    /** All features with the limits of production, and a leader bucket. */
    public static Healing standard() {
        return new Healing(
                EnumSet.allOf(Feature.class),
                RepairLimits.STANDARD,
                false,
                0,
                0,
                LeaderBucket.FOUNDED,
                Feature.KNOWN_LEVEL);
    }

    public static Healing any(Dice dice) {
        return switch (dice.below(4)) {
            case 0 -> dice.chance(200) ? LEAST : hintsAlone(dice);
            case 1 -> antiEntropyAlone(dice);
            default -> all(dice);
        };
    }

    public static Healing hintsAlone(Dice dice) {
        return new Healing(EnumSet.of(Feature.FALLBACKS), RepairLimits.STANDARD, dice.chance(300), 0);
    }

    public static Healing antiEntropyAlone(Dice dice) {
        return new Healing(
                EnumSet.of(Feature.ANTI_ENTROPY, Feature.STREAMS, Feature.QUIET_LINKS),
                limits(0, dice),
                false,
                streamsFrom(dice));
    }

    /**
     * Switches on all repair mechanisms, and draws limits that provoke rare cases. Nodes may have so little room that
     * they drop hints. Tombstones may be removed so early that older writes of their key are still in flight.
     */
    public static Healing all(Dice dice) {
        return new Healing(
                EnumSet.allOf(Feature.class),
                limits(dice.of(2_000, 1 << 20, 1 << 20), dice),
                dice.chance(200),
                streamsFrom(dice));
    }

    /** Keeps no hints and compares no trees, so that a new leader often lacks writes of its predecessor. */
    public static Healing none(Dice dice) {
        return new Healing(EnumSet.noneOf(Feature.class), limits(0, dice), false, 0);
    }

    /** Most runs stream from their start. In others the feature comes on amid the copies, or never. */
    private static int streamsFrom(Dice dice) {
        return dice.of(0, 0, 0, 0, dice.between(15, 70), Integer.MAX_VALUE);
    }

    private static RepairLimits limits(int hintBytes, Dice dice) {
        return new RepairLimits(
                RepairLimits.STANDARD.bytesPerSecond(),
                hintBytes,
                dice.of(2_000, 10_800_000, 10_800_000),
                dice.of(1, 100, 1_000),
                // A node with little room for hints has little for staged writes too.
                hintBytes == 2_000 ? hintBytes : RepairLimits.STANDARD.stagedBytes());
    }

    /**
     * Draws whether replicas agree by slot hash: never, always, or from some moment of the run. That repairs nothing,
     * so it goes with any of the mechanisms. A run with a planted bug has it only if the bug's area asks for it.
     */
    public Healing withAgreement(WorldSettings.Flaws flaws, Dice dice) {
        boolean isDrawn = flaws.area() == WorldSettings.Area.NONE
                || flaws.area() == WorldSettings.Area.LEADER
                || flaws.area() == WorldSettings.Area.TRANSACTIONS
                || flaws.area() == WorldSettings.Area.DATABASES;
        boolean needsIt = flaws.area() == WorldSettings.Area.AGREEMENT
                || flaws.area() == WorldSettings.Area.LISTINGS
                || flaws.area() == WorldSettings.Area.WHOLE;
        boolean agrees = isDrawn ? dice.chance(800) : needsIt;
        EnumSet<Feature> drawn = features.clone();
        drawn.remove(Feature.SLOT_AGREEMENT);
        if (agrees) {
            drawn.add(Feature.SLOT_AGREEMENT);
        }
        if (isDrawn) {
            drawn.removeAll(OF_LEVEL_21);
            drawn.addAll(dice.chance(750) ? OF_LEVEL_21 : List.of());
        }
        if (agrees && flaws.area() == WorldSettings.Area.NONE) {
            // These runs also have the empty key and a long one.
            drawn.add(Feature.LARGE_VALUES);
        }
        return new Healing(
                drawn,
                limits,
                sloppy,
                streamsFrom,
                isDrawn && dice.chance(250) ? dice.between(2_500L, 8_000L) : 0,
                leaderBucket,
                leastLevel);
    }

    public Healing with(LeaderBucket bucket) {
        EnumSet<Feature> more = features.clone();
        if (bucket != LeaderBucket.NONE) {
            more.add(Feature.LEADERS);
            more.addAll(OF_LEADERS);
        }
        boolean hasDatabases = bucket == LeaderBucket.SHARDED_REDIS || bucket == LeaderBucket.BESIDE_BOTH_REDIS;
        if (bucket == LeaderBucket.CROSS_SLOT || hasDatabases) {
            more.addAll(List.of(Feature.REDIS, Feature.CROSS_SLOT, Feature.EXTENDED_COMMANDS));
        }
        if (hasDatabases) {
            more.add(Feature.DATABASES);
        }
        return new Healing(more, limits, sloppy, streamsFrom, agreementFromMs, bucket, leastLevel);
    }

    /** A leader bucket with collections, whose leaders catch up and so can spill. */
    public Healing withSpilledAnswers() {
        EnumSet<Feature> more = features.clone();
        more.addAll(List.of(Feature.REDIS, Feature.SLOT_AGREEMENT));
        return new Healing(more, limits, sloppy, streamsFrom, 0, leaderBucket, leastLevel)
                .with(leaderBucket == LeaderBucket.CROSS_SLOT ? leaderBucket : LeaderBucket.PAGED);
    }

    /** As in a cluster that still has a node of 0.2.0. */
    public Healing withoutFailover() {
        EnumSet<Feature> fewer = features.clone();
        OF_LEADERS.forEach(fewer::remove);
        OF_LEVEL_21.forEach(fewer::remove);
        return new Healing(fewer, limits, sloppy, streamsFrom, agreementFromMs, leaderBucket, leastLevel);
    }

    /** Backups need that level, and so do moves beside a silent node. */
    public Healing atNewestLevel() {
        return new Healing(features, limits, sloppy, streamsFrom, agreementFromMs, leaderBucket, Feature.KNOWN_LEVEL);
    }

    /** Databases can be cleared, and transactions list keys. */
    public Healing withClearing() {
        EnumSet<Feature> more = features.clone();
        more.addAll(List.of(Feature.CLEARING, Feature.LISTING_ACROSS_SLOTS));
        return new Healing(more, limits, sloppy, streamsFrom, agreementFromMs, leaderBucket, Feature.KNOWN_LEVEL);
    }

    /** Clients clear shard by shard, and only transactions carry the change log's intervals. */
    public Healing withoutOneMoment() {
        EnumSet<Feature> fewer = features.clone();
        fewer.removeAll(List.of(Feature.DATABASE_LOCKS, Feature.ORDERED_POINTS));
        return new Healing(fewer, limits, sloppy, streamsFrom, agreementFromMs, leaderBucket, leastLevel);
    }

    public Healing withSlowStart() {
        EnumSet<Feature> more = features.clone();
        more.add(Feature.SLOW_START);
        return new Healing(more, limits, sloppy, streamsFrom, agreementFromMs, leaderBucket, Feature.KNOWN_LEVEL);
    }

    EnumSet<Feature> featuresAt(long decision, long nowMs) {
        EnumSet<Feature> known = EnumSet.copyOf(features);
        known.removeIf(feature -> feature == Feature.STREAMS && decision < streamsFrom);
        known.removeIf(feature ->
                (feature == Feature.SLOT_AGREEMENT || feature == Feature.MEDIAN_CLOCK) && nowMs < agreementFromMs);
        return known;
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
