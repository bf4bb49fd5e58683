package dev.kvorum.operator.reconcile;

/** A pass failed. The Java Operator SDK repeats it. */
public final class PassFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    PassFailedException(String message) {
        super(message);
    }
}
