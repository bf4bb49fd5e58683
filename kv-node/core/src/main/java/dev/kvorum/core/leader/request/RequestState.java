package dev.kvorum.core.leader.request;

/**
 * What a request at the leader waits for. {@code docs/internals/leader.md} has a picture. When the term ends, the
 * requests are routed again in the order of their states, which puts those that have a result first.
 */
public enum RequestState {
    /** It has its reply, and waits for the round with what it has written or seen. */
    DECISION,
    /** It has written nothing, and waits until a majority has confirmed the term (rule 8). */
    CONFIRMATION,
    /** It holds locks, so its changes stay valid. They are offered to the journal until that accepts them. */
    OFFERING,
    /** It runs on a worker thread. */
    WORKER,
    /** It waits for a long program or a staged change in its slot, or to have that slot to itself. */
    SLOT_LOCK,
    /** It lists keys, and waits until the leader has caught up (rule 26). */
    CATCH_UP,
    /** It needs other slots, and is part of a convoy or waits for the next one. */
    CONVOY,
    /** It waits for a key that a transaction across slots has locked. */
    KEY_LOCK,
    /** It lists keys for a transaction across slots, and waits to lock and read them (rule T18). */
    RANGE_LOCK,
    /** It waits for the term's first round (rule 3). */
    ELECTION,
    /** It is a write that has not begun, and waits until a backup or an export has fixed its moment. */
    HELD,
    /** It will run again when the journal has room. */
    ROOM,
    /** It will run again when its completion record has room. It does not hold up other senders (rule 28). */
    RECORD_ROOM,
    /** It has its keys, and waits for time on the event loop. */
    TURN,
    /** It waits for keys from the disk or from the replicas (rule 7). */
    LOADING,
    /** It runs on the event loop, and has another state before the step ends. */
    RUNNING,
    /** It was answered, routed again or handed over, or another request has taken its place. */
    ENDED;

    /** Whether each tick resumes the leader, because the wait can end unannounced, as when another shard frees room. */
    boolean isPolled() {
        return this == ELECTION || this == HELD || this == ROOM || this == RANGE_LOCK;
    }

    boolean needsKeys() {
        return this != DECISION && this != CONFIRMATION && this != ENDED;
    }

    boolean hasQueue() {
        return this != RUNNING && this != ENDED;
    }
}
