package dev.kvorum.core.node;

import dev.kvorum.core.authority.StoreBatch;
import dev.kvorum.core.consensus.Entry;
import dev.kvorum.core.consensus.HardState;
import dev.kvorum.core.consensus.Mark;
import java.util.List;

/**
 * What the authority (the cluster's Raft group) writes to a node's disk in one atomic write. Writes reach the disk in
 * the order in which they were asked for.
 */
public sealed interface AuthorityGroupWrite {

    /** The term and the vote, and entries that replace the log from the index of the first entry on. */
    record LogWrite(HardState hardState, List<Entry> entries) implements AuthorityGroupWrite {
        public LogWrite {
            entries = List.copyOf(entries);
        }
    }

    /** The authority's applied state, together with its position in the log. */
    record StateWrite(Mark mark, StoreBatch state) implements AuthorityGroupWrite {}

    /** A snapshot from the leader. It replaces the state and the log on this node; the log is empty after it. */
    record SnapshotWrite(HardState hardState, Mark mark, StoreBatch state) implements AuthorityGroupWrite {}
}
