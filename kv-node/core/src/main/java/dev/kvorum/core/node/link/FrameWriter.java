package dev.kvorum.core.node.link;

import dev.kvorum.core.lane.ReplicationCodec;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.wire.SentTexts;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages that an event loop sends to one other node during one iteration into a single frame. The frame
 * begins with the length of the rest (u32) and a CRC-32C of all later bytes (u32). Then come the sender's monotonic
 * clock and wall clock in ms (u64 each), and its synced commit number (u64). The messages follow.
 */
public final class FrameWriter {

    private static final int HEAD_BYTES = Frames.PREFIX_BYTES + 3 * Long.BYTES;
    private static final int MANY_STEPS = 1_000;
    private static final int STEP_BYTES = 64;

    private final WireWriter out = new WireWriter(4_096);
    private final CRC32C checksum = new CRC32C();

    private boolean isFinished = true;

    public boolean isEmpty() {
        return sizeBytes() == HEAD_BYTES;
    }

    /** The size in bytes of the batch of messages collected so far for the other node, including its header. */
    public int sizeBytes() {
        return isFinished ? HEAD_BYTES : out.size();
    }

    /** Adds a message with its whole texts. */
    public void add(ReplicationMessage message) {
        add(message, null);
    }

    /** Adds a message without the texts that the link has carried. The frame must then be sent, or the link closed. */
    public void add(ReplicationMessage message, @Nullable SentTexts texts) {
        beginIfFinished();
        out.shareBy(texts);
        if (message instanceof ReplicationMessage.Forward forward
                && forward.request().operation().weight() > MANY_STEPS) {
            // Growing step by step would leave three times a large transaction as garbage.
            Operation program = forward.request().operation();
            out.ensure((int) Math.min(Frames.MAX_BYTES, program.sizeBytes() + (long) STEP_BYTES * program.weight()));
        }
        ReplicationCodec.write(message, out);
    }

    /**
     * Ends the frame and begins the next.
     *
     * @param sentMs the sender's monotonic clock, from which the receiver estimates the age of the frame
     * @param wallMs the sender's wall clock; receivers skip it
     * @param syncedCommit this node's synced commit number. The receiver remembers it: if this node later starts with a
     *     lower one, it runs on an old copy of its data
     * @return the bytes to send; the caller may keep them
     */
    public byte[] finish(long sentMs, long wallMs, long syncedCommit) {
        ByteBuffer frame = finishInPlace(sentMs, wallMs, syncedCommit);
        return Arrays.copyOf(out.array(), frame.limit());
    }

    /** The same without a copy. The bytes are valid until the next message is added. */
    public ByteBuffer finishInPlace(long sentMs, long wallMs, long syncedCommit) {
        beginIfFinished();
        out.setLong(Frames.PREFIX_BYTES, sentMs);
        out.setLong(Frames.PREFIX_BYTES + Long.BYTES, wallMs);
        out.setLong(Frames.PREFIX_BYTES + 2 * Long.BYTES, syncedCommit);
        Frames.seal(out, checksum);
        isFinished = true;
        return ByteBuffer.wrap(out.array(), 0, out.size());
    }

    private void beginIfFinished() {
        if (isFinished) {
            isFinished = false;
            out.reset();
            out.putLong(0).putLong(0).putLong(0).putLong(0);
        }
    }

    /** Makes the empty frame, which says that all further ones come on the connection's successor. */
    public static byte[] last() {
        return Frames.frame(nothing -> {});
    }

    /** Makes a frame that contains only a handshake. */
    public static byte[] handshake(Handshake handshake) {
        return Frames.frame(handshake::write);
    }
}
