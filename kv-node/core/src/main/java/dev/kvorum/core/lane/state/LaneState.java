package dev.kvorum.core.lane.state;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.explain.Explanations;
import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationEffect.Trace;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.lane.state.slowstart.SlowStart;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.redis.Subscriptions;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.turn.Deferrals;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The state that all parts of one lane share: the time, the ring, the live nodes and the node's standing. Also collects
 * their effects, and issues timestamps and ids for requests and writes.
 */
public final class LaneState implements ShardOutlook, Host {

    public final NodeId self;
    public final Lane lane;
    public final ReplicationConfig config;
    public final Timers timers = new Timers();
    public final Deferrals deferrals = new Deferrals(this::nextId);
    public final LoopStalls stalls = new LoopStalls();
    public final Clocks clocks = new Clocks();
    public final Charges charges = new Charges();
    public UnansweredReads unansweredReads = new UnansweredReads();
    public Audience audience = Audience.NOBODY;
    public Evicting evicting = (_, _) -> Evicting.Verdict.PROCEED;
    public final Homes homes;
    public final Links links;
    public final Horizons horizons = new Horizons();
    /** The buckets whose expiries some client tracks by prefix, in a shard that this lane leads. */
    public final BitSet trackedExpiries = new BitSet();

    /** The buckets whose cleared values are being deleted, in a shard that this lane leads. */
    public final BitSet beingCleared = new BitSet();

    public final ChangeRecorder recorder = new ChangeRecorder(this);
    public final SlotHashes hashes;
    public final Throttle throttle;
    public final FullDisks disks;
    public final SlowStart slowStart;
    public final Explanations explanations;

    private final WarmUp warmUp = new WarmUp();

    private final RandomGenerator random;
    private Consumer<? super ReplicationEffect> out = LaneState::outsideStep;
    private IntFunction<Scripts> scripts = Host.PLAIN::scripts;
    private long nowMs;

    private @Nullable Table table;
    private LiveView view = LiveView.ALONE;
    private Standing standing = Standing.STARTING;
    private Pace pace = Pace.WARMING_UP;
    private Speed speed = Speed.NORMAL;

    private final long session;
    private long actor;
    private long sequence;
    private long lastHlc;
    private long lastId;

    public LaneState(NodeId self, ReplicationConfig config, Lane lane, RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.lane = lane;
        this.links = new Links(this, lane.lanes());
        this.homes = new Homes(self, lane);
        this.hashes = new SlotHashes(this, lane);
        this.throttle = new Throttle(config.repair().bytesPerSecond(), lane.lanes());
        this.disks = new FullDisks(self);
        this.slowStart = new SlowStart(config.slowStart());
        this.explanations = new Explanations(self, () -> nowMs * 1_000);
        this.random = random;
        this.session = random.nextLong();
        this.actor = session;
        this.lastId = random.nextLong() >>> 2;
    }

    @Override
    public BucketSettings settings(Key key) {
        return table().settings(key);
    }

    @Override
    public boolean has(Feature feature) {
        return table().has(feature);
    }

    @Override
    public int maxSparseBytes(int bucket) {
        return audience.maxSparseBytes(bucket);
    }

    @Override
    public long patternSteps(int bucket) {
        return audience.patternSteps(bucket);
    }

    @Override
    public long receivers(int bucket, byte[] channel) {
        return audience.receivers(bucket, channel);
    }

    @Override
    public Subscriptions subscriptions(int bucket) {
        return audience.subscriptions(bucket);
    }

    /** Whether some leader must delete expired values at once, and no sweep may remove them. */
    public boolean announcesAnyExpiries() {
        return audience.wantsEvents() || !trackedExpiries.isEmpty();
    }

    public boolean announcesExpiries(int bucket) {
        return trackedExpiries.get(bucket) || (audience.wantsEvents() && audience.wantsExpiries(bucket));
    }

    /** What is known of the client of a request that is about to be forwarded or proposed (rule C7). */
    public Presence.State presence(ClientRequest request) {
        Presence client = request.presence();
        return client == null ? Presence.State.PRESENT : client.state(nowMs, stalls);
    }

    public void beginStep(long stepNowMs, Consumer<? super ReplicationEffect> sink) {
        out = sink;
        nowMs = stepNowMs;
        // Nobody can have replaced the only node of a cluster.
        if (warmUp.step(stepNowMs) && (table == null || table.ring().nodes().size() > 1)) {
            trace(Event.STOOD_STILL, -1);
            fall();
        }
        slowStart.step(stepNowMs, pace);
        findPace();
    }

    /**
     * Called when this node paused or was suspected of being dead, so another node may have been the home of its
     * shards. This node must be backed again, and reread keys before overwriting them. It also restarts its warm-up,
     * because the pause may recur.
     */
    public void fall() {
        homes.takeOverAllAgain();
        homes.endAllTenures();
        warmUp.fall(nowMs);
        findPace();
    }

    private void findPace() {
        Pace former = pace;
        pace = warmUp.isSteady() && !disks.givesUpHomes(nowMs) ? Pace.STEADY : Pace.WARMING_UP;
        if (pace == Pace.STEADY && table != null && standing != Standing.STARTING) {
            if (table.has(Feature.SLOW_START)) {
                pace = slowStart.pace(view.paces());
            } else {
                slowStart.skip();
            }
        }
        if (slowStart.isRunning() && disks.givesUpHomes(nowMs)) {
            // It would stand still for as long as the disk is full, and a rolling restart would wait for it.
            slowStart.skip();
        }
        if (speed != Speed.NORMAL) {
            pace = Pace.STEPPED_BACK;
        }
        if (disks.isExhausted() && table != null && table.has(Feature.EXHAUSTED_DISKS)) {
            pace = Pace.EXHAUSTED;
        }
        if (pace != former) {
            findHomes();
        }
    }

    public void becomeSpeed(Speed next) {
        speed = next;
        if (next == Speed.NORMAL) {
            slowStart.restart();
        } else {
            slowStart.skip();
        }
        findPace();
        links.tellPace();
    }

    public Speed speed() {
        return speed;
    }

    public void endStep() {
        out = LaneState::outsideStep;
    }

    private static void outsideStep(ReplicationEffect effect) {
        throw new IllegalStateException("an effect outside a step: " + effect);
    }

    public void emit(ReplicationEffect effect) {
        explanations.onEffect(effect);
        out.accept(effect);
    }

    public void trace(Event event, int shard) {
        out.accept(new Trace(event, shard));
    }

    public void send(NodeId to, ReplicationMessage message) {
        explanations.onSent(to, message);
        out.accept(new ReplicationEffect.Send(to, message));
    }

    public long nowMs() {
        return nowMs;
    }

    public int remainingMs(long deadlineMs) {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, deadlineMs - nowMs));
    }

    /** The time of the cluster's clock ({@link Clocks}), in milliseconds since 1970. Expiry is set and judged by it. */
    public long wallMs() {
        return clocks.clusterMs(nowMs);
    }

    /**
     * The time by which values expire in a shard that has reached this time (rule 9). A small lead may be a difference
     * between the nodes, and counts, so that time does not fall with a change of leader.
     */
    public long expiryTime(long shardTime) {
        return Hlc.millis(shardTime) > wallMs() + ClockReading.SAME_MS && table().has(Feature.MEDIAN_CLOCK)
                ? Hlc.next(wallMs(), -1)
                : shardTime;
    }

    /**
     * A new timestamp of the lane's clock, later than {@code above} and all that the lane has issued. Timestamps far
     * ahead of the cluster's clock are left out: they come from a wrong clock, and would spread to every key.
     */
    public long nextHlc(long above) {
        lastHlc = Hlc.next(wallMs(), Math.max(unlessFarAhead(lastHlc), unlessFarAhead(above)));
        return lastHlc;
    }

    private long unlessFarAhead(long hlc) {
        return Hlc.leadMs(wallMs(), Hlc.millis(hlc)) == 0 ? hlc : 0;
    }

    public boolean isOwn(Dot dot) {
        return dot.actor() == actor;
    }

    public Dot nextDot() {
        return new Dot(actor, ++sequence);
    }

    /**
     * Switches to a new actor. Needed after a failed disk write: a vector entry covers all lower numbers, so the next
     * write under the old actor would falsely mark the lost one as seen. Also needed when a client's forged context
     * includes numbers that were never issued.
     */
    public void renewActor() {
        actor = random.nextLong();
        sequence = 0;
        homes.takeOverAllAgain();
        trace(Event.ACTOR_RENEWED, lane.number());
    }

    @Override
    public Scripts scripts(int bucket) {
        return scripts.apply(bucket);
    }

    public void runScriptsBy(IntFunction<Scripts> ofBucket) {
        scripts = ofBucket;
    }

    public long session() {
        return session;
    }

    /**
     * A new id for a request to another node or the disk. Ids start at a random number, so that answers to an earlier
     * process are not mistaken for current ones. Each id also encodes which lane gets the answer ({@link Lane#of}).
     */
    public long nextId() {
        lastId = lane.next(lastId);
        return lastId;
    }

    public long lastId() {
        return lastId;
    }

    // ---- ring, view, standing

    public boolean hasRing() {
        return table != null;
    }

    public Table table() {
        return Objects.requireNonNull(table, "no ring yet");
    }

    public Ring ring() {
        return table().ring();
    }

    public int shardOf(Key key) {
        return ring().shardOf(key.slot());
    }

    public ShardEntry entry(int shard) {
        return table().row(shard).entry();
    }

    /** Whether this node is a complete replica of the shard, which it must be to coordinate, vote or be copied from. */
    public boolean isComplete(int shard) {
        return table().isOwn(shard);
    }

    /**
     * Whether reads of the shard go to this node. When its replica has almost finished moving to another node, this
     * node still has all data but is no longer read.
     */
    public boolean isRead(int shard) {
        return table().isRead(shard);
    }

    public boolean mayCoordinate(int shard) {
        return isComplete(shard);
    }

    public String incomplete(int shard) {
        return "node " + self.shortName() + " is no complete replica of shard " + shard;
    }

    /** Whether the shard refuses requests, because acknowledged writes may be lost and no person has accepted that. */
    public boolean hasStopped(int shard) {
        return table().row(shard).loss() == Loss.POSSIBLE;
    }

    public LiveView view() {
        return view;
    }

    public Standing standing() {
        return standing;
    }

    /** Milliseconds since the latest of these events: this node started, paused, or was suspected by other nodes. */
    public long sinceFallMs() {
        return nowMs - warmUp.lastFallMs();
    }

    Pace pace() {
        return pace;
    }

    public boolean isDiskFull() {
        return disks.isOwnFull();
    }

    public boolean isDiskFull(NodeId node) {
        return disks.isFull(node, nowMs);
    }

    public void becomeStanding(Standing next) {
        if (standing == Standing.STARTING) {
            warmUp.begin(nowMs);
            findPace();
        }
        standing = next;
        findHomes();
    }

    /** Switches to a new ring and bucket settings, and works out each shard's home again. */
    public void becomeTable(Table next) {
        Table former = table;
        table = next;
        clocks.onFeatures(next::has);
        clocks.onRing(nowMs, next.ring().nodes().size(), node -> next.ring().node(node) != null);
        homes.resize(next.ring().shards());
        hashes.onRingChanged();
        List<Note> inherited = horizons.inherit(next.ring().layout(), lane);
        if (!inherited.isEmpty()) {
            emit(new ReplicationEffect.WriteNotes(nextId(), inherited));
        }
        if (former != null) {
            // Other nodes may have written under rings that this node missed, so reread keys before overwriting them.
            next.changedSince(former).forEach(homes::takeOverAgain);
            if (next.hasWeakerWrites(former)) {
                homes.takeOverAllAgain();
            }
        }
        findHomes();
    }

    public void changeView(List<LiveView.Sight> changes) {
        LiveView former = view;
        view = former.with(changes);
        slowStart.onPeersChanged(former.paces(), view.paces());
        findPace();
        BitSet shards = new BitSet();
        changes.forEach(sight -> table().shardsOf(sight.node()).forEach(shards::set));
        for (int shard = shards.nextSetBit(0); shard >= 0; shard = shards.nextSetBit(shard + 1)) {
            findHome(shard);
            if (homes.isSelf(shard) && hasReturned(entry(shard), former)) {
                homes.takeOverAgain(shard);
                trace(Event.TOOK_OVER, shard);
            }
        }
    }

    /** Whether a replica of the shard is reachable again. While it was cut off, it may have coordinated writes too. */
    private boolean hasReturned(ShardEntry entry, LiveView former) {
        for (NodeId replica : entry.replicas()) {
            if (view.isLive(replica) && !former.isLive(replica)) {
                return true;
            }
        }
        return false;
    }

    public boolean serves() {
        return coordinates() || standing == Standing.DRAINING;
    }

    public boolean coordinates() {
        return standing == Standing.VOTING || standing == Standing.MERGING;
    }

    public boolean votes() {
        return votes(standing);
    }

    /** Whether a node with this standing votes. */
    public boolean votes(Standing of) {
        return of == Standing.VOTING;
    }

    public boolean isLive(NodeId node) {
        return node.equals(self) ? coordinates() : view.isLive(node);
    }

    @Override
    public long homeRequests(int shard) {
        return homes.requests(shard);
    }

    @Override
    public int liveReplicas(int shard) {
        return table == null || !table.hasShard(shard)
                ? 0
                : live(table.row(shard).voters());
    }

    public int live(List<NodeId> nodes) {
        int live = 0;
        for (NodeId node : nodes) {
            live += isLive(node) ? 1 : 0;
        }
        return live;
    }

    @Override
    public boolean isSteady() {
        return warmUp.isSteady() && !slowStart.isRunning();
    }

    @Override
    public boolean hasWarmedUp() {
        return warmUp.isSteady();
    }

    @Override
    public Map<NodeId, Pace> livePeers() {
        return view.paces();
    }

    /** Whether a shard that a move has copied to this node may be reported now: see {@link SlowStart}. */
    public boolean admitsArrival(int shard) {
        int replicas = ring().shards() * ring().factor();
        return slowStart.admitsArrival(shard, replicas / (ring().nodes().size() * lane.lanes()));
    }

    private Pace paceOf(NodeId node) {
        return node.equals(self) ? pace : view.pace(node);
    }

    /**
     * The shard's home: the first complete replica that is live, in the order in which the ring lists them. Replicas
     * that are warming up, whose disk is full, or whose slow start has not reached the shard are chosen only if there
     * is no better one. Null if there is none at all.
     */
    @Override
    public @Nullable NodeId home(int shard) {
        return homes.of(shard);
    }

    /** A live replica that may reach the node, preferably in a third zone. The node itself if there is none. */
    public NodeId relayTo(NodeId node, int shard) {
        return table().row(shard).voters().stream()
                .filter(view()::isLive)
                .max(Comparator.comparingInt(replica -> table().zones(List.of(self, replica, node))))
                .orElse(node);
    }

    private void findHomes() {
        if (table == null) {
            return;
        }
        for (int shard = lane.number(); shard < table.ring().shards(); shard += lane.lanes()) {
            findHome(shard);
        }
    }

    private void findHome(int shard) {
        Row row = table().row(shard);
        homes.become(shard, firstOf(shard, row.voters()), nowMs());
    }

    private @Nullable NodeId firstOf(int shard, List<NodeId> replicas) {
        NodeId best = null;
        for (NodeId replica : replicas) {
            if (isLive(replica)
                    && (best == null
                            || paceOf(replica).rank(shard) > paceOf(best).rank(shard))) {
                best = replica;
            }
        }
        return best;
    }

    public Achieved achieved(List<NodeId> nodes, Durability durability, ShardEntry entry, Achieved.Repair repair) {
        int replicas = nodes.size() - table().row(entry.shard()).surplus(nodes);
        return new Achieved(replicas, table().zones(nodes), durability, entry.epoch(), repair);
    }
}
