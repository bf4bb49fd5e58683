package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A read that waits for its connection's earlier commands on the same key. Reads that line up just behind it get its
 * reply, if their bytes had arrived before it began. Otherwise a pipeline would read a hot key once per round trip.
 */
final class WaitingRead implements KeyOrder.Turn {

    /** Reads that share the first value that one of them gets. */
    private static final class Run {
        long begunAtArrival = Long.MAX_VALUE;
        ClientReply.@Nullable Value value;
    }

    private final ClientRequest request;
    private final Consumer<ClientReply> sink;
    private final LongSupplier arrivals;
    private final Run run;
    private final KeyOrder.Turn alone;

    /**
     * Lines up a plain read.
     *
     * @param before the last command on the key, if it is known
     * @param turns makes the turn that submits this read by itself, with the given sink
     * @param arrivals how often bytes have arrived on the connection
     */
    WaitingRead(
            ClientRequest request,
            Consumer<ClientReply> sink,
            KeyOrder.@Nullable Turn before,
            Function<Consumer<ClientReply>, KeyOrder.Turn> turns,
            LongSupplier arrivals) {
        this.arrivals = arrivals;
        this.request = request;
        this.sink = sink;
        this.run = before instanceof WaitingRead read && read.mayServe(request) ? read.run : new Run();
        this.alone = turns.apply(this::onReply);
    }

    private boolean mayServe(ClientRequest later) {
        return arrivals.getAsLong() <= run.begunAtArrival && request.levels().equals(later.levels());
    }

    @Override
    public void begin(KeyOrder.Former former) {
        run.begunAtArrival = Math.min(run.begunAtArrival, arrivals.getAsLong());
        if (run.value == null) {
            alone.begin(former);
        } else {
            sink.accept(run.value);
        }
    }

    private void onReply(ClientReply reply) {
        if (reply instanceof ClientReply.Value value) {
            run.value = value;
        }
        sink.accept(reply);
    }
}
