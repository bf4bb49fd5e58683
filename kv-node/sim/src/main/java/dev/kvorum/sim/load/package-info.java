/**
 * Simulated clients. They send requests with the versions that they got in earlier answers, give up after a time-out,
 * retry once, and report everything to the checkers.
 *
 * <p>Imports {@code sim.world}, {@code sim.check} and the value types of {@code core}.
 */
@NullMarked
package dev.kvorum.sim.load;

import org.jspecify.annotations.NullMarked;
