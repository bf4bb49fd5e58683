package dev.kvorum.server.resp;

import org.jspecify.annotations.Nullable;

/**
 * A placeholder in a connection's queue of replies. It keeps the replies in the order of their commands, even if a
 * later command finishes first.
 */
abstract class PendingReply {

    @Nullable
    PendingReply next;

    /** Whether {@link #writeTo} may be called now, because the reply or a part of it is known. */
    abstract boolean isDone();

    /** Writes the reply, or the part of it that is known. */
    abstract void writeTo(RespWriter out);

    /** Whether {@link #writeTo} has written the end of the reply. */
    boolean isWritten() {
        return true;
    }

    /** A complete reply that waits until the replies to earlier commands are written. */
    static final class Ready extends PendingReply {

        private final Reply reply;

        Ready(Reply reply) {
            this.reply = reply;
        }

        @Override
        boolean isDone() {
            return true;
        }

        @Override
        void writeTo(RespWriter out) {
            reply.writeTo(out);
        }
    }

    /** A reply that another part of the node provides later. */
    static final class Later extends PendingReply {

        private @Nullable Reply reply;

        void set(Reply known) {
            reply = known;
        }

        @Override
        boolean isDone() {
            return reply != null;
        }

        @Override
        void writeTo(RespWriter out) {
            if (reply != null) {
                reply.writeTo(out);
            }
        }
    }
}
