package dev.kvorum.core.step;

/**
 * Thrown when a protocol machine finds a state that its protocol rules out, which means a bug. The shell (the server or
 * the simulator) stops the machine and keeps the evidence.
 */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
