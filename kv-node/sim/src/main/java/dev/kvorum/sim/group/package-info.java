/**
 * Simulates one Raft group on virtual time: nodes with their logs and states, a few clients, an administrator who keeps
 * changing the members, and faults of every kind.
 *
 * <p>{@link dev.kvorum.sim.group.GroupRun} runs one seed; {@link dev.kvorum.sim.group.GroupChecker} checks Raft's
 * safety properties at every action of a node. The page {@code docs/internals/consensus.md} explains the design.
 * Imports {@code core.consensus}, {@code core.ring}'s node id, {@code core.wire}, {@code sim.engine}, {@code sim.check}
 * and {@code sim.course}.
 */
@NullMarked
package dev.kvorum.sim.group;

import org.jspecify.annotations.NullMarked;
