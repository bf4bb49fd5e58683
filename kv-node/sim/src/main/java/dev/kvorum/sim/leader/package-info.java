/**
 * The leader bucket of a simulated cluster: its clients, faults that are aimed at moments of its protocol, and the
 * checkers of invariants L1 to L5 of {@code docs/internals/testing.md}. {@link dev.kvorum.sim.leader.LeaderRun} is the
 * entry. Imports {@code core}, and the simulator's {@code world}, {@code swarm}, {@code course} and {@code linear}.
 */
@NullMarked
package dev.kvorum.sim.leader;

import org.jspecify.annotations.NullMarked;
