package dev.kvorum.sim.engine;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Thrown when an invariant does not hold. If the invariant has a number in the docs, the message begins with it. */
public final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public Violation(String message) {
        super(message);
    }

    public static void unless(boolean holds, String message, @Nullable Object... arguments) {
        if (!holds) {
            throw new Violation(String.format(Locale.ROOT, message, arguments));
        }
    }
}
