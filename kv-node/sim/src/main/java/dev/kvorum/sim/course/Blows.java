package dev.kvorum.sim.course;

import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Schedule;
import dev.kvorum.sim.engine.Victim;

/**
 * Injects the faults that all kinds of simulation share: killed or paused processes, power failures and slow disks.
 * After a random time it restarts or resumes the process, or makes the disk fast again.
 */
public final class Blows {

    private final Schedule schedule;
    private final Dice dice;
    private boolean over;

    public Blows(Schedule schedule, Dice dice) {
        this.schedule = schedule;
        this.dice = dice;
    }

    /**
     * Runs the action again and again, until {@link #end}. Before each run there is a random delay of up to {@code
     * mostMs}.
     */
    public void repeat(int mostMs, Action strike) {
        if (over) {
            return;
        }
        schedule.after(dice.between(1L, mostMs * 1_000L), () -> {
            if (!over) {
                strike.run();
                repeat(mostMs, strike);
            }
        });
    }

    /**
     * Schedules a fault, or the repair of one, to run after the delay. It is dropped if fault injection has ended by
     * then.
     */
    public void after(long delayMs, Action action) {
        schedule.after(delayMs * 1_000, () -> {
            if (!over) {
                action.run();
            }
        });
    }

    public boolean areOver() {
        return over;
    }

    /**
     * Ends fault injection. Actions that are still due are dropped, also those that would restart or resume a process.
     * So the caller has to undo the faults that are still in effect.
     */
    public void end() {
        over = true;
    }

    public void kill(Victim victim) {
        victim.kill();
        startLater(victim);
    }

    public void losePower(Victim victim) {
        victim.losePower();
        startLater(victim);
    }

    public void startLater(Victim victim) {
        after(dice.chance(300) ? dice.between(0, 10_000) : dice.between(0, 500), victim::start);
    }

    public void pause(Victim victim) {
        victim.pause();
        after(dice.between(50, dice.of(300, 2_000, 10_000)), victim::resume);
    }

    public void slowDown(Victim victim) {
        victim.slowDisk(dice.of(10, 100));
        after(dice.between(100, 5_000), () -> victim.slowDisk(1));
    }
}
