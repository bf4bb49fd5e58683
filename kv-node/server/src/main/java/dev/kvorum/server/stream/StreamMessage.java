package dev.kvorum.server.stream;

import dev.kvorum.core.node.link.Handshake;
import dev.kvorum.core.ring.SlotRange;
import io.netty.buffer.ByteBuf;

/**
 * What travels on the connection of a stream. The target greets and the source answers; the target sends a {@link
 * Request}; the source sends {@link Chunk}s, and then {@link Confirmed} or {@link Refused}; the target closes.
 */
sealed interface StreamMessage {

    /** The size of each chunk but the last. */
    int CHUNK_BYTES = 256 << 10;

    record Greeted(Handshake handshake) implements StreamMessage {}

    /** The fields of the target's {@link dev.kvorum.core.lane.StreamEffect.Pull}. */
    record Request(long id, SlotRange slots, long epoch, long bytesPerSecond) implements StreamMessage {}

    /** Objects in the form of the storage. Whoever has received the bytes must release them. */
    record Chunk(ByteBuf bytes) implements StreamMessage {}

    /** The sender waits for its turn or its pace, or works through chunks, and must not be taken for silent. */
    record Waiting() implements StreamMessage {}

    record Confirmed(long horizonMs) implements StreamMessage {}

    record Refused() implements StreamMessage {}
}
