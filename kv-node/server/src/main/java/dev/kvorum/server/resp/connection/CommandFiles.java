package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.ReplyQueue;
import dev.kvorum.server.resp.wire.LargeArguments;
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
    private final List<List<IncomingValue>> unanswered = new ArrayList<>(0);

    /** @param onWritten called when the disk has caught up with the socket */
    CommandFiles(RespLoop loop, Channel client, ReplyQueue owed, Runnable onWritten) {
        this.owed = owed;
        this.arguments = new LargeArguments(
                () -> IncomingValue.begin(loop.node().scratch(), loop.budget(), client, onWritten), present::size);
    }

    /** Whether the connection must read no further for now. */
    boolean isBehind() {
        return arguments.isBehind() || unanswered.size() >= MAX_UNANSWERED;
    }

    void beforeCommand() {
        arguments.moveTo(present);
    }

    /** A transaction with a refused command will never run, and so needs no files. */
    void afterCommand(Session session) {
        if (!present.isEmpty()
                && (!session.isQueueing() || session.transaction().isSpoiled())) {
            List<IncomingValue> values = List.copyOf(present);
            present.clear();
            unanswered.add(values);
            owed.afterAll(() -> release(values));
        }
    }

    void onClosed() {
        present.forEach(IncomingValue::release);
        present.clear();
        List.copyOf(unanswered).forEach(this::release);
    }

    private void release(List<IncomingValue> values) {
        if (unanswered.remove(values)) {
            values.forEach(IncomingValue::release);
        }
    }
}
