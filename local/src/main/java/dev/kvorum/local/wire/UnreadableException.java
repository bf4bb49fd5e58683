package dev.kvorum.local.wire;

/**
 * A protobuf body has a kind or a field that the stand-in (our local replacement for Kubernetes) cannot read. The
 * message names it.
 */
public final class UnreadableException extends Exception {

    private static final long serialVersionUID = 1;

    UnreadableException(String message) {
        super(message);
    }
}
