package dev.kvorum.core.step;

import java.util.function.Consumer;

/**
 * A protocol as a state machine, without a thread, clock, socket, disk or randomness of its own. All events arrive
 * through {@link #step}. The state machine performs no I/O itself: it emits effects, values such as "send this packet"
 * that the shell carries out.
 *
 * @param <I> the sealed type of the inputs
 * @param <E> the sealed type of the effects
 */
public interface Machine<I, E> {

    /**
     * Handles one input, and emits the effects that the caller must carry out, such as sends and disk writes. Never
     * blocks, and never throws because of input from outside; an {@link InvariantViolation} means a bug in the state
     * machine.
     *
     * @param nowMs the caller's monotonic clock, in milliseconds; never smaller than in the call before
     * @param input the event to handle
     * @param out receives the effects in the order in which they must be carried out
     */
    void step(long nowMs, I input, Consumer<? super E> out);
}
