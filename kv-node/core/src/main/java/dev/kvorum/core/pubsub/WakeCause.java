package dev.kvorum.core.pubsub;

/** Why a blocked client is woken. */
public enum WakeCause {
    /** The key has just had an element, so it is popped at once. */
    ELEMENT,
    /** A wake-up may have been lost, so the key is probed. */
    RECHECK
}
