package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.server.door.ReplySink;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read that waits for its connection's earlier commands on the same key. Reads that line up directly behind it before
 * it begins get its reply. Otherwise a pipeline would read a hot key once per round trip.
 */
final class WaitingRead implements KeyOrder.Turn {

    /** Reads that share the first value that one of them gets. */
    private static final class Run {
        boolean hasBegun;
        ClientReply.@Nullable Value value;
    }

    private final ClientRequest request;
    private final ReplySink sink;
    private final Run run;
    private final KeyOrder.Turn alone;

    /**
     * Lines up a plain read.
     *
     * @param before the last command that waits for the key, if any
     * @param turns makes the turn that submits this read by itself, with the given sink
     */
    WaitingRead(
            ClientRequest request,
            ReplySink sink,
            KeyOrder.@Nullable Turn before,
            Function<ReplySink, KeyOrder.Turn> turns) {
        this.request = request;
        this.sink = sink;
        this.run = before instanceof WaitingRead read && read.mayServe(request) ? read.run : new Run();
        this.alone = turns.apply(this::onReply);
    }

    private boolean mayServe(ClientRequest later) {
        return !run.hasBegun && request.levels().equals(later.levels());
    }

    @Override
    public void begin(KeyOrder.Former former) {
        run.hasBegun = true;
        if (run.value == null) {
            alone.begin(former);
        } else {
            sink.reply(run.value);
        }
    }

    private void onReply(ClientReply reply) {
        if (reply instanceof ClientReply.Value value) {
            run.value = value;
        }
        sink.reply(reply);
    }
}
