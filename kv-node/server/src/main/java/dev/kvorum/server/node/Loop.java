package dev.kvorum.server.node;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.node.LaneLoop;
import dev.kvorum.core.node.Lanes;
import dev.kvorum.core.node.LoopInput;
import dev.kvorum.core.node.Replication;
import dev.kvorum.core.node.Rows;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.Founded;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.cache.ObjectCache;
import dev.kvorum.storage.commit.CommitListener;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One data event loop: gives a {@link LaneLoop} its clock, store and connections, and takes client requests from the
 * doors (network APIs) on the same thread. Everything runs on that thread unless a comment says otherwise.
 */
final class Loop implements Requests, PeerLinks.Listener, CommitListener, LaneLoop.Shell {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);
    private static final int TICK_MS = 10;

    /** What an event loop asks of the rest of the node, and reports to it. */
    interface Node {
        /** The failure with which to answer all client requests at present; null if the replication machines decide. */
        @Nullable
        Failed refusal();

        /** Passes an input to another loop of this node. */
        void hand(int loop, LoopInput input);

        /** All shards of one lane (group of shards) have been merged from enough other replicas to vote in reads. */
        void onMerged();

        /** All work that a lane (group of shards) began under a ring older than this epoch has ended. */
        void onSettled(int lane, long epoch);

        /** This node has copied all data of a shard that it lacked, under the shard's entry of this epoch. */
        void onRebuilt(int shard, long epoch);

        /** A machine reached a state that its code rules out, so nothing in this process can be trusted any more. */
        void onBug(Throwable bug);

        /** The store cannot read something that it acknowledged, or accepts no more writes. */
        void onStoreTrouble();
    }

    private final Vertx vertx;
    private final Context context;
    private final Node node;
    private final int number;
    private final Outbox outbox;
    private final Map<Long, ReplySink> sinks = new HashMap<>();
    private final Queue<LoopInput> handed = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final EnumMap<Event, long[]> events = new EnumMap<>(Event.class);
    private final OwnThread thread;
    private volatile @Nullable LaneLoop data;
    private @Nullable StoreAccess store;
    private long lastRequestId;
    private long tickTimer = -1;
    private long falls;
    private boolean diskFull;

    /**
     * @param number of the loop in this node, from 0
     */
    Loop(Vertx vertx, Context context, int number, Node node) {
        this.vertx = vertx;
        this.context = context;
        this.number = number;
        this.node = node;
        this.thread = new OwnThread(node::onBug);
        this.outbox = new Outbox(context, this::syncedCommit);
        for (Event event : Event.values()) {
            events.put(event, new long[1]);
        }
    }

    @Override
    public Context context() {
        return context;
    }

    /**
     * Starts the replication machines. From now on they decide about requests.
     *
     * @param machines returns the machine of a lane
     */
    void begin(Lanes lanes, IntFunction<Replication> machines, NodeStorage storage, long cacheBytes) {
        data = new LaneLoop(number, lanes, machines, this);
        store = new StoreAccess(vertx, storage, new ObjectCache(cacheBytes), this);
        tickTimer = vertx.setPeriodic(TICK_MS, timer -> onTick());
        onTick();
    }

    /**
     * Stops this loop's timer before Vert.x closes its threads. A tick that reached a closed thread would throw, which
     * is treated as a bug.
     */
    Future<Void> end() {
        return Contexts.on(context, () -> {
            vertx.cancelTimer(tickTimer);
            return Future.succeededFuture();
        });
    }

    /** Passes an input to the replication machines of this loop. */
    void take(ReplicationInput input) {
        step(input);
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        Failed refusal = node.refusal();
        LaneLoop begun = data;
        if (refusal != null || begun == null) {
            sink.reply(refusal != null ? refusal : Failed.notApplied(ErrorCode.STARTING, "the node is starting"));
            return;
        }
        if (!thread.isThis()) {
            return;
        }
        long id = ++lastRequestId;
        sinks.put(id, sink);
        try {
            begun.ask(Clock.nowMs(), id, request);
        } catch (Throwable bug) {
            onBug(request, bug);
        }
    }

    // ---- figures, for any thread, which may see slightly old values

    /**
     * The write coordinators and live replicas of a lane's shards, as this loop sees them; null before the loop begins.
     */
    @Nullable
    ShardOutlook outlook(int lane) {
        LaneLoop begun = data;
        return begun == null ? null : begun.outlook(lane);
    }

    /** The replication machines of this loop; none before the loop begins. */
    List<Replication> machines() {
        LaneLoop begun = data;
        return begun == null ? List.of() : begun.machines();
    }

    int sum(ToIntFunction<Replication> figure) {
        return machines().stream().mapToInt(figure).sum();
    }

    boolean isSteady() {
        return !machines().isEmpty()
                && machines().stream().allMatch(machine -> machine.outlook().isSteady());
    }

    boolean isCatchingUp() {
        LaneLoop begun = data;
        return begun != null && begun.isCatchingUp(Clock.nowMs());
    }

    int operationsInFlight() {
        return sum(Replication::operationsInFlight);
    }

    long cacheBytes() {
        return store == null ? 0 : store.cache().sizeBytes();
    }

    long cacheHits() {
        return store == null ? 0 : store.cache().hits();
    }

    long cacheMisses() {
        return store == null ? 0 : store.cache().misses();
    }

    long count(Event event) {
        return Objects.requireNonNull(events.get(event))[0];
    }

    // ---- the machines

    private void step(ReplicationInput input) {
        LaneLoop begun = data;
        if (begun == null || !thread.isThis()) {
            return;
        }
        try {
            begun.take(Clock.nowMs(), input);
        } catch (Throwable bug) {
            onBug(input, bug);
        }
    }

    /** An exception or error in the middle of a step leaves the machine half changed, so the process must end. */
    private void onBug(Object input, Throwable bug) {
        LOG.error("a replication machine stopped at {}: the process ends and restarts", input, bug);
        node.onBug(bug);
    }

    /** Queues an input that another event loop passes to this one, in the order of the calls. For any thread. */
    void receive(LoopInput input) {
        handed.add(input);
        if (woken.compareAndSet(false, true)) {
            context.runOnContext(here -> takeHanded());
        }
    }

    private void takeHanded() {
        woken.set(false);
        LaneLoop begun = Objects.requireNonNull(data, "handed something before all loops had begun");
        for (LoopInput input = handed.poll(); input != null; input = handed.poll()) {
            try {
                begun.take(Clock.nowMs(), input);
            } catch (Throwable bug) {
                onBug(input, bug);
            }
        }
    }

    @Override
    public void hand(int loop, LoopInput input) {
        node.hand(loop, input);
    }

    @Override
    public void answer(long requestId, ClientReply reply) {
        ReplySink sink = sinks.remove(requestId);
        if (sink != null) {
            sink.reply(reply);
        }
    }

    @Override
    public void perform(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.Send(NodeId to, ReplicationMessage message) -> outbox.send(to, message);
            case ReplicationEffect.Reply ignored -> {} // LaneLoop calls answer()
            case ReplicationEffect.Store write -> store().submit(write);
            case ReplicationEffect.Overwritten ignored -> {}
            case ReplicationEffect.Load(long loadId, Key key) -> store().load(loadId, key);
            case ReplicationEffect.WriteNotes write -> store().notes.write(write);
            case ReplicationEffect.Drop drop -> store().drop(drop);
            case ReplicationEffect.ReadNotes read -> store().notes.read(read);
            case ReplicationEffect.Scan scan -> store().scan(scan, this::step);
            case ReplicationEffect.ReadHashes read -> step(store().hashes(read));
            case ReplicationEffect.Rehash rehash -> store().rehash(rehash, this::step);
            case ReplicationEffect.RingBehind behind -> LOG.debug("a peer acts under a newer ring: {}", behind);
            case ReplicationEffect.Settled(int lane, long epoch) -> node.onSettled(lane, epoch);
            case ReplicationEffect.Merged() -> node.onMerged();
            case ReplicationEffect.Rebuilt(int shard, long epoch) -> node.onRebuilt(shard, epoch);
            case ReplicationEffect.Trace(Event event, int shard) -> Objects.requireNonNull(events.get(event))[0]++;
        }
    }

    /** Logs a pause once per loop, because all its lanes pause together. */
    private void sayFalls() {
        long now = count(Event.STOOD_STILL);
        if (now != falls) {
            falls = now;
            LOG.warn(
                    "loop {} stood still for 400 ms or more: it leaves its shards to steady replicas for a while",
                    number);
        }
    }

    void onStoreTrouble() {
        node.onStoreTrouble();
    }

    private void onTick() {
        step(new ReplicationInput.Tick(Clock.wallMs()));
        sayFalls();
        boolean full = store().isFull();
        if (full != diskFull) {
            diskFull = full;
            step(full ? new ReplicationInput.DiskFull() : new ReplicationInput.DiskFreed());
        }
        if (store().isBroken()) {
            node.onStoreTrouble();
        }
    }

    // ---- the committer's answers, on the committer's thread

    @Override
    public void committed(long[] storeIds, int count) {
        context.runOnContext(here -> {
            for (int i = 0; i < count; i++) {
                step(new ReplicationInput.Stored(storeIds[i]));
            }
        });
    }

    @Override
    public void failed(long[] storeIds, int count, Throwable cause) {
        LOG.error("{} writes failed to reach the disk", count, cause);
        long[] ids = Arrays.copyOf(storeIds, count);
        context.runOnContext(here -> {
            store().onWritesFailed();
            for (long id : ids) {
                step(new ReplicationInput.StoreFailed(id));
            }
        });
    }

    // ---- links

    @Override
    public void onOpened(PeerLink link) {
        outbox.open(link);
        step(new ReplicationInput.LinkOpened(link.peer));
    }

    @Override
    public void onClosed(PeerLink link) {
        if (outbox.close(link)) {
            step(new ReplicationInput.LinkClosed(link.peer));
        }
    }

    @Override
    public void onMessage(NodeId from, ReplicationMessage message) {
        step(new ReplicationInput.Received(from, message));
    }

    private StoreAccess store() {
        return Objects.requireNonNull(store, "no store yet");
    }

    /** The replication machines use this ring and these buckets from now on. */
    void adopt(Founded founded) {
        step(Rows.of(founded.ring(), founded.state()));
    }

    private long syncedCommit() {
        return store == null ? 0 : store.syncedCommit();
    }
}
