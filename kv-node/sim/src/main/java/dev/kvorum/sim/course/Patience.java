package dev.kvorum.sim.course;

import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Schedule;
import dev.kvorum.sim.engine.Violation;
import java.util.function.BooleanSupplier;

/**
 * Waits in virtual time for a simulated cluster to recover after fault injection has ended. Fails the run if an awaited
 * condition does not hold within the time limit.
 */
public final class Patience {

    private final Schedule schedule;
    private final long limitUs;
    private final long sinceUs;
    private final Action atTheEnd;

    /**
     * Starts the time limit.
     *
     * @param atTheEnd runs before a time-out is reported, to log what is stuck
     */
    public Patience(Schedule schedule, long limitUs, Action atTheEnd) {
        this(schedule, limitUs, schedule.nowUs(), atTheEnd);
    }

    private Patience(Schedule schedule, long limitUs, long sinceUs, Action atTheEnd) {
        this.schedule = schedule;
        this.limitUs = limitUs;
        this.sinceUs = sinceUs;
        this.atTheEnd = atTheEnd;
    }

    public Patience plus(long moreUs) {
        return new Patience(schedule, limitUs + moreUs, sinceUs, atTheEnd);
    }

    /**
     * Lets virtual time pass in steps, and checks the condition after each of them.
     *
     * @param what the condition in words, for the message of a failure
     * @throws Violation if the time limit is over first
     */
    public void until(String what, long stepUs, BooleanSupplier holds) {
        while (!holds.getAsBoolean()) {
            if (schedule.nowUs() - sinceUs >= limitUs) {
                atTheEnd.run();
                throw new Violation("liveness: not within " + limitUs / 1_000_000 + " s of healing: " + what);
            }
            schedule.runUntil(schedule.nowUs() + stepUs);
        }
    }
}
