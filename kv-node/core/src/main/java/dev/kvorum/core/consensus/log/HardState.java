package dev.kvorum.core.consensus.log;

import org.jspecify.annotations.Nullable;

/**
 * The term and the vote of a replica (Raft dissertation 3.3, 3.8). They must survive a crash: a replica that forgot its
 * vote could vote twice in one term, and two leaders could win it.
 *
 * @param term the highest term that the replica has seen
 * @param vote the candidate for whom the replica voted in that term; null for nobody
 */
public record HardState(long term, @Nullable ReplicaId vote) {

    /** The term and vote with which a new replica begins. */
    public static final HardState NEW = new HardState(0, null);
}
