package dev.kvorum.server.stream;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamEffect.Pull;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.StreamInput.Cause;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.net.Sockets;
import dev.kvorum.server.peer.StreamSockets;
import dev.kvorum.server.stream.StreamMessage.Request;
import dev.kvorum.storage.transfer.Transfers;
import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All streams into and out of one node. May be used from any thread, and only {@link #close} blocks.
 *
 * <p>A stream waits for a thread on its target, a turn on its source, and a turn on its target, always in this order.
 * So nodes that pull from each other cannot block each other.
 */
public final class Streams {

    private static final Logger LOG = LoggerFactory.getLogger(Streams.class);

    /** The most streams in each direction, whatever the cluster allows: each takes a thread and up to 1 MiB. */
    private static final int MAX_AT_ONCE = 8;

    /**
     * So many further streams may be opening or closing. That takes several answers from the lanes, and on a busy node
     * longer than the bytes of a small shard.
     */
    private static final int AHEAD = 8;

    /** Far more than a cluster opens, because a target dials only for the streams that have a thread. */
    private static final int MAX_ACCEPTED = 256;

    /** The lanes of the node. Calls come from any thread, and must take effect in their order. */
    public interface Listener {

        /** Passes the input to the lane that its id names. */
        void tell(StreamInput input);

        /** These slots of the stream's lane may have changed in the store, so what is cached of them is stale. */
        void onChanged(long id, SlotRange slots);
    }

    private final Connections connections;
    private final Supplier<Transfers> transfers;
    private final Listener lanes;
    private final Traffic traffic;
    private final Threads pulls;
    private final Threads exports;
    private final Threads ingestions;
    private final Map<Long, Inflow> inflows = new ConcurrentHashMap<>();
    private final Map<Long, Outflow> outflows = new ConcurrentHashMap<>();
    private final AtomicLong timesAsked = new AtomicLong();
    private volatile boolean closed;

    /**
     * Begins to take the connections that other nodes open for streams.
     *
     * @param transport that of the event loops which own {@code sockets}
     */
    public Streams(
            StreamSockets sockets,
            Sockets transport,
            StreamLimits limits,
            Supplier<Transfers> transfers,
            Listener lanes) {
        this.connections = new Connections(sockets, limits);
        this.traffic = new Traffic(limits);
        this.transfers = transfers;
        this.lanes = lanes;
        IoHandlerFactory loops = transport.ioHandlerFactory();
        pulls = Threads.inOrder(Threads.named("stream-in", loops, limits.background()));
        exports = Threads.atOnce(MAX_ACCEPTED, Threads.named("stream-out", loops, limits.background()));
        ingestions = Threads.inOrder(Threads.named("stream-ingest", loops, limits.background()));
        sockets.onAccepted(this::accept);
    }

    /**
     * Ends the streams with nodes whose greeting is no longer accepted. Called on one thread, after the links have
     * switched to a newer state of the authority.
     *
     * @param atOnce how many streams may run into this node, and how many out of it
     */
    public void become(long atOnce) {
        connections.judgeAgain();
        int moving = Math.clamp(atOnce, 1, MAX_AT_ONCE);
        traffic.in.turns.resize(moving);
        traffic.out.turns.resize(moving);
        pulls.resize(moving + AHEAD);
    }

    /** What all streams have received and sent so far. */
    public long bytes() {
        return traffic.bytes();
    }

    public List<Reading> readings() {
        return traffic.readings();
    }

    public void perform(StreamEffect effect) {
        if (closed) {
            return;
        }
        switch (effect) {
            case Pull pull -> queue(new Inflow(pull, connections.create(), transfers.get()));
            case StreamEffect.Ingest(long id) -> queueIngestion(id);
            case StreamEffect.Export(long id) -> outflow(id).ifPresent(Outflow::export);
            case StreamEffect.Confirm(long id, long horizonMs) -> end(id, flow -> flow.confirm(horizonMs));
            case StreamEffect.Abandon(long id) -> abandon(id);
        }
    }

    // ---- on the target

    private void queue(Inflow flow) {
        inflows.put(flow.pull.id(), flow);
        pulls.add(() -> pull(flow));
    }

    private void pull(Inflow flow) {
        if (closed) {
            // A stream that the stop has ended frees its thread before the queued ones have been ended.
            return;
        }
        long id = flow.pull.id();
        try {
            LOG.debug("{} has its thread", flow.pull);
            StreamInput.Pulled pulled = flow.run(connections, traffic.in);
            if (inflows.containsKey(id)) {
                tell(pulled);
            }
        } catch (Throwable failure) {
            if (inflows.remove(id) != null) {
                tell(failed(id, flow.pull, failure));
            }
        }
    }

    private void queueIngestion(long id) {
        Inflow flow = inflows.remove(id);
        if (flow == null) {
            tell(new StreamInput.Failed(id, Cause.BROKEN));
        } else {
            ingestions.add(() -> ingest(flow));
        }
    }

    private void ingest(Inflow flow) {
        if (closed) {
            flow.discard();
            return;
        }
        StreamInput answer;
        try {
            answer = flow.ingest();
        } catch (Throwable failure) {
            answer = failed(flow.pull.id(), flow.pull, failure);
        }
        if (!closed) {
            lanes.onChanged(flow.pull.id(), flow.pull.slots());
        }
        traffic.spendOwnTime(flow.pull.slots());
        tell(answer);
    }

    // ---- on the source

    private void accept(Greeting other, Channel channel) {
        if (!exports.add(() -> serve(other, channel))) {
            var _ = channel.close();
        }
    }

    private void serve(Greeting other, Channel channel) {
        NodeId target = other.node();
        try (StreamConnection connection = connections.create()) {
            connections.accept(connection, other, channel);
            Request request = connection.receive(Request.class);
            connection.checkOpen();
            long id = Lane.of(request.id(), Lanes.OF_CLUSTERS) - timesAsked.incrementAndGet() * Lanes.OF_CLUSTERS;
            var asked = new StreamInput.Asked(id, target, request.slots(), request.epoch());
            export(asked, new Outflow(asked, request, connection));
        } catch (IOException unasked) {
            LOG.debug("node {} has asked for no stream: {}", target, unasked.getMessage());
        }
    }

    private void export(StreamInput.Asked asked, Outflow flow) {
        outflows.put(asked.id(), flow);
        try {
            flow.run(transfers.get(), traffic.out, this::tell);
        } catch (Throwable failure) {
            if (outflows.remove(asked.id()) != null) {
                tell(failed(asked.id(), asked, failure));
            }
        }
    }

    private Optional<Outflow> outflow(long id) {
        return Optional.ofNullable(outflows.get(id));
    }

    private void end(long id, Consumer<Outflow> verdict) {
        Optional.ofNullable(outflows.remove(id)).ifPresent(verdict);
    }

    // ---- on both

    private void abandon(long id) {
        end(id, Outflow::abandon);
        Inflow flow = inflows.remove(id);
        if (flow != null) {
            flow.abandon();
            ingestions.add(flow::discard);
        }
    }

    private StreamInput failed(long id, Object stream, Throwable failure) {
        Cause cause = StreamFailure.causeOf(failure);
        traffic.onFailed(cause);
        if (!(failure instanceof IOException)) {
            LOG.error("internal error in the stream of {}", stream, failure);
        } else if (cause == Cause.BROKEN && !closed) {
            LOG.warn("the stream of {} has failed: {}", stream, failure.getMessage());
        }
        return new StreamInput.Failed(id, cause);
    }

    private void tell(StreamInput input) {
        if (!closed) {
            LOG.debug("the lane hears {}", input);
            lanes.tell(input);
        }
    }

    /** Ends all streams and their threads, and deletes the files that were not ingested. The lanes hear no more. */
    public void close() throws InterruptedException {
        closed = true;
        connections.endAll();
        for (Threads threads : List.of(pulls, exports, ingestions)) {
            threads.close();
        }
        inflows.values().forEach(Inflow::discard);
    }
}
