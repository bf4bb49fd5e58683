package dev.kvorum.core.step;

import java.util.Locale;

/**
 * Assertions that are always on, also in production. A protocol in an impossible state must stop, because it could
 * otherwise give wrong answers.
 */
public final class Invariants {

    private Invariants() {}

    /**
     * Asserts a condition that only a bug in a protocol can make false.
     *
     * @throws InvariantViolation with the formatted message when the condition is false
     */
    public static void check(boolean holds, String message, Object... arguments) {
        if (!holds) {
            throw new InvariantViolation(String.format(Locale.ROOT, message, arguments));
        }
    }
}
