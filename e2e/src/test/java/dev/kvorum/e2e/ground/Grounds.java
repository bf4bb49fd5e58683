package dev.kvorum.e2e.ground;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Holds the ground that all tests of a run share. It starts on first use and stops when the JVM ends. */
public final class Grounds {

    private static @Nullable Ground shared;
    private static String failure = "";

    private Grounds() {}

    /**
     * Returns the ground that all tests share, and starts it on the first call. A failed start is not repeated.
     *
     * @throws IllegalStateException with the reason if it cannot be started
     */
    public static synchronized Ground shared() {
        if (shared == null && failure.isEmpty()) {
            try {
                shared = start();
            } catch (RuntimeException | AssertionError e) {
                e.printStackTrace();
                failure = e.toString();
            }
        }
        if (shared == null) {
            throw new IllegalStateException("the ground could not be started: " + failure);
        }
        return shared;
    }

    /**
     * The shared ground, cast to the stand-in. Only for tests that declare {@link Ability#LAUNCHER}; on other grounds
     * the cast fails.
     */
    public static StandInGround standIn() {
        return (StandInGround) shared();
    }

    /** Skips the running test if the ground lacks this ability. For dynamic tests, which cannot have {@link Needs}. */
    public static void assume(Ability ability) {
        GroundKind kind = GroundKind.chosen();
        Assumptions.assumeTrue(kind.abilities().contains(ability), kind.label() + ": " + ability.absence());
    }

    private static Ground start() {
        Path home = Path.of(System.getProperty("kvorum.home")).toAbsolutePath().normalize();
        Ground started = GroundKind.chosen().start(home);
        Runtime.getRuntime().addShutdownHook(new Thread(started::close, "ground-down"));
        return started;
    }
}
