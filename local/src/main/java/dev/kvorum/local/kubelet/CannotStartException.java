package dev.kvorum.local.kubelet;

/**
 * A container cannot be started: its manifest asks for something that the stand-in (our local replacement for
 * Kubernetes) does not support, or for an object that does not exist yet. The message says what.
 */
final class CannotStartException extends Exception {

    private static final long serialVersionUID = 1;

    CannotStartException(String message) {
        super(message);
    }
}
