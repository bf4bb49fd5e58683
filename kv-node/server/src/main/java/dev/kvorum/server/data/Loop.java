package dev.kvorum.server.data;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.node.lane.ClockSender;
import dev.kvorum.core.node.lane.LaneLoop;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.core.node.lane.Rows;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.turn.Deferrals;
import dev.kvorum.core.wire.SentTexts;
import dev.kvorum.server.background.BackgroundShell;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.DoorBugs;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.LaneMemory;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.peer.Outbox;
import dev.kvorum.server.peer.PeerLink;
import dev.kvorum.server.peer.PeerLinks;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.stream.Streams;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.OwnThread;
import dev.kvorum.server.thread.TurnBudget;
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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the event loops that serve clients and replicate data. Its {@link LaneLoop} holds the machines of some lanes,
 * and does no I/O. This class feeds it client requests, messages and time, and performs its disk accesses and sends.
 * Everything runs on the loop's thread unless a comment says otherwise.
 */
public final class Loop implements Requests, PeerLinks.Listener, CommitListener, LaneLoop.Shell, BrokerShell.Sender {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** Published messages may fill a link only so far, which leaves the rest to replication. */
    private static final int MAX_PUBLISHED_BYTES = 4 << 20;

    /** What an event loop asks of the rest of the node, and reports to it. */
    public interface Node {
        /**
         * The error with which to answer every client request while the node cannot serve, for example while it starts.
         * Null if requests are to be carried out.
         */
        @Nullable
        Failed refusal();

        /** Passes an input to another loop of this node. */
        void hand(int loop, LoopInput input);

        /**
         * Reports that a lane has recovered from a host crash. It has fetched from other replicas any writes to its
         * shards that were not synced and may have been lost. When all lanes have reported this, the node votes again.
         */
        void onMerged();

        /** The lane has adopted this epoch and finished all earlier work. */
        void onSettled(int lane, long epoch);

        /**
         * This node has finished copying a shard that it lacked, or deleting one that has moved away. {@code epoch} is
         * that of the shard's entry for which it did so.
         */
        void onRebuilt(int shard, long epoch);

        /** A lane has hit a bug. Its state can no longer be trusted, so the process must exit. */
        void onBug(Throwable bug);

        /** The store cannot read something that it acknowledged, or accepts no more writes. */
        void onStoreTrouble();

        /** A lane has news for the change log, whose order must be kept. */
        void onLogged(LogNews news);

        Streams streams();

        BackgroundShell background();

        BrokerShell broker();

        NodeScripts scripts();

        ScratchFiles scratch();
    }

    private final Vertx vertx;
    private final Context context;
    private final Node node;
    private final int number;
    private final Outbox outbox;
    private final TurnBudget turn;
    private final Budget budget;
    private final LongMap<ReplySink> sinks = new LongMap<>();
    private final Map<Long, Consumer<WatchMessage.Answer>> askers = new HashMap<>();
    private final HandedInputs handed;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final EnumMap<Event, long[]> events = new EnumMap<>(Event.class);
    private final OwnThread thread;
    private final Stalls stalls;
    private final LoopStalls ofClients;
    private final CacheRefusals cacheRefusals = new CacheRefusals();
    private final ClockSender clocks = new ClockSender(this::send);
    private final Ticks ticks;
    private volatile @Nullable LaneLoop data;
    private @Nullable ReplicationInput adopted;
    private @Nullable StoreAccess store;
    private @Nullable ProgramThreads programs;
    private long lastRequestId;
    private long tickTimer = -1;
    private Room room = Room.AMPLE;

    /**
     * Creates a loop, which refuses client requests until {@link #begin} is called.
     *
     * @param number the index of this loop among the node's event loops, from 0
     */
    public Loop(Vertx vertx, Context context, int number, Node node, Budget budget) {
        this.vertx = vertx;
        this.context = context;
        this.number = number;
        this.turn = TurnBudget.of(context);
        this.node = node;
        this.thread = new OwnThread(node::onBug);
        this.stalls = new Stalls(number);
        this.ofClients = Presences.stallsOf(context);
        this.ticks = new Ticks(Clock.nowMs(), sample -> node.background().onClients(sample));
        this.outbox = new Outbox(context, this::syncedCommit, budget.peers(), this::onFlushed);
        this.budget = budget;
        this.handed = new HandedInputs(budget.work());
        for (Event event : Event.values()) {
            events.put(event, new long[1]);
        }
    }

    @Override
    public Context context() {
        return context;
    }

    /**
     * Starts this loop's lanes, which carry out client requests from now on.
     *
     * @param machines returns the machine of a lane
     */
    void begin(Lanes lanes, IntFunction<LaneMachine> machines, NodeStorage storage, ObjectCache cache) {
        data = new LaneLoop(number, lanes, machines, this);
        data.chargeTo(new LaneMemory(budget, outbox::waitingBytes, _ -> null));
        machines().forEach(machine -> machine.speakTo(node.broker()));
        machines().forEach(machine -> machine.scheduleBy(new LaneTurns(turn, this::step)));
        machines().forEach(machine -> machine.paceBy(node.background()));
        machines()
                .forEach(machine ->
                        machine.chargeTo(new LaneMemory(budget, outbox::waitingBytes, key -> store().cached(key))));
        store = new StoreAccess(vertx, storage, cache, this);
        programs = new ProgramThreads(storage, node, this);
        onTick();
    }

    /**
     * Stops this loop's timer before Vert.x closes its threads. A tick that reached a closed thread would throw, which
     * is treated as a bug.
     */
    public Future<Void> end() {
        return Contexts.run(context, () -> {
            vertx.cancelTimer(tickTimer);
            if (store != null) {
                store.close();
            }
            if (programs != null) {
                programs.close();
            }
        });
    }

    /** Passes an input, such as a completed disk read, to the lanes of this loop. */
    public void take(ReplicationInput input) {
        step(input);
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        if (data == null || !thread.isThis() || Programs.isProgram(request.operation()) || turn.hasTime()) {
            ask(request, sink);
        } else {
            // A key in the cache is answered at once, and its answer submits the next one of a batch or pipeline.
            long deadlineMs = Clock.nowMs() + request.timeoutMs();
            turn.later(TurnBudget.Part.KEYS, "", this, () -> {
                long leftMs = deadlineMs - Clock.nowMs();
                if (leftMs > request.timeoutMs() / 2) {
                    ask(request.withTimeoutMs((int) leftMs), sink);
                } else {
                    sink.reply(Deferrals.TOO_BUSY);
                }
            });
        }
    }

    /** Submits the request, and returns the key whose home coordinates it. Across slots, that need not be its first. */
    public Key submitAndLocate(ClientRequest request, ReplySink sink) {
        if (Programs.isProgram(request.operation())) {
            return ask(request, sink);
        }
        submit(request, sink);
        return request.key();
    }

    private Key ask(ClientRequest request, ReplySink sink) {
        Failed refusal = node.refusal();
        LaneLoop begun = data;
        if (refusal != null || begun == null) {
            sink.reply(refusal != null ? refusal : Failed.notApplied(ErrorCode.STARTING, "the node is starting"));
            return request.key();
        }
        if (!thread.isThis()) {
            return request.key();
        }
        long id = ++lastRequestId;
        sinks.put(id, sink);
        long nowMs = Clock.nowMs();
        ticks.meter.onAsked(nowMs);
        try {
            return begun.ask(nowMs, id, request);
        } catch (Throwable bug) {
            onBug(request, bug);
            return request.key();
        }
    }

    /** Passes a question for a shard's leader to a lane of this loop. For any thread. */
    public void askLeader(int lane, WatchMessage.Question question, Consumer<WatchMessage.Answer> sink) {
        context.runOnContext(here -> {
            if (data == null) {
                sink.accept(WatchMessage.Unanswered.UNAVAILABLE);
            } else {
                askers.put(++lastRequestId, sink);
                step(new ReplicationInput.AskLeader(lastRequestId, lane, question));
            }
        });
    }

    private void answerAsker(long requestId, WatchMessage.Answer answer) {
        try {
            Objects.requireNonNull(askers.remove(requestId)).accept(answer);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("the event loop of a watch or scan has stopped before its answer came");
        }
    }

    // ---- figures, for any thread, which may see slightly old values

    /**
     * The home and the number of live replicas of each shard of a lane. Null until this loop has started replication.
     */
    @Nullable
    ShardOutlook outlook(int lane) {
        LaneLoop begun = data;
        return begun == null ? null : begun.outlook(lane);
    }

    /** The lanes that run on this event loop; empty until the node has joined a cluster. */
    public List<LaneMachine> machines() {
        LaneLoop begun = data;
        return begun == null ? List.of() : begun.machines();
    }

    public int sum(ToIntFunction<LaneMachine> figure) {
        return machines().stream().mapToInt(figure).sum();
    }

    /** Loops beyond the number of lanes have no machine, and are steady as soon as they have begun. */
    public boolean isSteady() {
        return data != null
                && machines().stream().allMatch(machine -> machine.outlook().isSteady());
    }

    public boolean hasWarmedUp() {
        return data != null
                && machines().stream().allMatch(machine -> machine.outlook().hasWarmedUp());
    }

    boolean isCatchingUp() {
        LaneLoop begun = data;
        return begun != null && begun.isCatchingUp(Clock.nowMs());
    }

    public int operationsInFlight() {
        LaneLoop begun = data;
        // A node that stops waits for these, and so for the replies that its links still owe.
        return sum(LaneMachine::operationsInFlight)
                + (begun == null ? 0 : begun.waitingWrites())
                + (outbox.hasUnsentReplies() ? 1 : 0);
    }

    /** The longest delay of this loop since the last call. */
    public long takeLagMs() {
        return ticks.takeLagMs(Clock.nowMs());
    }

    public long sentBytes() {
        return outbox.sentBytes();
    }

    public long sharedReads() {
        LaneLoop begun = data;
        return begun == null ? 0 : begun.sharedReads();
    }

    public long cacheBytes() {
        return store == null ? 0 : store.cache().sizeBytes();
    }

    public long cacheHits() {
        return store == null ? 0 : store.cache().hits();
    }

    public long cacheMisses() {
        return store == null ? 0 : store.cache().misses();
    }

    public long count(Event event) {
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

    /**
     * Ends the process after a lane has thrown. The exception may have left its state half updated, so going on could
     * corrupt data.
     */
    void onBug(Object input, Throwable bug) {
        LOG.error("internal error in replication at {}: exiting to restart", input, bug);
        node.onBug(bug);
    }

    /** Queues an input that another event loop passes to this one, in the order of the calls. For any thread. */
    public void receive(LoopInput input) {
        handed.add(input);
        wake();
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            context.runOnContext(here -> takeHandedFor(TurnBudget.TURN_MS));
        }
    }

    @Override
    public void takeHanded() {
        takeHandedFor(Integer.MAX_VALUE);
    }

    /** Other loops may add inputs as fast as this one takes them, which must not keep it from its sockets. */
    private void takeHandedFor(long maxMs) {
        long untilMs = Clock.nowMs() + maxMs;
        LaneLoop begun = Objects.requireNonNull(data, "handed something before all loops had begun");
        for (LoopInput input = handed.poll(); input != null; input = handed.poll()) {
            long nowMs = Clock.nowMs();
            try {
                begun.take(nowMs, input);
            } catch (Throwable bug) {
                onBug(input, bug);
            }
            if (nowMs >= untilMs) {
                Contexts.afterSockets(context, () -> takeHandedFor(maxMs));
                return;
            }
        }
        woken.set(false);
        if (!handed.isEmpty()) {
            wake();
        }
    }

    @Override
    public void hand(int loop, LoopInput input) {
        node.hand(loop, input);
    }

    @Override
    public void answer(long requestId, ClientReply reply) {
        ReplySink sink = sinks.remove(requestId);
        if (sink == null) {
            return;
        }
        ticks.meter.onAnswered(Clock.nowMs());
        try {
            sink.reply(reply);
        } catch (Throwable bug) {
            // This runs inside a machine's step, which must go on. If the door has submitted another request meanwhile,
            // and a machine has thrown at that, submit() has ended the process already.
            DoorBugs.log("a client of loop " + number, bug);
        }
    }

    /** A client's reply needs nothing here: {@link LaneLoop} delivers it by calling {@link #answer}. */
    @Override
    public void perform(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.Send(NodeId to, ReplicationMessage message) -> {
                clocks.before(to, message, node.broker().clock(), node.broker());
                outbox.send(to, message);
            }
            case ReplicationEffect.Reply _,
                    ReplicationEffect.Prolonged _,
                    ReplicationEffect.Request _,
                    ReplicationEffect.Overwritten _ -> {}
            case ReplicationEffect.LeaderAnswered(long id, var answer) -> answerAsker(id, answer);
            case ReplicationEffect.Store write -> store().submit(write);
            case ReplicationEffect.Load(long loadId, Key key) -> store().load(loadId, key);
            case ReplicationEffect.WriteNotes write -> store().notes.write(write);
            case ReplicationEffect.WriteJournals write -> store().notes.write(write);
            case ReplicationEffect.SyncDeferred _ -> store().syncDeferred();
            case ReplicationEffect.Resume(long id) -> outbox.beforeFlush(() -> step(new ReplicationInput.Resumed(id)));
            case ReplicationEffect.RunOnWorker(long id, var task) ->
                Objects.requireNonNull(programs).run(id, task);
            case ReplicationEffect.Drop drop -> store().drop(drop);
            case ReplicationEffect.ReadNotes read -> store().notes.read(read);
            case ReplicationEffect.Scan scan -> store().scan(scan, this::step);
            case ReplicationEffect.ReadHashes read -> step(store().hashes(read));
            case ReplicationEffect.Rehash rehash -> store().rehash(rehash, this::step);
            case StreamEffect stream -> node.streams().perform(stream);
            case ReplicationEffect.Logged(var news) -> node.onLogged(news);
            case ReplicationEffect.OfCut cut -> store().pins.perform(cut);
            case ReplicationEffect.RingBehind behind -> LOG.debug("a peer acts under a newer ring: {}", behind);
            case ReplicationEffect.Settled(int lane, long epoch) -> node.onSettled(lane, epoch);
            case ReplicationEffect.Merged() -> node.onMerged();
            case ReplicationEffect.Rebuilt(int shard, long epoch) -> node.onRebuilt(shard, epoch);
            case ReplicationEffect.Trace(Event event, int shard) -> Objects.requireNonNull(events.get(event))[0]++;
        }
    }

    boolean areLinksBusy() {
        return budget.peers().usedBytes() > MAX_PUBLISHED_BYTES / 2;
    }

    void onStoreTrouble() {
        node.onStoreTrouble();
    }

    void forget(SlotRange slots) {
        store().cache().forgetSlots(slots.first(), slots.end());
    }

    private void onTick() {
        int nextMs = ticks.onTick(Clock.nowMs(), Objects.requireNonNull(data)::hasClients, isCatchingUp());
        // A periodic timer would make up for every tick that it has missed, just when the loop has no time.
        tickTimer = vertx.setTimer(nextMs, timer -> onTick());
        ofClients.onTick(Clock.nowMs());
        step(new ReplicationInput.Tick(Clock.wallMs()));
        tellBroker(new BrokerInput.Tick());
        cacheRefusals.onTick(machines());
        stalls.onTick(count(Event.STOOD_STILL));
        Room left = store().room();
        if (left != room) {
            if (number == 0 && room == Room.AMPLE) {
                LOG.warn("the disk is full: this node refuses writes that add data. Delete keys or enlarge the volume");
            } else if (number == 0 && left == Room.AMPLE) {
                LOG.info("the disk has room again");
            }
            room = left;
            step(left == Room.AMPLE ? new ReplicationInput.DiskFreed() : new ReplicationInput.DiskFull(left));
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
        clocks.forget(link.peer);
        tellBroker(new BrokerInput.LinkOpened(link.peer));
        step(new ReplicationInput.LinkOpened(link.peer));
    }

    @Override
    public void onClosed(PeerLink link) {
        if (outbox.close(link)) {
            clocks.forget(link.peer);
            tellBroker(new BrokerInput.LinkClosed(link.peer));
            step(new ReplicationInput.LinkClosed(link.peer));
        }
    }

    @Override
    public void onMessage(NodeId from, ReplicationMessage message) {
        if (message instanceof ReplicationMessage.ForBroker(byte[] encoded)) {
            node.broker().step(new BrokerInput.Received(from, BrokerMessage.decode(encoded)));
        } else {
            step(new ReplicationInput.Received(from, message));
        }
    }

    @Override
    public boolean send(NodeId to, BrokerMessage message) {
        boolean mayLeave = message.published() == null || outbox.waitingBytes(to) < MAX_PUBLISHED_BYTES;
        return mayLeave && outbox.send(to, new ReplicationMessage.ForBroker(message.encode()));
    }

    /** All loops hear of time and links, so only the first passes it on. */
    private void tellBroker(BrokerInput input) {
        if (number == 0) {
            node.broker().step(input);
        }
    }

    StoreAccess store() {
        return Objects.requireNonNull(store, "no store yet");
    }

    /** Makes this loop's lanes use a new ring and new bucket settings. */
    public void adopt(CurrentRing founded) {
        int nodes = founded.ring().nodes().size();
        outbox.keepTexts(founded.has(Feature.TEXTS_OF_LINKS) ? SentTexts.roomBytes(nodes) : 0);
        // Most reports of a barrier change nothing for the lanes, each of which would look at every shard.
        ReplicationInput rows = Rows.of(founded.ring(), founded.state());
        if (data != null && !rows.equals(adopted)) {
            adopted = rows;
            store().adopt(founded.buckets());
            step(rows);
        }
    }

    private void onFlushed() {
        LaneLoop begun = data;
        if (begun != null) {
            begun.onFlushed();
        }
    }

    private long syncedCommit() {
        return store == null ? 0 : store.syncedCommit();
    }
}
