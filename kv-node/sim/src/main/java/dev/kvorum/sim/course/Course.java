package dev.kvorum.sim.course;

import dev.kvorum.core.step.InvariantViolation;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Violation;
import org.jspecify.annotations.Nullable;

/** One simulated run of one seed. It simulates a cluster with client data, a bare Raft group, or the authority. */
public interface Course {

    SimulatedWorld world();

    /** Injects faults, and then checks the recovery. Throws at the first violation. */
    void simulate();

    /**
     * Runs until the end or the first violation. Returns a description of the violation, or null if there was none. The
     * final virtual time and the number of events are added to the hash by which runs are compared.
     */
    default @Nullable String run() {
        String failure = failureOf(this::simulate);
        world().trail().mix(world().schedule().nowUs());
        world().trail().mix(world().schedule().steps());
        return failure;
    }

    /** How many requests of clients were answered. */
    int answered();

    /** How many backups were completed. */
    default int backups() {
        return 0;
    }

    default PointTally points() {
        return PointTally.NONE;
    }

    /** How many two-phase commits were decided. */
    default int commits() {
        return 0;
    }

    private static @Nullable String failureOf(Action whole) {
        try {
            whole.run();
            return null;
        } catch (Violation violation) {
            return violation.getMessage();
        } catch (InvariantViolation stopped) {
            return "a machine stopped: " + stopped.getMessage();
        } catch (RuntimeException broken) {
            return "broken: " + broken + " at " + broken.getStackTrace()[0];
        }
    }
}
