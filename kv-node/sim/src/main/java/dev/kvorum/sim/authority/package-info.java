/**
 * Simulates the authority of a cluster on virtual time. Each node runs the {@code AuthorityGroup} of {@code core.node},
 * as real nodes do. Disks lose writes, and volumes are damaged, emptied and replaced by copies. Operators and
 * administrators send commands, and processes that do not belong to the cluster try to join it.
 *
 * <p>{@link dev.kvorum.sim.authority.AuthorityRun} runs one seed. {@code StateLaws} and {@code VolumeLaws} check the
 * committed commands, {@code LogLaws} the log, {@code AuthorityChecker} what nodes and clients are told. The page
 * {@code docs/internals/authority.md} explains the design. Imports {@code core}, {@code sim.engine}, {@code sim.check}
 * and {@code sim.course}.
 */
@NullMarked
package dev.kvorum.sim.authority;

import org.jspecify.annotations.NullMarked;
