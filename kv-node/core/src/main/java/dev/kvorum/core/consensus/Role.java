package dev.kvorum.core.consensus;

/**
 * The role of a replica in its Raft group (Raft dissertation 3.3; 9.6 for pre-candidates). Learners are followers that
 * never stand for election.
 */
public enum Role {
    FOLLOWER,
    /** The replica asks the voters whether it would win an election. Its term stays as it is. */
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER,
    /**
     * The replica's disk lost data, so it may have forgotten a vote or an acknowledged entry. It takes no part in the
     * group any more; the node rejoins under a new replica id.
     */
    LOST
}
