package dev.kvorum.local.wire;

/** The local API server cannot decode a protobuf request body: it is malformed, or has an unknown kind or field. */
public final class UnreadableException extends Exception {

    private static final long serialVersionUID = 1;

    UnreadableException(String message) {
        super(message);
    }
}
