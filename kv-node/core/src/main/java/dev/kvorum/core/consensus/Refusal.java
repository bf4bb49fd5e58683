package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.ReplicaId;
import org.jspecify.annotations.Nullable;

/** Why a Raft replica refused a request. A refused request has no effect on the log. */
public sealed interface Refusal {

    /**
     * Only the leader serves requests, and this replica does not lead.
     *
     * @param leader the leader, as far as this replica knows; null when it knows of none
     */
    record NotLeader(@Nullable ReplicaId leader) implements Refusal {}

    /** The leader has too many entries or reads waiting, or is handing leadership over. Try again soon. */
    record Busy(String what) implements Refusal {}

    /** The proposed command is longer than {@code mostBytes}. */
    record TooLarge(int bytes, int mostBytes) implements Refusal {}

    /**
     * The change of configuration is not possible yet: another one is uncommitted, the leader has committed nothing in
     * its term, the learner has not caught up, or too few voters answer. Try again soon.
     */
    record ChangeNotYet(String why) implements Refusal {}

    /**
     * A change of membership or a handover of leadership does not fit the Raft group's present members. An example is
     * the removal of a replica that is not a member.
     */
    record Senseless(String why) implements Refusal {}

    /** This replica may have lost data and takes no part in its group any more, see {@link Role#LOST}. */
    record Lost() implements Refusal {}
}
