package dev.kvorum.core.node.connection;

/** How the requests have ended that were in flight when their connection was closed. */
public enum Settled {
    /** Each has taken effect by now, or never will. */
    KNOWN,
    /** The outcome of a write is unknown. */
    IN_DOUBT
}
