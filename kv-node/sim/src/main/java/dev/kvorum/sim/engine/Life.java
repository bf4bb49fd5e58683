package dev.kvorum.sim.engine;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * The life cycle of a simulated node's process, which is started, paused, killed and started again. Actions that an
 * ended process had scheduled never run. Inputs for a paused process wait until it resumes.
 *
 * @param <I> the inputs of the process
 */
public final class Life<I> {

    private final Schedule schedule;
    private final Consumer<? super I> step;
    private final ArrayDeque<I> late = new ArrayDeque<>();
    private int number;
    private boolean running;
    private boolean paused;

    /**
     * Creates the life cycle of a simulated node's process, which is not started yet.
     *
     * @param step the node's handler for events such as arriving messages; called only while the process runs and is
     *     not paused
     */
    public Life(Schedule schedule, Consumer<? super I> step) {
        this.schedule = schedule;
        this.step = step;
    }

    public void begin() {
        number++;
        running = true;
    }

    public void end() {
        running = false;
        paused = false;
        late.clear();
    }

    public boolean isRunning() {
        return running;
    }

    /** The number of the running process, or of the last one if none runs. Each new process gets a higher number. */
    public int number() {
        return number;
    }

    /** Whether the process with this number has not ended yet. It may be paused. */
    public boolean is(int process) {
        return running && number == process;
    }

    public void pause() {
        paused = running;
    }

    public boolean isPaused() {
        return paused;
    }

    public void resume() {
        paused = false;
        while (!paused && !late.isEmpty()) {
            step.accept(late.removeFirst());
        }
    }

    /** Handles an input at once or, if the process is paused, when it resumes. Drops the input if no process runs. */
    public void take(I input) {
        if (paused) {
            late.add(input);
        } else if (running) {
            step.accept(input);
        }
    }

    /** Takes the input after this delay, unless the present process has ended by then. */
    public void takeAfter(long delayUs, I input) {
        int process = number;
        schedule.after(delayUs, () -> {
            if (is(process)) {
                take(input);
            }
        });
    }

    /** Runs the action after this delay, unless the present process has ended by then. */
    public void after(long delayUs, Action action) {
        int process = number;
        schedule.after(delayUs, () -> {
            if (is(process)) {
                action.run();
            }
        });
    }
}
