package dev.kvorum.keys;

/** Keys, certificates or a policy cannot be used. The message names the cause, and never quotes a key. */
public final class InvalidKeys extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InvalidKeys(String message) {
        super(message);
    }
}
