package dev.kvorum.sim.world;

import dev.kvorum.sim.engine.NetworkSettings;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a run simulates, drawn from the seed.
 *
 * @param factor number of replicas of each shard (N)
 * @param read number of replicas that a read waits for (R)
 * @param write number of replicas that a write waits for (W)
 * @param lanes number of lanes
 * @param mostLoops each node has between one and this many event loops
 * @param rememberedKeys size of a home's cache of keys that it may overwrite without first reading other replicas;
 *     small, so that keys are evicted
 */
public record WorldSettings(
        int nodes,
        int zones,
        int factor,
        int read,
        int write,
        int shards,
        int lanes,
        int mostLoops,
        int rememberedKeys,
        NetworkSettings network,
        DiskSettings disk,
        Clocks clocks,
        Flaws flaws) {

    public WorldSettings withShards(int count) {
        return new WorldSettings(
                nodes,
                zones,
                factor,
                read,
                write,
                count,
                lanes,
                mostLoops,
                rememberedKeys,
                network,
                disk,
                clocks,
                flaws);
    }

    /** Nodes have this many lanes, and up to as many event loops. */
    public WorldSettings withLoops(int most) {
        return new WorldSettings(
                nodes, zones, factor, read, write, shards, most, most, rememberedKeys, network, disk, clocks, flaws);
    }

    /**
     * How wrong the clocks of nodes are.
     *
     * @param mostOffsetMs largest difference to the true time, in either direction
     * @param mostDriftPerMillion by how much clocks run too fast or too slow at most
     */
    public record Clocks(long mostOffsetMs, int mostDriftPerMillion) {}

    /**
     * The part of a node into which a bug was planted to test the checkers. The run exercises that part, and switches
     * off repair mechanisms that would hide the bug.
     */
    public enum Area {
        NONE,
        GATE,
        TREES,
        RECEIPTS,
        REMOVAL,
        HINTS,
        CLOCK,
        AGREEMENT,
        LEADER,
        WATCH,
        TRACKING,
        EXPIRY,
        GROUPS,
        RENEWALS,
        MESSAGES,
        TRANSACTIONS,
        DATABASES,
        LISTINGS,
        COPIES,
        BUSY,
        POINTS,
        WHOLE,
        OTHER
    }

    /**
     * Describes the planted bug of a run that tests the checkers, so that the run can choose settings which expose it.
     *
     * @param shell the bug to switch on in the simulated disks and restarts; null if the bug is elsewhere
     */
    public record Flaws(Area area, @Nullable ShellFlaw shell) {

        public static final Flaws NONE = new Flaws(Area.NONE, null);
    }
}
