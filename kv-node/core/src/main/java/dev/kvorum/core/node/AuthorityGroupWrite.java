package dev.kvorum.core.node;

import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import java.util.List;

/**
 * One atomic disk write of an {@link AuthorityGroup}. Writes reach the disk in the order in which they were requested.
 */
public sealed interface AuthorityGroupWrite {

    /** Stores the Raft term and vote, and entries that replace the log from the index of the first entry on. */
    record LogWrite(HardState hardState, List<Entry> entries) implements AuthorityGroupWrite {
        public LogWrite {
            entries = List.copyOf(entries);
        }
    }

    /** Stores the authority's applied state, together with the log position that it reflects. */
    record StateWrite(Mark mark, StoreBatch state) implements AuthorityGroupWrite {}

    /** A snapshot from the leader. It replaces the state and the log on this node; the log is empty after it. */
    record SnapshotWrite(HardState hardState, Mark mark, StoreBatch state) implements AuthorityGroupWrite {}
}
