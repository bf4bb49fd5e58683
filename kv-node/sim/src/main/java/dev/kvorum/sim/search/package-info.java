/**
 * A small model checker. It explores every execution of a Raft group of three voters within limits: every order of
 * deliveries, timeouts, completed stores and crashes. States that were reached before are not explored again.
 *
 * <p>{@link dev.kvorum.sim.search.Search} explores; {@link dev.kvorum.sim.search.Bounds} sets the limits. The page
 * {@code docs/internals/consensus.md} says what is left out, and why that is enough. Imports {@code core.consensus},
 * {@code core.ring}'s node id, {@code core.step}, {@code core.wire}, {@code sim.engine} and {@code sim.course}.
 */
@NullMarked
package dev.kvorum.sim.search;

import org.jspecify.annotations.NullMarked;
