/**
 * Quorum replication of single keys: which node coordinates a request, how many replicas must answer it, and what the
 * client is told when they do not.
 *
 * <p>Requests for a leader bucket enter here too, but only to be routed. At the shard's home, a {@code LedOperation}
 * goes through {@code Leading} to {@code Leaders} and the shard's {@code Leader} in {@code core.leader}. That runs it
 * with {@code Programs} on a {@code Draft} in {@code core.command}. A Redis command such as {@code HSET} goes on
 * through {@code DraftKeyspace} to {@code core.redis}. See {@code docs/internals/leader.md}.
 *
 * <p>Sources: Dynamo (DeCandia et al. 2007, §4) for quorums and read repair; dotted version vectors (Preguiça et al.
 * 2010) to tell newer values from concurrent ones; per-shard epochs, as in Scylla's tablets, to reject messages from
 * nodes with an outdated ring.
 *
 * <p>Invariants, explained in {@code docs/internals/replication.md}: a replica acknowledges a write only after its
 * store has reported it durable ({@code Stored}). Only complete replicas coordinate requests and vote. A failed local
 * read is never reported as an absent key. Once a write has been sent or handed to the store, a failure is reported as
 * {@code unknown}, not as {@code not_applied}.
 *
 * <p>Other packages see only {@link dev.kvorum.core.replication.Coordinator}. Imports {@code core.lane.state}, {@code
 * core.lane} and the value types that those use.
 */
@NullMarked
package dev.kvorum.core.replication;

import org.jspecify.annotations.NullMarked;
