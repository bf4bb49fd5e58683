package dev.kvorum.core.redis;

/** Ends a program that reached a key or page that is not in memory. It is discarded, and run again after the load. */
public final class NotLoaded extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public NotLoaded() {
        super(null, null, false, false);
    }
}
