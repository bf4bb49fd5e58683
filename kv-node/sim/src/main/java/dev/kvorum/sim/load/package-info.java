/**
 * Simulated clients. They send requests with the contexts that they got in earlier answers, give up after a time-out,
 * retry once, and report everything to the checkers.
 *
 * <p>Imports {@code sim.world}, {@code sim.check}, {@code sim.engine}, {@code core.overload} and the value types of
 * {@code core}.
 */
@NullMarked
package dev.kvorum.sim.load;

import org.jspecify.annotations.NullMarked;
