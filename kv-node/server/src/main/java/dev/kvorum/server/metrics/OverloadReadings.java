package dev.kvorum.server.metrics;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.Reading;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The metrics of the gates and of the request queues, summed over all event loops. May be used from any thread. */
public final class OverloadReadings {

    private static final String QUEUE_HELP = "Bytes that wait in a queue of this process.";

    private final List<Gate> gates = new CopyOnWriteArrayList<>();
    private final List<LongSupplier> inputs = new CopyOnWriteArrayList<>();

    /** Includes one event loop in the sums: its gate, and the RESP input that it has buffered. */
    public void watch(Gate gate, LongSupplier respInputBytes) {
        gates.add(gate);
        inputs.add(respInputBytes);
    }

    /** The current metrics of the gates and the request queues; empty until the client doors open. */
    public List<Reading> readings() {
        if (gates.isEmpty()) {
            return List.of();
        }
        long nowMs = GatedRequests.nowMs();
        long inputBytes = inputs.stream().mapToLong(LongSupplier::getAsLong).sum();
        long shedding = sum(gate -> gate.isShedding(nowMs) ? 1 : 0);
        long limit = sum(gate -> gate.limitBytes(nowMs));
        return List.of(
                Reading.of("queue_bytes", QUEUE_HELP, "queue", "requests", sum(Gate::queuedBytes)),
                Reading.of("queue_bytes", QUEUE_HELP, "queue", "resp_input", inputBytes),
                Reading.of("admission_clients", "Clients that wait for answers.", sum(Gate::clients)),
                Reading.of("admission_shedding_loops", "Event loops that are overloaded and shed load.", shedding),
                Reading.of("admission_limit_bytes", "The current limit of the request queue.", limit),
                Reading.of("admission_refused_total", "Requests and commands that were shed.", sum(Gate::refused)));
    }

    private long sum(ToLongFunction<Gate> figure) {
        return gates.stream().mapToLong(figure).sum();
    }
}
