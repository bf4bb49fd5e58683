package dev.kvorum.core.step;

/**
 * Thrown when a protocol's state machine reaches a state that the protocol rules out, which means a bug. The server
 * then exits, because the state may be half updated; the simulator reports a failed run.
 */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
