package dev.kvorum.core.node.link;

import dev.kvorum.core.lane.ReplicationCodec;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.ReceivedTexts;
import dev.kvorum.core.wire.WireReader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads what another node sends on a replication connection: a handshake, then frames of messages. Not thread-safe.
 *
 * <p>Throws {@link MalformedException} if the bytes are not valid frames; the connection cannot be used after that.
 */
public final class FrameReader {

    private final Frames frames = new Frames();
    private final LinkAge age = new LinkAge();
    private final ReceivedTexts texts;
    private long syncedCommit;

    public FrameReader() {
        this(new ReceivedTexts());
    }

    public FrameReader(ReceivedTexts texts) {
        this.texts = texts;
    }

    /** Appends bytes that were received on the connection. */
    public void feed(byte[] piece) {
        frames.feed(piece);
    }

    /** The handshake, which is the first thing that the other node sends; null until all its bytes have arrived. */
    public @Nullable Handshake nextHandshake() {
        WireReader in = frames.next();
        return in == null ? null : Handshake.read(in);
    }

    /**
     * Passes the messages of all fully received frames to {@code out}, in order. The time that a frame spent in transit
     * or in a queue is subtracted from the timeouts of its messages.
     *
     * @param nowMs the receiver's monotonic clock
     * @return whether it has stopped at the {@linkplain FrameWriter#last last frame} of a connection
     */
    public boolean drain(long nowMs, Consumer<? super ReplicationMessage> out) {
        for (WireReader in = frames.next(); in != null; in = frames.next()) {
            if (in.remaining() == 0) {
                return true;
            }
            long ageMs = age.ageMs(in.getLong(), nowMs);
            skipWallClock(in);
            syncedCommit = Math.max(syncedCommit, in.getLong());
            in.shareBy(texts);
            while (in.remaining() > 0) {
                ReplicationMessage message = ReplicationCodec.read(in);
                out.accept(ageMs == 0 ? message : message.aged(ageMs));
            }
        }
        return false;
    }

    /** The latest commit number that the other node has reported as synced; 0 if it has not reported any. */
    public long syncedCommit() {
        return syncedCommit;
    }

    private static void skipWallClock(WireReader in) {
        in.getLong();
    }
}
