package dev.kvorum.server.resp.connection;

import dev.kvorum.server.resp.wire.LargeArguments;
import dev.kvorum.server.resp.wire.RespWriter;
import dev.kvorum.server.scratch.IncomingValue;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the scratch files of a connection's large arguments until their commands, or their transaction, are answered.
 */
final class CommandFiles {

    /** A pipeline of large values would otherwise fill the disk faster than they are uploaded. */
    private static final int MAX_UNANSWERED = 2;

    final LargeArguments arguments;

    private final ReplyQueue owed;
    private final List<IncomingValue> present = new ArrayList<>(0);
    private final List<Release> unanswered = new ArrayList<>(0);

    /** @param onWritten called when the disk has caught up with the socket */
    CommandFiles(RespLoop loop, Channel client, ReplyQueue owed, Runnable onWritten) {
        this.owed = owed;
        this.arguments = new LargeArguments(
                () -> IncomingValue.begin(loop.commands().node().scratch(), loop.budget(), client, onWritten),
                present::size);
    }

    /** Whether the connection must read no further for now. */
    boolean isBehind() {
        return arguments.isBehind() || unanswered.size() >= MAX_UNANSWERED;
    }

    void beforeCommand() {
        arguments.moveTo(present);
    }

    void afterCommand(Session session) {
        if (!present.isEmpty() && !session.isQueueing()) {
            var release = new Release(List.copyOf(present));
            present.clear();
            unanswered.add(release);
            if (owed.isEmpty()) {
                release.onRemoved();
            } else {
                owed.add(release);
            }
        }
    }

    /** Also for a transaction with a refused command, which will never run. */
    void releasePresent() {
        present.forEach(IncomingValue::release);
        present.clear();
    }

    void onClosed() {
        releasePresent();
        List.copyOf(unanswered).forEach(Release::onRemoved);
    }

    /** Stands behind the reply of the command, and writes nothing. */
    private final class Release extends PendingReply {

        private final List<IncomingValue> values;

        Release(List<IncomingValue> values) {
            this.values = values;
        }

        @Override
        boolean isDone() {
            return true;
        }

        @Override
        void writeTo(RespWriter out) {}

        @Override
        void onRemoved() {
            unanswered.remove(this);
            values.forEach(IncomingValue::release);
        }
    }
}
