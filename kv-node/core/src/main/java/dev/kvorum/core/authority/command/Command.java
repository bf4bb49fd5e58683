package dev.kvorum.core.authority.command;

import dev.kvorum.core.access.User;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.change.RingTarget;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A request to change the authority's state. {@code Rules} says what each one does.
 *
 * <p>A sender that gets no answer tries again, so a command can be in the log twice. If it would do harm to carry it
 * out twice, the answer to the first copy is stored under the command's id ({@link #isRemembered()}). The other
 * commands name the state that they expect, such as a shard's epoch or the former voters, so the second copy changes
 * nothing.
 */
public sealed interface Command {

    /**
     * Whether the replicated state stores the answer to this command, so that a retry gets the same answer instead of
     * being carried out again.
     */
    default boolean isRemembered() {
        return switch (this) {
            case Found ignored -> false;
            case Register ignored -> false;
            case NewVolume ignored -> false;
            case Report ignored -> false;
            case Reports ignored -> false;
            case ChooseVoters ignored -> false;
            case NoteSilent ignored -> false;
            case Recover ignored -> false;
            case DeclareLost ignored -> true;
            case AcceptLoss ignored -> true;
            case Retire ignored -> true;
            case OpenSession ignored -> true;
            case DeclareBucket ignored -> true;
            case AlterBucket ignored -> true;
            case Configure ignored -> true;
            case DeleteBucket ignored -> true;
            case SetSetting ignored -> true;
            case RaiseFeatureLevel ignored -> true;
            case ChangeRing ignored -> true;
            case SplitShards ignored -> true;
            case MoveHome ignored -> true;
            case PutUser ignored -> true;
            case DeleteUser ignored -> true;
            case ChangeJobs(JobChange change) -> change instanceof JobChange.Ask;
            case ChangeTheLog ignored -> false;
        };
    }

    /** The feature that a build must know to read this command about a bucket, home or volume, or null. */
    default @Nullable Feature neededFeature() {
        if (this instanceof DeclareBucket(BucketSettings fresh)) {
            return fresh.neededFeature();
        }
        if (this instanceof AlterBucket(BucketSettings altered)) {
            return altered.neededFeature();
        }
        if (this instanceof Configure) {
            return Feature.STORED_CONFIG;
        }
        if (this instanceof DeleteBucket) {
            return Feature.BUCKET_DELETION;
        }
        if (this instanceof DeclareLost lost && lost.cause() == Cause.IF_SAFE) {
            return Feature.REDIS;
        }
        return this instanceof MoveHome ? Feature.LEADERS : null;
    }

    /** What a node tells the authority about its progress. It repeats a report until the state shows it. */
    sealed interface Report extends Command {
        NodeId node();
    }

    /** Several reports in one entry. One that would be refused alone is left out. Needs feature level 17. */
    record Reports(List<Report> reports) implements Command {
        public Reports {
            reports = List.copyOf(reports);
        }
    }

    /** Founds a cluster from its bootstrap document. If the same document was applied before, nothing changes. */
    record Found(Bootstrap document) implements Command {}

    /** Registers a node that has started for the first time, or has restarted with its data intact. */
    record Register(Start start) implements Command {}

    /**
     * Registers a node that has lost its data and restarted on a new volume. The node is recognised by its id or, if
     * that is lost too, by its name.
     *
     * @param proof evidence that no process still runs on the former volume
     */
    record NewVolume(Start start, Proof proof) implements Command {}

    /**
     * A replica reports that it has stored the new entries of these shards, and has settled. The next step of a shard's
     * move or rebuild waits for this report from its replicas.
     */
    record BarrierPassed(NodeId node, VolumeId volume, List<ShardEpoch> shards) implements Report {
        public BarrierPassed {
            shards = List.copyOf(shards);
        }
    }

    /**
     * A node reports that it has copied all data of shards that it lacked, or deleted the data of shards that have
     * moved away from it. Builds below feature level 2 do not know this command.
     */
    record Rebuilt(NodeId node, VolumeId volume, List<ShardEpoch> shards) implements Report {
        public Rebuilt {
            shards = List.copyOf(shards);
        }
    }

    /**
     * Declares a node's volume gone for good. The cluster stops waiting for the node, and never accepts that volume
     * again.
     */
    record DeclareLost(NodeId node, VolumeId volume, Cause cause) implements Command {}

    /**
     * A person accepts that acknowledged writes of the shard may be gone, because too many of its replicas have lost
     * their data. The shard refuses requests until then, and serves them again afterwards.
     *
     * @param epoch the shard's epoch that the person looked at, so that the command cannot cover a later data loss
     */
    record AcceptLoss(int shard, long epoch) implements Command {}

    /**
     * Starts a ring change, which moves each shard to the nodes that {@code target} lists for it. Needs feature level
     * 5.
     *
     * @param supersedes the id of the running ring change that this one replaces; empty if none is running
     * @param askedAtMs wall clock of the node that took the request
     */
    record ChangeRing(String id, String supersedes, long askedAtMs, RingTarget target) implements Command {}

    /** A node says how fast the ring change with this id may go beside its clients. Needs feature level 12. */
    record PaceMoves(String change, MovePace pace, NodeId node) implements Report {}

    /**
     * The leader names all nodes that it does not hear, so that their moves give way to others. A wrong or outdated
     * list only delays moves. Needs feature level 12.
     */
    record NoteSilent(List<NodeId> nodes) implements Command {
        public NoteSilent {
            nodes = nodes.stream().sorted().toList();
        }
    }

    /** Splits every shard in two; {@code shards} is the resulting number. Needs feature level 5. */
    record SplitShards(int shards) implements Command {}

    /**
     * Puts one of a shard's replicas first, so that it is preferred as the home. No data move. Needs feature level 9.
     *
     * @param epoch of the shard or the ring, as the sender saw it. Refused if the shard has changed since
     */
    record MoveHome(int shard, long epoch, NodeId home) implements Command {}

    /** Takes a node that holds no shards out of the cluster for good. */
    record Retire(NodeId node, VolumeId volume) implements Command {}

    /**
     * An operator takes control of the cluster and gets a new session number. Commands that carry an earlier number are
     * refused from now on.
     */
    record OpenSession(String operator) implements Command {}

    /** Adds a bucket. If it exists with the same settings, nothing changes. */
    record DeclareBucket(BucketSettings settings) implements Command {}

    /** Changes the settings of an existing bucket, such as its read and write quorums. */
    record AlterBucket(BucketSettings settings) implements Command {}

    /**
     * Stores what a client has chosen with {@code CONFIG SET} for the bucket of this number. Needs feature level 23.
     *
     * @param isFromMemory whether the client did so below that level. Then it replaces no stored value
     */
    record Configure(int bucket, SortedMap<RedisSetting, String> values, boolean isFromMemory) implements Command {
        public Configure {
            values = RedisConfig.checked(values);
        }
    }

    /** Deletes the bucket with this id, and all its keys, unless it is deleted already. Needs feature level 12. */
    record DeleteBucket(String id) implements Command {}

    /**
     * Adds or replaces a user. Needs feature level 8.
     *
     * @param askedAtMs the cluster's clock, as the wall clock of the node that took the request may be far off
     * @param overlapMs for how much longer former passwords count at most. If empty, a new password ends them at once,
     *     and the same password leaves them alone
     */
    record PutUser(User user, long askedAtMs, OptionalLong overlapMs) implements Command {

        /** Ten years. */
        public static final long MAX_OVERLAP_MS = 3_650 * 86_400_000L;

        public PutUser {
            Checks.requireRange("overlapMs", overlapMs.orElse(0), 0, MAX_OVERLAP_MS);
        }
    }

    /** Removes a user, if there is one of this name. Needs feature level 8. */
    record DeleteUser(String name) implements Command {}

    /** Changes the record of backups and other jobs. Needs feature level 11. */
    record ChangeJobs(JobChange change) implements Command {}

    /** Changes the state of the change log. Needs feature level 22. */
    record ChangeTheLog(LogChange change) implements Command {}

    /** Sets a number that applies to the whole cluster. */
    record SetSetting(ClusterSetting setting, long value) implements Command {}

    /**
     * Enables the protocol features of this level in the whole cluster. Refused unless every node's build supports
     * them. The level never falls again.
     */
    record RaiseFeatureLevel(int level) implements Command {}

    /**
     * Changes which nodes should be voters.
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
     * The first command after a recovery by force, in which a person rebuilds the authority from one node's state
     * because the majority of the voters is gone for good.
     *
     * @param generation must be one higher than the former one
     */
    record Recover(long generation, List<NodeId> voters) implements Command {
        public Recover {
            voters = voters.stream().sorted().toList();
        }
    }
}
