package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Pause;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;

/** Holds the ground that all tests of a run share. It starts on first use and stops when the JVM ends. */
public final class Grounds {

    /** The JUnit order of the classes that call {@link #empty}, so that {@code demo} is created only once. */
    public static final int AFTER_DEMO = Order.DEFAULT + 1;

    /** The JUnit order of the class that needs the cluster of {@code ./kvorum up}, which all others replace. */
    public static final int FIRST = 0;

    /** Whether tests run all their scenes, with their full load. */
    public static final boolean IS_FULL_RUN = "all".equals(System.getenv("GROUNDS"));

    private static Demo demo = Demo.NONE;
    private static @Nullable Ground shared;
    private static String failure = "";

    private enum Demo {
        NONE,
        OF_LAUNCHER,
        WITH_QUORUMS
    }

    private Grounds() {}

    /** Returns the ground with the open three-node KVCluster {@code demo}, whose bucket has quorums. */
    public static synchronized Ground shared() {
        Ground ground = started();
        if (demo != Demo.WITH_QUORUMS) {
            empty().run("delete", "pvc", "-l", "kvorum.dev/cluster=demo");
            ground.apply(ground.example("demo", 3));
            ground.run("wait", "--for=condition=Available", "kvc/demo", "--timeout=3m");
            ground.awaitReady("demo", Duration.ofMinutes(3));
            demo = Demo.WITH_QUORUMS;
        }
        return ground;
    }

    /** Returns the ground without {@code demo}, which would only take CPU time from a test's own cluster. */
    public static synchronized Ground empty() {
        Ground ground = started();
        if (demo != Demo.NONE) {
            ground.run("delete", "kvc/demo");
            ground.run("delete", "pvc,secret", "-l", "kvorum.dev/cluster=demo", "--wait=false");
            demo = Demo.NONE;
            if (ground instanceof StandInGround standIn) {
                // The next cluster gets the same addresses, and its nodes would exit while the ports are taken.
                Pause.until(
                        "the nodes of demo have stopped",
                        Duration.ofMinutes(1),
                        Duration.ofMillis(200),
                        () -> standIn.running("demo-").isEmpty());
            }
        }
        return ground;
    }

    /**
     * Starts the ground on the first call. A failed start is not repeated.
     *
     * @throws IllegalStateException with the reason if it cannot be started
     */
    private static Ground started() {
        if (shared == null && failure.isEmpty()) {
            try {
                shared = start();
                demo = shared instanceof StandInGround ? Demo.OF_LAUNCHER : Demo.NONE;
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
     * The stand-in as {@code ./kvorum up} has left it, for the class with the order {@link #FIRST}. That must declare
     * {@link Ability#LAUNCHER}; on other grounds the cast fails.
     */
    public static synchronized StandInGround standIn() {
        return (StandInGround) started();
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
