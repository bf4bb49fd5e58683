package dev.kvorum.core.lane.cut;

import dev.kvorum.core.lane.clear.ClearMarks;

/** How a {@link CutOrder} has ended. */
public sealed interface CutResult {

    /**
     * The pinned snapshot counts, whatever happens to the shard from now on.
     *
     * @param wallMs the cluster's time, by which the export tells which values have expired
     * @param marks the export must take each object as these show it
     * @param horizonMs for a base of the change log, the shard's horizon and at least 1; otherwise 0. The snapshot has
     *     each key that has died since then
     */
    record Taken(CutOrder.Extent extent, long wallMs, ClearMarks marks, long horizonMs) implements CutResult {

        public Taken(CutOrder.Extent extent, long wallMs, ClearMarks marks) {
            this(extent, wallMs, marks, 0);
        }
    }

    /** There is no cut, and a snapshot that was pinned must be released. */
    enum Refused implements CutResult {
        /** This node is no voter of the shard, or the cluster has a leader bucket and another node is the home. */
        NOT_SOURCE,
        /** Too few replicas answer, or the shard has stopped for a possible loss. A partial cut may succeed. */
        LACKS_REPLICAS,
        /** The shard was closed for as long as the order allows, and has reopened. */
        REOPENED,
        /** The epoch or the term has changed, or this node's store has failed. Another attempt may succeed. */
        INTERRUPTED
    }
}
