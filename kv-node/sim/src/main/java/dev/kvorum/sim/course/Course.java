package dev.kvorum.sim.course;

import dev.kvorum.core.step.InvariantViolation;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Schedule;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.engine.Violation;
import org.jspecify.annotations.Nullable;

/** One simulated run of one seed. It simulates a cluster with client data, a bare Raft group, or the authority. */
public interface Course {

    /** Runs until the end or the first violation. Returns a description of the violation, or null if there was none. */
    @Nullable
    String run();

    /** The virtual time that has passed in the run, in milliseconds. */
    long virtualMs();

    /** How many requests of clients were answered. */
    int answered();

    /** How many backups were completed. */
    default int backups() {
        return 0;
    }

    /**
     * Runs a whole simulation. Returns a description of its failure if it throws, or else null. The final virtual time
     * and the number of events are added to the hash by which runs are compared.
     */
    static @Nullable String failureOf(Action whole, Schedule schedule, Trail trail) {
        String failure = failureOf(whole);
        trail.mix(schedule.nowUs());
        trail.mix(schedule.steps());
        return failure;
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
