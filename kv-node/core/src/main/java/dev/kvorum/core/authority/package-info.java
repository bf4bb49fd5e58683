/**
 * Decides which node holds which shard, and which process may act as which node. The authority is a replicated state
 * machine: each node applies the same log of commands and so gets the same state.
 *
 * <p>The packages {@code command} and {@code state} have the values, and {@code rules} what a command does.
 * {@link dev.kvorum.core.authority.Authority} runs on each node: it forwards commands to the Raft leader, applies the
 * committed ones, stores the resulting state, and then lets the lanes use it.
 *
 * <p>The Raft log is in {@code core.consensus}. Package {@code core.node} passes the proposals of this package to the
 * log, and the committed entries back.
 *
 * <p>Sources: Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach" (1990); Ongaro's
 * dissertation (2014), §6.3 for commands that take effect once; Kafka's KRaft for the registration of brokers.
 *
 * <p>Invariants, which {@code docs/internals/authority.md} explains:
 *
 * <ul>
 *   <li>Equal logs give equal states.
 *   <li>A command takes effect at most once.
 *   <li>A shard has only one replica set in each epoch.
 *   <li>A volume that was declared lost is never accepted again.
 *   <li>An operator changes nothing after another one has opened a session.
 *   <li>A node acts only on a state that is durable on its own disk.
 * </ul>
 *
 * <p>Imports its own packages, {@code core.step}, {@code core.wire}, {@code core.ring} and {@code core.request}.
 */
@NullMarked
package dev.kvorum.core.authority;

import org.jspecify.annotations.NullMarked;
