package dev.kvorum.core.step;

import java.util.function.Consumer;

/**
 * A protocol as a state machine, without a thread, clock, socket, disk or randomness of its own. Everything that it
 * learns arrives through {@link #step}, and everything that it wants done leaves as an effect.
 *
 * @param <I> the sealed inputs of this machine
 * @param <E> the sealed effects of this machine
 */
public interface Machine<I, E> {

    /**
     * Handles one input, and emits what the shell (the server or the simulator) must do, in order. Never blocks, and
     * never throws for anything that input from outside can cause; an {@link InvariantViolation} is a bug in the
     * machine.
     *
     * @param nowMs the shell's monotonic clock, in milliseconds; never smaller than in the step before
     * @param input what happened
     * @param out receives the effects in the order in which they must be carried out
     */
    void step(long nowMs, I input, Consumer<? super E> out);
}
