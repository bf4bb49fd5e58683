package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Repeats a command on a whole database while its shards are busy or slow, as they are after a start (rule W6). Only
 * the client's node can do that for a clearing, because it must end when the client has given up.
 */
record WholeTries(Shell shell, BooleanSupplier isStopped) implements Store {
    private static final int PATIENCE_MS = 13_000;
    private static final int PAUSE_MS = 100;

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        submit(request, sink, shell.nowMs() + PATIENCE_MS);
    }

    private void submit(ClientRequest request, Consumer<ClientReply> sink, long untilMs) {
        boolean writes = !request.operation().onlyReads();
        shell.submit(request, reply -> {
            boolean mayRepeat = reply instanceof Failed failed
                    && (failed.code() == ErrorCode.OVERLOADED || failed.code() == ErrorCode.TIMEOUT)
                    && (!writes || failed.outcome() == Outcome.NOT_APPLIED);
            if (!mayRepeat || shell.nowMs() >= untilMs) {
                sink.accept(reply);
                return;
            }
            var _ = shell.after(PAUSE_MS, () -> {
                if (isStopped.getAsBoolean() || (writes && shell.presence().hasClosed())) {
                    sink.accept(reply);
                } else {
                    submit(request, sink, untilMs);
                }
            });
        });
    }
}
