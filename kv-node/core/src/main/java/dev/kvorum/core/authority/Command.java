package dev.kvorum.core.authority;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingTarget;
import java.util.List;

/**
 * A command to the authority (the cluster's Raft group). {@link Rules} says what each one does.
 *
 * <p>A sender that gets no answer tries again, so a command can be in the log twice. If it would do harm to carry it
 * out twice, the answer to the first copy is remembered by the command's id ({@link #isRemembered()}). The other
 * commands name the state that they expect, such as an epoch or the former voters, so the second copy changes nothing.
 */
public sealed interface Command {

    /** Whether the answer is remembered, so that a retry of the command gets the same answer and changes nothing. */
    default boolean isRemembered() {
        return switch (this) {
            case Found ignored -> false;
            case Register ignored -> false;
            case NewVolume ignored -> false;
            case BarrierPassed ignored -> false;
            case Rebuilt ignored -> false;
            case ChooseVoters ignored -> false;
            case Recover ignored -> false;
            case DeclareLost ignored -> true;
            case AcceptLoss ignored -> true;
            case Retire ignored -> true;
            case OpenSession ignored -> true;
            case DeclareBucket ignored -> true;
            case AlterBucket ignored -> true;
            case SetSetting ignored -> true;
            case RaiseFeatureLevel ignored -> true;
            case ChangeRing ignored -> true;
            case SplitShards ignored -> true;
        };
    }

    /** Founds the cluster. If the same document was applied before, nothing changes. */
    record Found(Bootstrap document) implements Command {}

    /** Registers a node that has started for the first time, or on a volume that still has its content. */
    record Register(Start start) implements Command {}

    /**
     * Registers a node that has started on a new volume, without the content it had. The node is recognised by its id,
     * or else by its name.
     *
     * @param proof why no process can use the former volume any more
     */
    record NewVolume(Start start, Proof proof) implements Command {}

    /**
     * A replica reports that it has durably adopted these shard entries, and has finished what it had begun before
     * them.
     */
    record BarrierPassed(NodeId node, VolumeId volume, List<ShardEpoch> shards) implements Command {
        public BarrierPassed {
            shards = List.copyOf(shards);
        }
    }

    /**
     * A node reports that its data of these shards match their entries. As an incomplete replica it has copied all of
     * them; after leaving a replica set it has deleted them. Nodes below feature level 2 do not know this command.
     */
    record Rebuilt(NodeId node, VolumeId volume, List<ShardEpoch> shards) implements Command {
        public Rebuilt {
            shards = List.copyOf(shards);
        }
    }

    /** Declares a volume gone for good: nothing from it counts any more. */
    record DeclareLost(NodeId node, VolumeId volume, Cause cause) implements Command {}

    /**
     * A person accepts that acknowledged writes of the shard may be gone.
     *
     * @param epoch of the shard's entry when the person saw the loss; a later loss must be accepted again
     */
    record AcceptLoss(int shard, long epoch) implements Command {}

    /**
     * Moves the shards to the replicas that the target names. Needs feature level 5.
     *
     * @param supersedes the id of the running change that this one replaces; empty if none is running
     * @param askedAtMs wall clock of the node that took the request
     */
    record ChangeRing(String id, String supersedes, long askedAtMs, RingTarget target) implements Command {}

    /** Doubles the number of shards to the given one. Needs feature level 5. */
    record SplitShards(int shards) implements Command {}

    /** Takes a node that holds no shards out of the cluster for good. */
    record Retire(NodeId node, VolumeId volume) implements Command {}

    /** An operator takes over. Commands with an earlier session number are refused from now on. */
    record OpenSession(String operator) implements Command {}

    /** Adds a bucket. If it exists with the same settings, nothing changes. */
    record DeclareBucket(BucketSettings settings) implements Command {}

    /** Changes the read and write levels of a bucket. */
    record AlterBucket(BucketSettings settings) implements Command {}

    /** Sets a number that applies to the whole cluster. */
    record SetSetting(ClusterSetting setting, long value) implements Command {}

    /**
     * Lets all nodes use the features of this level, which every node's build must know. The level never falls again.
     */
    record RaiseFeatureLevel(int level) implements Command {}

    /**
     * Changes which nodes should vote in the authority's log.
     *
     * @param from the present voters; the command is refused when they have changed meanwhile
     */
    record ChooseVoters(List<NodeId> from, List<NodeId> voters) implements Command {
        public ChooseVoters {
            from = from.stream().sorted().toList();
            voters = voters.stream().sorted().toList();
        }
    }

    /**
     * The first command after a recovery by force, when the majority of the voters is gone for good and a new group was
     * made from one node's state.
     *
     * @param generation the present generation of the cluster plus one
     */
    record Recover(long generation, List<NodeId> voters) implements Command {
        public Recover {
            voters = voters.stream().sorted().toList();
        }
    }
}
