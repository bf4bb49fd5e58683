/**
 * Checks the histories of simulated runs. The checkers are told what clients asked and saw and what nodes stored, and
 * know nothing else of the simulation. Their own tests give them correct histories and ones with a mistake. A checker
 * that finds a mistake throws a {@link dev.kvorum.sim.engine.Violation}, which names the broken invariant of {@code
 * docs/internals/replication.md} or {@code docs/internals/consensus.md}.
 *
 * <p>Imports the value types of {@code core}, and {@code sim.world}'s wall clock.
 */
@NullMarked
package dev.kvorum.sim.check;

import org.jspecify.annotations.NullMarked;
