package dev.kvorum.sim.world;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.lane.ClockSender;
import dev.kvorum.core.node.lane.LaneLoop;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.node.link.FrameWriter;
import dev.kvorum.core.overload.BackgroundScheduler;
import dev.kvorum.core.overload.ClientMeter;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.turn.Scheduler;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * One event loop of a simulated node. It passes inputs to the lanes of its {@link LaneLoop}, and sends the messages and
 * does the disk reads and writes that they ask for. All messages to the same node that result from one input leave as
 * one frame.
 */
public final class Loop implements LaneLoop.Shell {

    private static final int LONGEST_TICK_MS = 40;
    private static final int MAX_RESUMPTIONS_IN_A_ROW = 100;

    final Pins pins;

    private final Node node;
    final Workers workers;
    private final World world;
    private final int number;
    private final Lanes lanes;
    private final LaneLoop data;
    private final BackgroundScheduler background;
    private final ClientMeter meter;
    private final FrameWriter[] frames;
    private final BitSet unsent = new BitSet();
    private final ClockSender clocks = new ClockSender(this::addForBroker);
    private final long begunMs;
    private final TreeMap<Long, Consumer<WatchMessage.Answer>> askers = new TreeMap<>();

    /** For each open write that may return values, the size of reply that needs no memory of its own. */
    private final TreeMap<Long, Long> freeBytes = new TreeMap<>();

    private long lastAskerId;
    private long[] homeSinceUs;
    private Decided known;
    private long lastHandedUs;
    private long tickDueMs;
    private int resumptionsInARow;

    Loop(Node node, int number, Lanes lanes, IntFunction<LaneMachine> machines, BackgroundScheduler background) {
        this.node = node;
        this.world = node.world();
        this.background = background;
        this.meter = new ClientMeter(node.nowMs());
        this.number = number;
        this.lanes = lanes;
        this.pins = new Pins(node, this);
        this.begunMs = node.nowMs();
        this.workers = new Workers(node, new SplittableRandom(begunMs + number));
        this.data = new LaneLoop(number, lanes, machines, this);
        data.machines().forEach(machine -> machine.paceBy(background));
        data.machines().forEach(machine -> machine.chargeTo(workers));
        data.chargeTo(workers);
        // No planted bug needs spent turns.
        if (world.settings().flaws().equals(WorldSettings.Flaws.NONE) && !world.isSteady()) {
            var turns = new SpentTurns(node, new SplittableRandom(begunMs + number), this::step);
            data.machines().forEach(machine -> machine.scheduleBy(turns));
        }
        this.frames = new FrameWriter[world.nodes().size()];
        Arrays.setAll(frames, _ -> new FrameWriter());
        this.homeSinceUs = new long[node.ring().shards()];
        Arrays.fill(homeSinceUs, world.schedule().nowUs());
        this.known = node.decided();
    }

    /** The lanes that run on this event loop. */
    public List<LaneMachine> machines() {
        return data.machines();
    }

    ShardOutlook outlook(int lane) {
        return data.outlook(lane);
    }

    /** The node's event loop that serves the shard. */
    Loop ofShard(int shard) {
        return node.loop(lanes.loopOf(lanes.of(shard)));
    }

    void begin() {
        tick();
        if (number == 0) {
            endWindowLater();
        }
    }

    /** Simulated work takes no CPU time, so only latency and pauses lower the share of background work. */
    private void endWindowLater() {
        node.later(BackgroundScheduler.WINDOW_MS * 1_000L, () -> {
            int before = background.sharePerMille();
            if (node.decided().state().history().running() != null) {
                background.onRingChanging();
            }
            background.endWindow(node.nowMs(), new BackgroundScheduler.Cpu(1_000, false));
            if (background.sharePerMille() != before) {
                node.authority().step(new AuthorityGroupInput.BackgroundShare(background.sharePerMille()));
            }
            endWindowLater();
        });
    }

    private void tick() {
        long beforeMs = meter.tickedMs();
        ClientMeter.Sample sample = meter.onTick(node.nowMs(), LONGEST_TICK_MS);
        if (data.hasClients(beforeMs)) {
            background.onClients(node.nowMs(), sample);
        }
        if (number == 0) {
            node.stalls().onTick(node.nowMs());
        }
        step(new ReplicationInput.Tick(node.wallMs()));
        for (LaneMachine machine : data.machines()) {
            if (!machine.clocks().isInDoubt(node.nowMs())) {
                world.witness().onTime(machine.clocks(), node.nowMs());
            }
        }
        OutlierShell outliers = node.outliers();
        if (outliers != null) {
            outliers.onLate(node.nowMs() - tickDueMs);
        }
        long nextUs = node.tickUs();
        tickDueMs = node.nowMs() + nextUs / 1_000;
        node.later(nextUs, this::tick);
    }

    /** Called when a request of a client arrives on this event loop. */
    void ask(long requestId, ClientRequest request) {
        showDoubts();
        Operation operation = request.operation();
        if (ReplyLimit.appliesTo(operation) && world.healing().has(Feature.REPLY_ROOM)) {
            freeBytes.put(requestId, 4_096 + operation.sizeBytes() + 256L * operation.weight());
        }
        meter.onAsked(node.nowMs());
        world.costs().begin(node.index(), Costs.Part.LANES);
        data.ask(node.nowMs(), requestId, request);
        world.costs().end();
        flush();
    }

    /** Passes a question for a shard's leader to its lane. There is no answer if the process ends first. */
    public static void askLeader(Node node, WatchMessage.Question question, Consumer<WatchMessage.Answer> sink) {
        node.later(node.handUs(), () -> {
            Lanes lanes = node.loop(0).lanes;
            int lane = lanes.of(node.ring().shardOf(question.slots().first()));
            Loop loop = node.loop(lanes.loopOf(lane));
            loop.askers.put(++loop.lastAskerId, sink);
            loop.step(new ReplicationInput.AskLeader(loop.lastAskerId, lane, question));
        });
    }

    /** Passes an input from another thread to all lanes of the node. Those for one loop keep their order. */
    public static void tellAll(Node node, ReplicationInput input) {
        node.loops().forEach(loop -> node.later(loop.handInOrderUs(), () -> loop.step(input)));
    }

    private long handInOrderUs() {
        long nowUs = world.schedule().nowUs();
        lastHandedUs = Math.max(lastHandedUs, nowUs + node.handUs());
        return lastHandedUs - nowUs;
    }

    private void answerAsker(long requestId, WatchMessage.Answer answer) {
        var sink = Objects.requireNonNull(askers.remove(requestId), "a question is answered twice");
        node.later(node.handUs(), () -> sink.accept(answer));
    }

    void step(ReplicationInput input) {
        if (number == 0) {
            node.broker().onLoopInput(input);
        }
        if (input instanceof ReplicationInput.LinkOpened(NodeId peer)) {
            clocks.forget(peer);
        }
        switch (input) {
            case ReplicationInput.RingChanged ignored -> becomeHomeOfChanged(node.decided());
            case ReplicationInput.Received(var from, ReplicationMessage message) -> {
                if (lanes.loopOf(Lane.of(message.id(), lanes.count())) == number) {
                    world.witness().onReceived(node, world.indexOf(from), message);
                }
            }
            case ReplicationInput.Tick ignored -> {}
            case HashesRead read -> world.tell(node, () -> "<- " + read.hashes().size() + " hashes for " + read.id());
            default -> world.tell(node, () -> "<- " + input);
        }
        showDoubts();
        world.costs().begin(node.index(), Costs.Part.LANES);
        data.take(node.nowMs(), input);
        world.costs().end();
        showDoubts();
        flush();
    }

    /** A real event loop takes no other input while it is resumed, so it would hang where time passes here. */
    private void resume(long id) {
        int inARow = resumptionsInARow + 1;
        if (inARow > MAX_RESUMPTIONS_IN_A_ROW) {
            throw new Violation("turn: " + node + " is resumed endlessly, which would block its event loop");
        }
        step(new ReplicationInput.Resumed(id));
        resumptionsInARow = inARow;
    }

    private void showDoubts() {
        for (LaneMachine machine : data.machines()) {
            if (!machine.clocks().isSure()) {
                world.witness().onUnsure(machine.clocks().clusterMs(node.nowMs()), node.nowMs() - begunMs);
            }
        }
    }

    // ---- other loops of the node

    @Override
    public void hand(int loop, LoopInput input) {
        node.loop(loop).receive(input);
    }

    /**
     * Takes an input from another event loop of the same node. Inputs arrive in order, but after a random delay,
     * because this loop may be busy.
     */
    private void receive(LoopInput input) {
        node.later(handInOrderUs(), () -> {
            switch (input) {
                case LoopInput.ForLane handed -> step(handed.aged(node.nowMs()));
                case LoopInput.Answer _, LoopInput.Prolonged _, LoopInput.DroppedWrite _ -> {
                    data.take(node.nowMs(), input);
                    flush();
                }
            }
        });
    }

    /**
     * Sends the answer to a client. The checkers are not told here, because the event loop that computed the answer has
     * told them already.
     */
    @Override
    public void answer(long requestId, ClientReply reply) {
        Long free = freeBytes.remove(requestId);
        Violation.unless(
                free == null || reply.heapBytes() <= free + workers.replyRoomBytes(),
                "L7: %s has kept no memory for the reply to a write",
                node);
        meter.onAnswered(node.nowMs());
        node.reply(requestId, reply);
    }

    /**
     * Records that another node may have been the home of this event loop's shards until now, for example while this
     * node was paused. From now on, the run fails if this node overwrites a key without replacing the values
     * acknowledged so far. So the node has to read them from other replicas first.
     */
    void becomeHomeAnew() {
        Arrays.fill(homeSinceUs, world.schedule().nowUs());
    }

    private void becomeHomeAnew(int lane) {
        for (int shard = lane; shard < homeSinceUs.length; shard += lanes.count()) {
            homeSinceUs[shard] = world.schedule().nowUs();
        }
    }

    private void becomeHomeOfChanged(Decided decided) {
        boolean anew = decided.hasWeakerWrites(known)
                || homeSinceUs.length < decided.ring().shards();
        homeSinceUs = Arrays.copyOf(homeSinceUs, decided.ring().shards());
        for (int shard = 0; shard < homeSinceUs.length; shard++) {
            long epoch = decided.ring().entry(shard).epoch();
            if (anew || epoch != known.ring().entry(shard).epoch()) {
                homeSinceUs[shard] = world.schedule().nowUs();
            }
        }
        known = decided;
    }

    @Override
    public void perform(ReplicationEffect effect) {
        world.witness().onEffect(effect);
        switch (effect) {
            case ReplicationEffect.Send(var to, ReplicationMessage message) -> send(to, message);
            case ReplicationEffect.Reply reply -> world.witness().onReply(node, reply.reply());
            case ReplicationEffect.LeaderAnswered(long id, var answer) -> answerAsker(id, answer);
            case ReplicationEffect.Store store -> store(store);
            case ReplicationEffect.Prolonged _ -> {}
            case ReplicationEffect.Request(var _, ClientRequest request) ->
                world.witness()
                        .onRequest(node, request.key().slot(), ((Operation.Participate) request.operation()).message());
            case ReplicationEffect.Overwritten(Key key, KvObject object) -> onOverwritten(key, object);
            case ReplicationEffect.Load(long loadId, Key key) -> load(loadId, key);
            case ReplicationEffect.Scan scan ->
                node.later(node.disk().readUs() + 20 + world.witness().delayUs(scan), () -> scan(scan));
            case ReplicationEffect.WriteNotes write -> node.disk().notes.write(write, this::step);
            case ReplicationEffect.WriteJournals write -> node.disk().notes.write(write, this::step);
            case ReplicationEffect.SyncDeferred _ -> node.disk().endDeferral();
            case ReplicationEffect.ReadNotes read -> node.disk().notes.read(read, this::step);
            case ReplicationEffect.Resume(long id) -> node.later(50, () -> resume(id));
            case ReplicationEffect.RunOnWorker(long id, var task) ->
                workers.run(task, () -> step(new ReplicationInput.Resumed(id)));
            case ReplicationEffect.Drop drop -> drop(drop);
            case ReplicationEffect.ReadHashes read -> readHashes(read);
            case ReplicationEffect.Rehash rehash -> node.later(node.disk().readUs() + 20, () -> rehash(rehash));
            case StreamEffect.Pull pull -> {
                world.witness().onPull(node, pull.source(), pull.slots());
                node.streams().perform(pull);
            }
            case StreamEffect stream -> node.streams().perform(stream);
            case ReplicationEffect.Logged(var news) -> world.witness().onLogged(node, news);
            case ReplicationEffect.OfCut cut -> pins.perform(cut);
            case ReplicationEffect.RingBehind behind -> world.tell(node, behind::toString);
            case ReplicationEffect.Settled(int lane, long epoch) -> node.take(new NodeInput.LaneSettled(lane, epoch));
            case ReplicationEffect.Merged() -> node.take(new NodeInput.LaneMerged());
            case ReplicationEffect.Rebuilt(int shard, long epoch) -> onRebuilt(shard, epoch);
            case ReplicationEffect.Trace(Event event, int shard) -> onTrace(event, shard);
        }
    }

    private void onRebuilt(int shard, long epoch) {
        world.tell(node, () -> "has copied or deleted shard " + shard + " at epoch " + epoch);
        node.disk().notes.onReported(shard, epoch);
        world.witness().onRebuilt(node, shard, epoch);
        // The report passes to another thread, so a crash can come before it leaves.
        node.later(20, () -> node.authority().step(new AuthorityGroupInput.Rebuilt(shard, epoch)));
    }

    private void onTrace(Event event, int shard) {
        switch (event) {
            case TOOK_OVER -> homeSinceUs[shard] = world.schedule().nowUs();
            case ACTOR_RENEWED -> becomeHomeAnew(lanes.of(shard));
            case WRITE_STAGED ->
                node.disk().notes.onStaged(shard, known.ring().entry(shard).epoch());
            default -> {}
        }
        world.record(event);
        world.tell(node, () -> event + " shard " + shard);
    }

    // ---- disk

    private void drop(ReplicationEffect.Drop drop) {
        node.requireNoIngestion(drop.slots());
        node.disk().drop(drop, this::step);
    }

    private void store(ReplicationEffect.Store store) {
        node.requireNoIngestion(SlotRange.ofSlot(store.key().slot()));
        if (store.object().isAbsent()) {
            world.witness().onRemove(node, store.key(), node.disk().newest(store.key()));
        } else {
            witness(store.key(), store.object());
        }
        Violation.unless(
                !store.keepsValue() || Renewal.holds(node.disk().newest(store.key()), store.object()),
                "L17: %s stores a head of %s without its value",
                node,
                store.key());
        String what = store.keepsValue() ? "store head " : "store ";
        world.tell(node, () -> what + store.storeId() + " " + store.key() + " = " + store.object());
        node.disk()
                .submit(new Disk.Write(
                        this,
                        store.storeId(),
                        store.key(),
                        store.object().encode(),
                        store.durability(),
                        store.hashChange()));
    }

    private void onOverwritten(Key key, KvObject object) {
        if (world.isLed(key)) {
            world.witness().onReplacedInRound(key, object);
        } else {
            witness(key, object);
        }
    }

    private void witness(Key key, KvObject object) {
        world.witness().onStore(node, key, object, homeSinceUs[node.ring().shardOf(key.slot())]);
    }

    private void load(long loadId, Key key) {
        long delayUs = node.disk().readUs();
        if (delayUs == 0) {
            step(loaded(loadId, key));
        } else {
            node.later(delayUs, () -> step(loaded(loadId, key)));
        }
    }

    private ReplicationInput loaded(long loadId, Key key) {
        if (node.disk().failsRead()) {
            return node.has(ShellFlaw.FAILED_READ_IS_ABSENT)
                    ? new ReplicationInput.Loaded(loadId, KvObject.ABSENT)
                    : new ReplicationInput.LoadFailed(loadId);
        }
        return new ReplicationInput.Loaded(loadId, node.disk().object(key));
    }

    private void scan(ReplicationEffect.Scan scan) {
        if (node.disk().failsRead()) {
            step(new ReplicationInput.ScanFailed(scan.scanId()));
            return;
        }
        List<Key> page = node.disk().page(scan.slots().first(), scan.slots().end() - 1, scan.after());
        List<ReplicationMessage.StoredObject> objects = new ArrayList<>(page.size());
        page.forEach(key ->
                objects.add(new ReplicationMessage.StoredObject(key, node.disk().object(key))));
        var end = node.disk().isLastPage(page) ? ReplicationMessage.End.LAST : ReplicationMessage.End.MORE;
        step(new ReplicationInput.Scanned(scan.scanId(), objects, end));
    }

    private void readHashes(ReplicationEffect.ReadHashes read) {
        step(new HashesRead(read.id(), node.disk().visible().tree().hashes(read.ranges())));
    }

    private void rehash(ReplicationEffect.Rehash rehash) {
        step(
                node.disk().failsRead()
                        ? new ReplicationInput.ScanFailed(rehash.id())
                        : new Rehashed(rehash.id(), node.disk().visible().rehash(rehash.slots())));
    }

    // ---- frames

    private void send(NodeId to, ReplicationMessage message) {
        int peer = world.indexOf(to);
        world.witness().onSent(node, peer, message);
        long delayUs = world.witness().delayUs(message);
        if (delayUs == 0) {
            addToFrame(peer, to, message);
        } else {
            node.later(delayUs, () -> {
                addToFrame(peer, to, message);
                flush();
            });
        }
    }

    void sendForBroker(NodeId to, BrokerMessage message) {
        addForBroker(to, message);
        flush();
    }

    private boolean addForBroker(NodeId to, BrokerMessage message) {
        addToFrame(world.indexOf(to), to, new ReplicationMessage.ForBroker(message.encode()));
        return true;
    }

    private void addToFrame(int peer, NodeId to, ReplicationMessage message) {
        if (node.links().reaches(peer, to)) {
            clocks.before(to, message, node.broker().clock(), node.broker());
            world.costs().onSent(node.index(), Costs.Part.LANES, 1, 0);
            int formerBytes = frames[peer].sizeBytes();
            frames[peer].add(message, node.links().texts(peer, number));
            world.witness().onEncoded(message, frames[peer].sizeBytes() - formerBytes);
            unsent.set(peer);
        }
    }

    private void flush() {
        for (int peer = unsent.nextSetBit(0); peer >= 0; peer = unsent.nextSetBit(peer + 1)) {
            long commit = node.authority().volume().synced();
            node.links().send(peer, frames[peer].finish(node.nowMs(), node.wallMs(), commit));
        }
        unsent.clear();
        resumptionsInARow = 0;
        data.onFlushed();
    }

    void receive(NodeId from, FrameReader reader) {
        reader.drain(node.nowMs(), message -> {
            if (message instanceof ReplicationMessage.ForBroker(byte[] encoded)) {
                node.broker().step(new BrokerInput.Received(from, BrokerMessage.decode(encoded)));
            } else {
                step(new ReplicationInput.Received(from, message));
            }
        });
    }

    /** Lets a quarter of a loop's programs wait for up to 5 ms, as if its turn were spent. */
    private record SpentTurns(Node node, SplittableRandom luck, Consumer<ReplicationInput> lanes) implements Scheduler {

        @Override
        public boolean hasTime() {
            return luck.nextInt(4) > 0;
        }

        @Override
        public void resumeLater(long id, ClientRequest request) {
            node.later(luck.nextInt(50, 5_000), () -> lanes.accept(new ReplicationInput.Resumed(id)));
        }
    }
}
