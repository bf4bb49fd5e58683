/**
 * Simulates the authority of a cluster on virtual time: the Raft group that decides which nodes belong to the cluster
 * and which shards they hold. Each node runs the {@code AuthorityGroup} of {@code core.node}, as real nodes do. Disks
 * lose writes, are damaged, emptied and replaced by copies. Kubernetes operators and administrators send commands, and
 * processes that do not belong to the cluster try to join it.
 *
 * <p>{@link dev.kvorum.sim.authority.AuthorityRun} runs one seed. {@code StateLaws} and {@code VolumeLaws} check the
 * committed commands, {@code LogLaws} the log, {@code AuthorityChecker} what nodes and clients are told. The page
 * {@code docs/internals/authority.md} explains the design. Imports {@code core} and {@code sim.engine}, {@code
 * sim.check}, {@code sim.course}.
 */
@NullMarked
package dev.kvorum.sim.authority;

import org.jspecify.annotations.NullMarked;
