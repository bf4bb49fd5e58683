package dev.kvorum.core.lane;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;

/** What the shell tells a lane about a stream; see {@link StreamEffect}. */
public sealed interface StreamInput extends ReplicationInput.OfStream {

    /** The stream's id on this node. Its remainder names the lane, see {@link Lane#of}. */
    long id();

    /**
     * On the source: another node pulls these slots. The lane answers with {@link StreamEffect.Export} or
     * {@link StreamEffect.Abandon}.
     *
     * @param id chosen by the shell, unique among this node's streams, with the remainder of the target's id; negative,
     *     so that it differs from the ids that lanes issue
     */
    record Asked(long id, NodeId target, SlotRange slots, long epoch) implements StreamInput {}

    /**
     * On the source: all objects were read and sent. The lane answers with {@link StreamEffect.Confirm} or
     * {@link StreamEffect.Abandon}.
     */
    record Exported(long id) implements StreamInput {}

    /**
     * On the target: all objects are in files, and the source has confirmed them.
     *
     * @param bytes the size of the clients' keys and their objects before compression, as the plan of a ring change
     *     counts it
     */
    record Pulled(long id, long horizonMs, long keys, long bytes) implements StreamInput {}

    /** On the target: the objects are durable in the store, and the hash tree and all reads reflect them. */
    record Ingested(long id) implements StreamInput {}

    /** On either node: the stream has ended, and its files are deleted. */
    record Failed(long id, Cause cause) implements StreamInput {}

    /** Why a stream failed. */
    enum Cause {
        /** The slots hold objects on the target. Nothing was ingested. */
        NOT_EMPTY,
        /** The source's lane has abandoned the stream, for example because it has another epoch. */
        REFUSED,
        /** The target's disk has no room. Nothing was ingested. */
        DISK_FULL,
        /** The connection or a disk failed. After an {@link StreamEffect.Ingest}, the objects may be in the store. */
        BROKEN
    }
}
