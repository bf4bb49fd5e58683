package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.WholeCommand;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Repeats a command on a whole database while its shards are busy or slow, as they are after a start (rule W6). Only
 * the client's node knows when the client has given up. A clearing must not run then, nor the writes behind a reader.
 */
record WholeTries(Shell shell, BooleanSupplier isStopped) implements Store {
    /** The last try of a reader may add 17 s, and that of a clearing 2 s. */
    private static final int READER_MS = 43_000;

    private static final int CLEARING_MS = 13_000;
    private static final int PAUSE_MS = 100;

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        WholeCommand command = WholeCommand.of(request.operation());
        if (command == null) {
            shell.submit(request, sink);
        } else {
            submit(request, sink, shell.nowMs() + (command.clears() ? CLEARING_MS : READER_MS));
        }
    }

    private void submit(ClientRequest request, Consumer<ClientReply> sink, long untilMs) {
        boolean writes = !request.operation().onlyReads();
        long lateMs = shell.nowMs() + request.timeoutMs() / 2;
        shell.submit(request, reply -> {
            boolean mayRepeat = reply instanceof Failed failed
                    && isOnlySlow(failed, lateMs)
                    && (!writes || failed.outcome() == Outcome.NOT_APPLIED);
            if (!mayRepeat || shell.nowMs() >= untilMs) {
                sink.accept(reply);
                return;
            }
            var _ = shell.after(PAUSE_MS, () -> {
                if (isStopped.getAsBoolean() || shell.presence().hasClosed()) {
                    sink.accept(reply);
                } else {
                    submit(request, sink, untilMs);
                }
            });
        });
    }

    /** A shard without a majority is reported at once, and one that is still electing only at the deadline. */
    private boolean isOnlySlow(Failed failed, long lateMs) {
        return switch (failed.code()) {
            case OVERLOADED, TIMEOUT -> true;
            case QUORUM_UNAVAILABLE -> shell.nowMs() >= lateMs;
            default -> false;
        };
    }
}
