package dev.kvorum.core.lane;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;

/**
 * What a lane asks of the shell to copy a shard as a stream: the source's stored bytes go over a connection of their
 * own into table files, which the target adds to its store whole. The shell answers with a {@link StreamInput}.
 */
public sealed interface StreamEffect extends ReplicationEffect.OfStream {

    /** The stream's id on this node. Its remainder names the lane, see {@link Lane#of}. */
    long id();

    /**
     * On the target: ask the source for the objects of these slots, and write them into files beside the store. The
     * stream may wait for others first. Answered by {@link StreamInput.Pulled} or {@link StreamInput.Failed}.
     *
     * @param epoch the shard's epoch, which the source must have too
     * @param bytesPerSecond the limit of the ring change, for all streams into this node together; {@link #REBUILD} if
     *     the shard is not moving, and the node's limit for repairs applies
     */
    record Pull(long id, NodeId source, SlotRange slots, long epoch, long bytesPerSecond) implements StreamEffect {
        public static final long REBUILD = 0;
    }

    /**
     * On the target: add all files of the pulled stream to the store, durably and at once, and their hashes to the
     * tree. Answered by {@link StreamInput.Ingested} or {@link StreamInput.Failed}, even after an {@link Abandon}.
     */
    record Ingest(long id) implements StreamEffect {}

    /**
     * On the source: send the objects that were {@link StreamInput.Asked} for. They must reflect every {@link Store}
     * that was already reported durable. Answered by {@link StreamInput.Exported} or {@link StreamInput.Failed}.
     */
    record Export(long id) implements StreamEffect {}

    /** On the source: tell the target that the exported objects count, and the shard's horizon. Ends the stream. */
    record Confirm(long id, long horizonMs) implements StreamEffect {}

    /** On either node: refuse or end the stream, and delete its files. The other node's lane hears that it failed. */
    record Abandon(long id) implements StreamEffect {}
}
