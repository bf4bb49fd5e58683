package dev.kvorum.sim.world;

import dev.kvorum.core.lane.ReplicationFlaw;
import dev.kvorum.core.membership.MembershipFlaw;
import dev.kvorum.core.node.LoopFlaw;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a run simulates, drawn from the seed.
 *
 * @param factor number of replicas of each shard (N)
 * @param read number of replicas that a read waits for (R)
 * @param write number of replicas that a write waits for (W)
 * @param lanes groups of shards; every node runs one replication state machine for each
 * @param mostLoops each node has between one and this many event loops
 * @param settledKeys for how many keys a node remembers that it need not read them again before it overwrites them;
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
        int settledKeys,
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

    /** The bug that is planted into a run, if any. All fields are null in a normal run. */
    public record Flaws(
            @Nullable ReplicationFlaw replication,
            @Nullable MembershipFlaw membership,
            @Nullable LoopFlaw loop,
            @Nullable ShellFlaw shell) {

        public static final Flaws NONE = new Flaws(null, null, null, null);

        EnumSet<ReplicationFlaw> replicationFlaws() {
            return replication == null ? EnumSet.noneOf(ReplicationFlaw.class) : EnumSet.of(replication);
        }

        EnumSet<MembershipFlaw> membershipFlaws() {
            return membership == null ? EnumSet.noneOf(MembershipFlaw.class) : EnumSet.of(membership);
        }

        EnumSet<LoopFlaw> loopFlaws() {
            return loop == null ? EnumSet.noneOf(LoopFlaw.class) : EnumSet.of(loop);
        }

        @Override
        public String toString() {
            if (loop != null) {
                return "loop." + loop;
            }
            if (replication != null) {
                return "replication." + replication;
            }
            return membership != null ? "membership." + membership : "shell." + shell;
        }
    }
}
