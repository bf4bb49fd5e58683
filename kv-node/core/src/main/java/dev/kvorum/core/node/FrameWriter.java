package dev.kvorum.core.node;

import dev.kvorum.core.lane.ReplicationCodec;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.wire.WireWriter;
import java.util.zip.CRC32C;

/**
 * Collects the messages that an event loop sends to one other node in one turn into a single frame. The frame contains:
 * length of what follows (u32), CRC-32C of what follows it (u32), the sender's monotonic clock in ms (u64), the
 * sender's wall clock in ms (u64), the highest commit number that it has synced (u64), the messages.
 */
public final class FrameWriter {

    private static final int HEAD_BYTES = Frames.PREFIX_BYTES + 3 * Long.BYTES;

    private final WireWriter out = new WireWriter(4_096);
    private final CRC32C checksum = new CRC32C();

    public FrameWriter() {
        begin();
    }

    public boolean isEmpty() {
        return out.size() == HEAD_BYTES;
    }

    /** The size of the frame so far, in bytes. */
    public int sizeBytes() {
        return out.size();
    }

    public void add(ReplicationMessage message) {
        ReplicationCodec.write(message, out);
    }

    /**
     * Ends the frame and begins the next.
     *
     * @param sentMs the sender's monotonic clock, from which the receiver estimates the age of the frame
     * @param wallMs the sender's wall clock; receivers skip it
     * @param syncedCommit the highest commit number that this volume has synced. The receiver remembers it: a volume
     *     that later starts with a lower one is an old copy
     * @return the bytes to send; the caller may keep them
     */
    public byte[] finish(long sentMs, long wallMs, long syncedCommit) {
        out.setLong(Frames.PREFIX_BYTES, sentMs);
        out.setLong(Frames.PREFIX_BYTES + Long.BYTES, wallMs);
        out.setLong(Frames.PREFIX_BYTES + 2 * Long.BYTES, syncedCommit);
        Frames.seal(out, checksum);
        byte[] frame = out.toBytes();
        begin();
        return frame;
    }

    private void begin() {
        out.reset();
        out.putLong(0).putLong(0).putLong(0).putLong(0);
    }

    /** Makes a frame that contains only a handshake. */
    public static byte[] handshake(Handshake handshake) {
        return Frames.frame(handshake::write);
    }
}
