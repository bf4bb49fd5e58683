package dev.kvorum.sim.swarm;

import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/**
 * Named sets of faults for a simulated run; with {@link #SWARM} each seed draws its own set. In {@link #ROWS} nodes
 * lose their volumes and buckets change. In {@link #MOVES} nothing fails, but nodes restart in an orderly way, so that
 * others take over as homes.
 *
 * <p>{@link #HINTS} and {@link #REPAIR} have nodes outside the replica sets, and clients that delete much. In the
 * first, nodes are away for a while. The second has lost volumes together with all other faults, and every fourth seed
 * of {@link #SWARM} runs it.
 *
 * <p>In {@link #RING} shards move between nodes and are split, under all faults. In {@link #SCALE} they do so while
 * nothing fails, and every request must succeed. Every fourth seed of both begins with an {@link Outage}, and in
 * {@link #SCALE} its clients may then retry once.
 *
 * <p>In {@link #TAKEOVER} homes are replaced for a moment and come back, under many clients. In {@link #QUIET} there
 * are so few writes that none of them syncs by chance the data that a crash left unsynced. In {@link #FULL} one disk
 * at a time is full, and a retried request must succeed.
 *
 * <p>In {@link #SCAN} clients list the keys, and in {@link #DISCARD} nodes find their volumes damaged, both under the
 * faults of {@link #RING} or {@link #REPAIR}. Every sixteenth seed of {@link #SWARM} runs each, unless a bug is
 * planted.
 *
 * <p>{@link #LEADER} has few nodes and shards, a busy leader bucket, and besides those faults others that are aimed at
 * its elections and rounds. Every eighth seed of {@link #SWARM} runs it, unless a bug is planted.
 *
 * <p>{@link #QUEUE} adds producers and consumers of paged collections to that, and its clocks do not jump. It also
 * renews large strings. Every 64th seed of {@link #SWARM} runs it, unless a bug is planted.
 *
 * <p>{@link #BACKUP} takes backups all the time, while its seeds run other scenarios in turn.
 *
 * <p>In {@link #FAILOVER} one leader at a time fails amid forwarded writes, and no request to another node may fail.
 *
 * <p>{@link #CACHE} has the faults of {@link #LEADER}, and overfills small buckets of both modes that evict keys. Every
 * 32nd seed of {@link #SWARM} runs it, unless a bug is planted.
 *
 * <p>{@link #TRANSACTIONS} has the faults of {@link #LEADER}, more shards, and busy transactions across slots. A fifth
 * of the seeds of the other scenarios with data have such transactions too. Two fifths of its seeds, and of those of
 * {@link #CACHE}, use the databases of a sharded Redis bucket.
 *
 * <p>{@link #CONNECTIONS} has the faults of {@link #QUEUE}, and clients that pipeline, read slowly and are killed.
 * Every 32nd seed of {@link #SWARM} runs it, unless a bug is planted.
 *
 * <p>In {@link #SLOW} nodes have slow disks, little CPU time or bad networks, and the healthy ones must serve. So
 * they must in {@link #BRIDGE}, where a cluster is resized while two zones cannot reach each other.
 *
 * <p>{@link #COUNTS} has the faults of {@link #CACHE}, and clients that count and list the keys of Redis buckets.
 * In {@link #CLEARS} they also clear its databases, and half of the seeds take backups.
 *
 * <p>{@link #POINTS} runs other scenarios in turn, each with a change log, and aims further faults at its points. A
 * quarter of the seeds of all other scenarios with data have a log too, unless a bug is planted.
 *
 * <p>The last three have faults of their own and no client data. {@link #CONSENSUS} and {@link #ADVERSARY} simulate a
 * bare Raft group, and {@link #AUTHORITY} the authority.
 */
public enum Scenario {
    CALM,
    CRASH,
    RESTART,
    COLD,
    PARTITION,
    PAUSE,
    DISK,
    CLOCK,
    FENCING,
    SWARM,
    ROWS,
    MOVES,
    HINTS,
    REPAIR,
    RING,
    SCALE,
    TAKEOVER,
    QUIET,
    FULL,
    SCAN,
    DISCARD,
    LEADER,
    QUEUE,
    BACKUP,
    FAILOVER,
    CACHE,
    TRANSACTIONS,
    CONNECTIONS,
    SLOW,
    BRIDGE,
    COUNTS,
    CLEARS,
    POINTS,
    CONSENSUS,
    ADVERSARY,
    AUTHORITY;

    EnumSet<Fault> faults() {
        return switch (this) {
            case CALM, FAILOVER, SLOW, BRIDGE, POINTS, CONSENSUS, ADVERSARY, AUTHORITY -> EnumSet.noneOf(Fault.class);
            case CRASH -> EnumSet.of(Fault.KILL, Fault.POWER, Fault.TORN);
            case RESTART ->
                EnumSet.of(Fault.KILL, Fault.DRAIN, Fault.KILL_ALL, Fault.POWER_ALL, Fault.TORN, Fault.SLOW_DISK);
            case COLD -> EnumSet.of(Fault.COLD_START);
            case PARTITION -> EnumSet.range(Fault.SPLIT, Fault.BREAK_LINK);
            case PAUSE -> EnumSet.of(Fault.PAUSE, Fault.CLOG);
            case DISK -> disk();
            case CLOCK -> EnumSet.of(Fault.CLOCK_JUMP, Fault.KILL, Fault.SPLIT);
            case FENCING -> EnumSet.of(Fault.NEW_ENTRY, Fault.CLOG, Fault.KILL, Fault.BREAK_LINK);
            case SWARM -> EnumSet.range(Fault.KILL, Fault.NEW_ENTRY);
            case ROWS -> rows();
            case HINTS -> EnumSet.of(Fault.KILL, Fault.PAUSE, Fault.SPLIT, Fault.BREAK_LINK, Fault.SLOW_DISK);
            case REPAIR -> allUpTo(Fault.ACCEPT_LOSS);
            case RING, SCAN, DISCARD, LEADER, QUEUE, BACKUP, CACHE, TRANSACTIONS, CONNECTIONS, COUNTS, CLEARS ->
                allUpTo(Fault.SPLIT_SHARDS);
            case TAKEOVER -> EnumSet.of(Fault.BRIEF_PAUSE, Fault.ISOLATION, Fault.NEW_LEVELS);
            case QUIET -> EnumSet.of(Fault.KILL_THEN_POWER);
            case FULL -> EnumSet.of(Fault.FULL_DISK);
            case SCALE -> EnumSet.of(Fault.NEW_RING, Fault.SPLIT_SHARDS);
            case MOVES -> EnumSet.of(Fault.STOP);
        };
    }

    /**
     * The constants of {@link Fault} in the order of their declaration, up to {@code last}, except orderly stops and
     * wipes, which {@link Fault#NEW_VOLUME} includes.
     */
    private static EnumSet<Fault> allUpTo(Fault last) {
        EnumSet<Fault> faults = EnumSet.range(Fault.KILL, last);
        faults.removeAll(EnumSet.of(Fault.WIPE, Fault.STOP));
        return faults;
    }

    private static EnumSet<Fault> disk() {
        EnumSet<Fault> faults = EnumSet.range(Fault.SLOW_DISK, Fault.WIPE);
        faults.add(Fault.TORN);
        faults.add(Fault.KILL);
        return faults;
    }

    private static EnumSet<Fault> rows() {
        EnumSet<Fault> faults = EnumSet.range(Fault.NEW_VOLUME, Fault.ACCEPT_LOSS);
        faults.addAll(EnumSet.of(Fault.KILL, Fault.TORN, Fault.PAUSE, Fault.SPLIT, Fault.CLOG, Fault.BREAK_LINK));
        faults.add(Fault.SLOW_DISK);
        return faults;
    }

    /**
     * The general scenarios with client data, in which planted bugs are looked for by default. Scenarios that are
     * tailored to one feature, or that simulate only a Raft group, are left out.
     */
    public static List<Scenario> ofData() {
        List<Scenario> all = new ArrayList<>(List.of(values()));
        all.removeAll(EnumSet.range(ROWS, AUTHORITY));
        return all;
    }

    /** The scenario to which this seed of {@link #POINTS} adds its faults. Any other is its own. */
    public Scenario beneathPoints(long seed) {
        List<Scenario> turns = List.of(
                TRANSACTIONS,
                QUEUE,
                LEADER,
                REPAIR,
                TRANSACTIONS,
                RING,
                CALM,
                CLEARS,
                QUEUE,
                CRASH,
                TRANSACTIONS,
                CACHE,
                CLOCK);
        return this == POINTS ? turns.get(Math.floorMod(seed, turns.size())) : this;
    }

    /** The scenario that this seed runs. A planted bug is elsewhere, so its seeds are not spent on control loops. */
    public Scenario ofSeed(long seed, WorldSettings.Flaws flaws) {
        Scenario usual = usualOf(seed, flaws);
        if (!crossesSlots(seed, flaws) || (this != SWARM && this != BACKUP)) {
            return usual;
        }
        if (usual == SWARM && this == SWARM && seed % 64 == 0) {
            return QUEUE;
        }
        boolean isBusy = usual == LEADER || (usual == SWARM && seed % 8 != 1) || needsTransactions(flaws);
        return isBusy ? TRANSACTIONS : usual;
    }

    /** Whether this seed's leader bucket has {@code crossSlot}. */
    public boolean crossesSlots(long seed, WorldSettings.Flaws flaws) {
        // This factor picks a fifth of the seeds evenly, but none that is kept for a bug in other buckets.
        boolean isPicked = Integer.toUnsignedLong((int) seed * 0xB5CBD1FB) < (1L << Integer.SIZE) / 5;
        boolean hasOwnBuckets = this == COUNTS || this == CLEARS || usualOf(seed, flaws) == CACHE;
        return this == TRANSACTIONS
                || needsTransactions(flaws)
                || (flaws.area() == WorldSettings.Area.RENEWALS && seed % 2 == 0)
                || (isPicked && flaws.equals(WorldSettings.Flaws.NONE) && !hasOwnBuckets);
    }

    private boolean needsTransactions(WorldSettings.Flaws flaws) {
        return flaws.area() == WorldSettings.Area.TRANSACTIONS
                || flaws.area() == WorldSettings.Area.LISTINGS
                || flaws.area() == WorldSettings.Area.COPIES
                || (flaws.area() == WorldSettings.Area.DATABASES && this != CACHE);
    }

    /** Whether this seed has a sharded Redis bucket: its leader bucket, or else one of its caches. */
    public boolean hasDatabases(long seed, WorldSettings.Flaws flaws) {
        boolean isPicked = flaws.equals(WorldSettings.Flaws.NONE) && (seed % 5 == 2 || seed % 5 == 4);
        return flaws.area() == WorldSettings.Area.DATABASES
                || flaws.area() == WorldSettings.Area.LISTINGS
                || (isPicked && (this == CACHE || ofSeed(seed, flaws) == TRANSACTIONS));
    }

    private Scenario usualOf(long seed, WorldSettings.Flaws flaws) {
        if (this == BACKUP) {
            return List.of(RING, LEADER, REPAIR, SWARM, RING, LEADER, RING, QUEUE)
                    .get(Math.floorMod(seed, 8));
        }
        boolean hasNoBug = flaws.equals(WorldSettings.Flaws.NONE);
        if (this == SWARM && hasNoBug && seed % 8 == 5) {
            return seed % 16 == 5 ? SCAN : DISCARD;
        }
        if (this == SWARM && hasNoBug && seed % 8 == 3) {
            return LEADER;
        }
        if (this == SWARM && hasNoBug && seed % 32 == 15) {
            return CACHE;
        }
        if (this == SWARM && hasNoBug && seed % 32 == 31) {
            return CONNECTIONS;
        }
        if (this == SWARM && hasNoBug && seed % 64 == 32) {
            return QUEUE;
        }
        return this == SWARM && seed % 4 == 2 ? REPAIR : this;
    }

    /**
     * Whether this seed takes backups. In the swarm every seventh does, unless it has a planted bug or control loops.
     */
    public boolean takesBackups(long seed, WorldSettings.Flaws flaws) {
        return this == BACKUP
                || (this == CLEARS && seed % 2 == 0)
                || (this == TRANSACTIONS && flaws.equals(WorldSettings.Flaws.NONE) && seed % 7 == 6)
                || (this == SWARM && flaws.equals(WorldSettings.Flaws.NONE) && seed % 7 == 6 && seed % 8 != 5);
    }

    /** Whether clients of this seed read large replies of writes slowly. A crash would excuse their loss. */
    public boolean hasSlowReaders(long seed, WorldSettings.Flaws flaws) {
        return (this == MOVES || this == SCALE)
                && (flaws.equals(WorldSettings.Flaws.NONE)
                        ? seed % 4 == 2
                        : flaws.area() == WorldSettings.Area.LEADER && seed % 4 != 1);
    }

    /** Whether this seed begins with an {@link Outage}. The authority and quorums need three replicas to spare one. */
    public boolean hasOutage(long seed, WorldSettings world) {
        return (this == RING || this == SCALE)
                && seed % 4 == 1
                && world.factor() >= 3
                && world.flaws().area() != WorldSettings.Area.BUSY;
    }

    /** The name of the scenario on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
