package dev.kvorum.server.resp.connection;

import dev.kvorum.server.metrics.CommandMeter;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * A placeholder in a connection's queue of replies. It keeps the replies in the order of their commands, even if a
 * later command finishes first.
 */
public abstract class PendingReply {

    @Nullable
    PendingReply next;

    /** The command that this answers and when it was read, for the {@link CommandTimer}. */
    CommandMeter.@Nullable Row command;

    long readNs;

    /** Whether {@link #writeTo} may be called now, because the reply or a part of it is known. */
    abstract boolean isDone();

    /** Writes the reply, or the part of it that is known. */
    abstract void writeTo(RespWriter out);

    /** Whether {@link #writeTo} has written the end of the reply. */
    boolean isWritten() {
        return true;
    }

    /** Called when the reply leaves the queue, even if the connection has closed. */
    void onRemoved() {}

    /** A reply that is written whole, once it is known and the replies to earlier commands are written. */
    public static final class Later extends PendingReply {

        /** No error may replace a published message, so {@link Listening} asks for the memory of larger ones itself. */
        static final int MAX_UNASKED_BYTES = 256 << 10;

        private final RespOutput output;
        private @Nullable Reply reply;

        Later(RespOutput output) {
            this.output = output;
        }

        void set(Reply known) {
            boolean fits = known.sizeBytes() <= MAX_UNASKED_BYTES || output.mayKeepInReserve(known.sizeBytes());
            reply = fits ? known : Reply.error(ErrorLines.of(RespOutput.REPLY_LOST));
            output.keep(reply.sizeBytes());
        }

        @Override
        boolean isDone() {
            return reply != null;
        }

        @Override
        void writeTo(RespWriter out) {
            if (reply != null) {
                output.drop(reply.sizeBytes());
                reply.writeTo(out);
            }
        }
    }
}
