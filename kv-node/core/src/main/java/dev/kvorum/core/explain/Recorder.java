package dev.kvorum.core.explain;

import dev.kvorum.core.lane.Term;
import dev.kvorum.core.version.KvObject;

/** Is told what a lane does for one client request, so that it can be explained. */
public interface Recorder {

    /** The recorder of a request that wants no explanation. */
    Recorder NONE = new Recorder() {};

    /** The messages with this id, and their answers, are for the request. */
    default void follow(long id) {}

    /** Like {@link #follow}, for the writes of a read repair. */
    default void followRepair(long id) {}

    /** The request waits for this node's own copy of its key. */
    default void awaitOwn() {}

    default void onOwn(KvObject object) {}

    /** The request waits for this round of a leader, or for a confirmation of the term if the round is 0. */
    default void awaitMajority(Term led, long number) {}

    /** The request has waited so much longer for locks, which across slots includes the trips to get them. */
    default void onLockWait(long ms) {}

    /** The request has run on so many slots, in the last of these attempts, and in a convoy of this size. */
    default void onCrossed(int slots, int attempts, int convoy) {}

    /** The request waits to be routed anew, and no longer for any answer. */
    default void onHeld() {}
}
