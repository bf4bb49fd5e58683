package dev.kvorum.core.consensus.log;

import org.jspecify.annotations.Nullable;

/**
 * One change of the replicas in a Raft group (Raft dissertation 4.1). It moves at most one voter, so each majority
 * before the change shares a replica with each majority after it. Otherwise the old and the new configuration could
 * elect two leaders in one term.
 */
public sealed interface ConfigurationChange {

    /** The replica that is added, promoted or removed. */
    ReplicaId id();

    /** Adds a replica that receives the log but does not vote. */
    record AddLearner(ReplicaId id) implements ConfigurationChange {}

    /** Turns a learner that has caught up with the log into a voter. */
    record Promote(ReplicaId id) implements ConfigurationChange {}

    /**
     * Removes a voter or a learner. A leader can be removed, too: it steps down once the change is committed (Raft
     * dissertation 4.2.2).
     */
    record Remove(ReplicaId id) implements ConfigurationChange {}

    /** Why this change cannot be made to the configuration {@code now}; null when it can. */
    default @Nullable String objection(Configuration now) {
        return switch (this) {
            case AddLearner(ReplicaId id) ->
                now.contains(id)
                        ? id + " belongs to the group already"
                        : now.learners().size() == Configuration.MAX_LEARNERS ? "there is no room for a learner" : null;
            case Promote(ReplicaId id) ->
                !now.learners().contains(id)
                        ? id + " is no learner"
                        : now.voters().size() == Configuration.MAX_VOTERS ? "there is no room for a voter" : null;
            case Remove(ReplicaId id) ->
                !now.contains(id)
                        ? id + " does not belong to the group"
                        : now.isVoter(id) && now.voters().size() == 1 ? id + " is the last voter" : null;
        };
    }
}
