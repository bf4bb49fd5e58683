package dev.kvorum.local.store;

/**
 * A client asks for the changes after an old revision, and some of them are no longer kept. The client has to list the
 * objects again.
 */
public final class ExpiredException extends Exception {

    private static final long serialVersionUID = 1;

    ExpiredException(long asked, long oldest) {
        super("too old resource version: " + asked + " (" + oldest + ")");
    }
}
