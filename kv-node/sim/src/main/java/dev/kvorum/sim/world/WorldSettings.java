package dev.kvorum.sim.world;

import org.jspecify.annotations.Nullable;

/**
 * The cluster that a run simulates, drawn from the seed.
 *
 * @param factor number of replicas of each shard (N)
 * @param read number of replicas that a read waits for (R)
 * @param write number of replicas that a write waits for (W)
 * @param lanes groups of shards; every node runs one replication state machine for each
 * @param mostLoops each node has between one and this many event loops
 * @param rememberedKeys for how many keys a node remembers that it need not read them again before it overwrites them;
 *     few, so that it forgets some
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

    /**
     * How wrong the clocks of nodes are.
     *
     * @param mostOffsetMs largest difference to the true time, in either direction
     * @param mostDriftPerMillion by how much clocks run too fast or too slow at most
     */
    public record Clocks(long mostOffsetMs, int mostDriftPerMillion) {}

    /** The part of a node that has a planted bug. A run exercises that part, and leaves out others that hide it. */
    public enum Area {
        NONE,
        GATE,
        TREES,
        REMOVAL,
        HINTS,
        OTHER
    }

    /**
     * What a run knows of the bug that is planted into it.
     *
     * @param shell null unless the bug is in the simulator's own code around the core
     */
    public record Flaws(Area area, @Nullable ShellFlaw shell) {

        public static final Flaws NONE = new Flaws(Area.NONE, null);
    }
}
