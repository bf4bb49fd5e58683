/**
 * Raft: a few nodes agree on one log of entries, in spite of crashes, pauses and partitions.
 *
 * <p>Sources: Ongaro, Ousterhout, "In Search of an Understandable Consensus Algorithm" (USENIX ATC 2014); Ongaro,
 * "Consensus: Bridging Theory and Practice" (dissertation, 2014), whose section numbers the comments cite; the
 * correction of single-server changes that Ongaro posted to raft-dev in July 2015.
 *
 * <p>Two things differ from these sources. A replica is identified by its node <em>and</em> its volume: a node that
 * lost its data no longer knows how it voted, so it comes back as a new replica. And no snapshot files are written: a
 * replica that is far behind gets the applied state itself.
 *
 * <p>Invariants, which {@code docs/internals/consensus.md} explains:
 *
 * <ul>
 *   <li>There is at most one leader per term.
 *   <li>Two logs that have an entry with the same index and term are equal up to that entry.
 *   <li>A committed entry is in the log of every later leader.
 *   <li>All replicas apply the same entries in the same order.
 *   <li>A vote is durable before it is sent, and an entry before it is acknowledged.
 * </ul>
 *
 * <p>{@link dev.kvorum.core.consensus.Consensus} implements one replica of one group. Every packet carries the group's
 * number, so several groups can share disks and connections. Entries are opaque bytes. Imports its own packages,
 * {@code core.step} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.consensus;

import org.jspecify.annotations.NullMarked;
