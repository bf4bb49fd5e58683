package dev.kvorum.server.node;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.NodeEffect;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.NodeMachine;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.background.BackgroundShell;
import dev.kvorum.server.background.JobPace;
import dev.kvorum.server.backup.JobShell;
import dev.kvorum.server.backup.LogShell;
import dev.kvorum.server.backup.StoreWork;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.control.ControlLoop;
import dev.kvorum.server.control.EnrolmentShell;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.control.ProcessEnd;
import dev.kvorum.server.control.SharedGreetings;
import dev.kvorum.server.data.Cuts;
import dev.kvorum.server.data.LaneMachines;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.data.NodeLanes;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.door.BucketSizes;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.ClusterControl.Founding;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.LogStatus;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.door.RepairControl;
import dev.kvorum.server.door.ShardLeaders;
import dev.kvorum.server.log.StandardStreams;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.net.Endpoints;
import dev.kvorum.server.net.PeerTls;
import dev.kvorum.server.peer.PeerLinks;
import dev.kvorum.server.priming.Priming;
import dev.kvorum.server.resp.tools.stats.ServerReport;
import dev.kvorum.server.scan.BucketSizeWatch;
import dev.kvorum.server.scan.HomeScan;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.stream.StreamLimits;
import dev.kvorum.server.stream.Streams;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.volume.StoreOpening;
import dev.kvorum.server.volume.StoreTrouble;
import dev.kvorum.server.volume.VolumeWatch;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node from start to stop: opens the store, and starts membership and the lanes once the node belongs to a cluster.
 * The doors read the node's state here, from any thread.
 */
public final class NodeProcess implements NodeView, ClusterControl, Loop.Node, EnrolmentShell.Node {

    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final int START_PROBES = 10;
    private static final int DRAIN_LOOK_MS = 50;
    private static final int LEAVE_WAIT_MS = 2_000;

    final JobShell jobs;
    private final LogShell changeLog;
    private final Addresses addresses = new Addresses();
    final Priming priming;
    private final Vertx vertx;
    private final ServerConfig config;
    private final Runnable halt;
    private final List<Loop> loops = new ArrayList<>();
    private final Lanes lanes;
    private final NodeScripts scripts = new NodeScripts(bucket -> ServerReport.forScripts(this, bucket));
    private final NodeLanes allLanes;
    private final NodeMachine machine;
    private final PeerLinks links;
    private final Streams streams;
    private final BackgroundShell background;
    private final Contexts contexts;
    private final SelfWatch selfWatch;
    final OutlierShell outliers;
    private final ProcessEnd processEnd;
    private final ControlLoop control;
    private final OwnCluster ownCluster;
    private final AccessControl access;
    private final ScratchFiles scratch;
    private final BrokerShell broker;
    private volatile NodeStanding standing;
    private volatile boolean fenced;

    private volatile @Nullable NodeStorage storage;
    private volatile List<Note> horizons = List.of();
    private volatile @Nullable HomeScan homeScan;
    private volatile @Nullable BucketSizeWatch sizes;
    private volatile @Nullable VolumeWatch volumeWatch;
    private volatile @Nullable CurrentRing founded;
    private volatile @Nullable Identity identity;

    /**
     * Creates the parts of a node, without opening ports or the store.
     *
     * @param halt ends the process at once; called when its state can no longer be trusted
     */
    public NodeProcess(Vertx vertx, ServerConfig config, Contexts contexts, Runnable halt) {
        this.vertx = vertx;
        this.config = config;
        this.halt = halt;
        this.scratch = new ScratchFiles(config.node().dataDir(), this::isFull);
        this.background = new BackgroundShell(config.repair().minBackgroundPercent());
        this.access = new AccessControl(config.doors()::policy, this::users, this::clusterMs, Clock::nowMs);
        Budget budget = config.doors().budget();
        contexts.data().forEach(context -> loops.add(new Loop(vertx, context, loops.size(), this, budget)));
        this.broker = new BrokerShell(this::founded, budget, loops.getFirst());
        this.lanes = new Lanes(Lanes.OF_CLUSTERS, loops.size());
        this.allLanes = new NodeLanes(loops, lanes);
        this.machine = new NodeMachine(lanes.count());
        this.standing = machine.shown();
        var tls = new PeerTls(config.doors().keyring());
        this.links = new PeerLinks(addresses, tls, PeerLinks.SILENCE, loops);
        var limits = StreamLimits.of(config, background, slots -> joined().lacksReplica(slots));
        this.streams = new Streams(links.streams(), contexts.sockets(), limits, () -> store().transfers(), allLanes);
        this.control = new ControlLoop(vertx, addresses, tls, this::tellLoops, this::onBug);
        this.contexts = contexts;
        this.processEnd = new ProcessEnd(vertx, this::store, halt);
        this.ownCluster = new OwnCluster(config, contexts.control(), control, this, processEnd);
        var work = new StoreWork(this, this::store, cuts(), new JobPace(background), ownCluster);
        this.jobs = new JobShell(
                contexts.control(),
                config.doors().keyring(),
                ownCluster,
                work,
                config.backup().scope());
        this.changeLog = new LogShell(
                contexts.control(),
                config.doors().keyring(),
                ownCluster,
                work,
                config.backup().changeLogBacklogBytes());
        this.priming = new Priming(this, config);
        this.selfWatch = new SelfWatch(vertx, contexts, () -> storage);
        this.outliers = new OutlierShell(this, control, config.doors());
    }

    /** The event loops that serve clients and replicate data, in order. */
    List<Loop> loops() {
        return loops;
    }

    Cuts cuts() {
        return new Cuts(loops, lanes);
    }

    /** Whether this node belongs to a cluster, and its part in the authority. */
    OwnCluster ownCluster() {
        return ownCluster;
    }

    Context controlContext() {
        return contexts.control();
    }

    // ---- start

    /** Opens the ports for other nodes; {@link NodeServer} opens those for clients and administrators. */
    Future<Void> listen() {
        String host = config.node().bindHost();
        int membershipPort = config.ports().membershipPort();
        int peerPort = config.ports().peerPort();
        selfWatch.begin(START_PROBES * config.probe().probeIntervalMs(), control::judge);
        return Contexts.on(
                        contexts.control(),
                        () -> Endpoints.open("membershipPort", host, membershipPort, control::listen))
                .compose(ready -> Endpoints.open("peerPort", host, peerPort, links::listen));
    }

    /** Opens the store and, if the node belongs to a cluster, begins to rejoin. Fails if the store is unreadable. */
    Future<Void> openStore() {
        Consumer<String> waits = why -> tell(new NodeInput.Waits(State.STARTING, why));
        return new StoreOpening(vertx, config, waits).open().compose(this::begin);
    }

    private Future<Void> begin(StoreOpening.Opened found) {
        NodeStorage opened = found.storage();
        storage = opened;
        horizons = found.horizons();
        tell(new NodeInput.Opened(found.standing()));
        homeScan = new HomeScan(vertx, opened, this);
        sizes = new BucketSizeWatch(vertx, opened, this).begin();
        volumeWatch = new VolumeWatch(contexts.control(), config.repair(), opened, this, ownCluster).begin(background);
        identity = new Identity(opened.identity().nodeId(), opened.identity().volumeId());
        return ownCluster
                .load(opened)
                .compose(belongs -> belongs
                        ? Future.succeededFuture()
                        : tell(new NodeInput.Waits(State.EMPTY, "waits for the bootstrap document")));
    }

    // ---- what the process may do

    /** Like {@link #take}, but for any thread. Completes when the control loop has handled the event. */
    private Future<Void> tell(NodeInput input) {
        return Contexts.run(contexts.control(), () -> take(input));
    }

    /** Updates the node's lifecycle state (starting, ready, …) for an event. Call it on the control loop. */
    @Override
    public void take(NodeInput input) {
        machine.step(Clock.nowMs(), input, this::perform);
    }

    private void perform(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.Shows(NodeStanding now) -> show(now);
            case NodeEffect.TellLanes(var replicas) -> tellLoops(new ReplicationInput.StandingChanged(replicas));
            case NodeEffect.KeepMerge() -> keepMerge();
            case NodeEffect.Settled(long epoch) -> ownCluster.tellAuthority(new AuthorityGroupInput.Settled(epoch));
        }
    }

    private void show(NodeStanding now) {
        standing = now;
        if (now.state() == State.FENCED) {
            LOG.error("this node is fenced: {}", now.reason());
        } else {
            LOG.info("this node is {}{}", now.state().word(), now.reason() == null ? "" : ": " + now.reason());
        }
    }

    private void keepMerge() {
        Workers.run(vertx, () -> store().merged()).onSuccess(durable -> {
            tell(new NodeInput.MergeKept());
            LOG.info("all shards have caught up: this node counts towards quorums again");
        });
    }

    @Override
    public Addresses addresses() {
        return addresses;
    }

    @Override
    public ScratchFiles scratch() {
        return scratch;
    }

    @Override
    public NodeScripts scripts() {
        return scripts;
    }

    // ---- what the authority says, on the control context

    @Override
    public void join(SharedGreetings greetings, CurrentRing first) {
        use(first);
        if (machine.isFenced()) {
            return;
        }
        control.begin(greetings.membershipConfig(), greetings.member(), first);
        background.onAdopted(vertx, first.state());
        jobs.begin(greetings.id());
        var machines = LaneMachines.of(greetings.id(), lanes, config, ownCluster.withRestored(horizons), store());
        machines.forEach(lane -> lane.withholdHomesWhile(priming::withholdsHomes));
        priming.watch(vertx, machines.stream().map(LaneMachine::outlook).toList());
        LaneMachines.runScripts(machines, lanes, scripts);
        LaneMachines.begin(loops, machines, store(), config.store().objectCacheBytes(), first)
                .compose(
                        all -> scripts.prepare(first.buckets(), loops.getFirst().context()))
                .onSuccess(all -> onAllBegun(greetings));
        LOG.info(
                "node {} belongs to cluster {} at epoch {}",
                greetings.id(),
                first.clusterId(),
                first.ring().epoch());
    }

    /** Admits requests and peers once every event loop has started replication, as loops pass requests around. */
    private void onAllBegun(SharedGreetings greetings) {
        contexts.control().runOnContext(here -> changeLog.begin(greetings.id()));
        tell(new NodeInput.Joined());
        contexts.control().runOnContext(here -> outliers.begin(greetings.id(), joined()));
        background.begin(
                contexts.control(),
                loops.size(),
                share -> ownCluster.tellAuthority(new AuthorityGroupInput.BackgroundShare(share)));
        if (store().tree().wasUnknown()) {
            tellLoops(new ReplicationInput.CheckAsked());
        }
        onFirstLoop(() -> {
            CurrentRing latest = joined();
            links.begin(latest.ring(), greetings);
            streams.become(latest.streamsAtOnce());
        });
    }

    private void onFirstLoop(Runnable task) {
        loops.getFirst().context().runOnContext(here -> task.run());
    }

    @Override
    public void adopt(CurrentRing next) {
        background.onAdopted(vertx, next.state());
        use(next);
        for (Loop loop : loops) {
            loop.context().runOnContext(here -> loop.adopt(next));
        }
        onFirstLoop(() -> {
            links.become(next.ring());
            streams.become(next.streamsAtOnce());
        });
        var _ = scripts.prepare(next.buckets(), loops.getFirst().context());
        control.adopt(next);
        outliers.adopt(next);
        ownCluster.onAdopted(next.state());
    }

    @Override
    public void fallSilent() {
        control.fallSilent();
        var _ = outliers.end();
        onFirstLoop(links::retire);
    }

    private CurrentRing joined() {
        return Objects.requireNonNull(founded, "no ring yet");
    }

    NodeStorage store() {
        return Objects.requireNonNull(storage, "no store yet");
    }

    void tellLoops(ReplicationInput input) {
        loops.forEach(loop -> loop.context().runOnContext(here -> loop.take(input)));
        if (input instanceof ReplicationInput.MembersChanged(var alive)) {
            onFirstLoop(() -> alive.forEach(links::hurry));
        }
    }

    @Override
    public void onScan(NodeId from, ScanMessage message) {
        Objects.requireNonNull(volumeWatch, "no store yet").onMessage(from, message);
    }

    // ---- what the loops report

    @Override
    public @Nullable Failed refusal() {
        return standing.refusal();
    }

    @Override
    public void hand(int loop, LoopInput input) {
        loops.get(loop).receive(input);
    }

    @Override
    public void onMerged() {
        tell(new NodeInput.LaneMerged());
    }

    @Override
    public void onSettled(int lane, long epoch) {
        tell(new NodeInput.LaneSettled(lane, epoch));
    }

    @Override
    public void onRebuilt(int shard, long epoch) {
        LOG.debug("shard {} is to be reported as done at epoch {}", shard, epoch);
        var rebuilt = new AuthorityGroupInput.Rebuilt(shard, epoch);
        contexts.control().runOnContext(here -> ownCluster.tellAuthority(rebuilt));
    }

    @Override
    public void onLogged(LogNews news) {
        changeLog.onNews(news);
    }

    /** The broker takes the buckets' settings at its next step, and no write must come before that. */
    private void use(CurrentRing ring) {
        founded = ring.with(config.doors().now().durability());
        broker.step(new BrokerInput.Tick());
    }

    @Override
    public Future<AuthorityControl.Decision> decide(Command command) {
        return ownCluster.decide(0, command);
    }

    @Override
    public boolean usesBucketsOf(long index) {
        AuthorityView view = ownCluster.authority();
        CurrentRing used = founded;
        return view.applied() >= index
                && used != null
                && used.buckets().equals(view.state().buckets());
    }

    @Override
    public BrokerShell broker() {
        return broker;
    }

    @Override
    public Streams streams() {
        return streams;
    }

    @Override
    public BackgroundShell background() {
        return background;
    }

    @Override
    public void onBug(Throwable bug) {
        halt.run();
    }

    @Override
    public void onStoreTrouble() {
        NodeStorage store = storage;
        if (store == null || fenced) {
            return;
        }
        StoreTrouble.of(store).ifPresent(trouble -> {
            fenced = true;
            tell(new NodeInput.Fenced(trouble.why()));
            trouble.end(processEnd);
        });
    }

    // ---- what administrators ask

    @Override
    public Future<Founding> found(Bootstrap sent) {
        return ownCluster.found(sent);
    }

    @Override
    public Future<Recovery> recover(String clusterId, long generation) {
        return ownCluster.recover(clusterId, generation);
    }

    @Override
    public RepairControl repair() {
        return allLanes;
    }

    @Override
    public Future<Void> drain() {
        Future<Void> draining = tell(new NodeInput.Draining());
        contexts.control().runOnContext(here -> priming.stop());
        return draining.compose(told -> drained());
    }

    @Override
    public void change(Map<String, @Nullable String> settings) {
        config.doors().change(settings);
        LOG.info("an administrator changed the settings {}", config.doors().live());
        contexts.control().runOnContext(here -> {
            if (founded != null) {
                founded = founded.with(config.doors().now().durability());
            }
        });
    }

    /** Tells other nodes that this one leaves, then disconnects and closes the store. Close client ports first. */
    Future<Void> stop() {
        return told(Contexts.on(contexts.control(), control::leave))
                .eventually(() -> Contexts.on(contexts.control(), outliers::end))
                .eventually(() -> Contexts.on(contexts.control(), jobs::close))
                .eventually(() -> Contexts.on(contexts.control(), changeLog::close))
                .eventually(() -> Workers.run(vertx, streams::close))
                .eventually(this::closeLinks)
                .eventually(() -> Contexts.on(contexts.control(), ownCluster::close))
                .eventually(() -> Contexts.on(contexts.control(), control::close))
                .eventually(() -> Future.join(loops.stream().map(Loop::end).toList()))
                .eventually(() -> closed(homeScan, storage, volumeWatch)
                        .onFailure(failure -> LOG.warn("the store was not closed", failure)));
    }

    Future<Void> closeLinks() {
        return Contexts.on(loops.getFirst().context(), links::close);
    }

    /**
     * Completes when no client request is in flight. Gives up after {@code stopGraceMs}, because connected clients may
     * go on sending requests.
     */
    private Future<Void> drained() {
        Promise<Void> idle = Promise.promise();
        vertx.setTimer(config.node().stopGraceMs(), late -> idle.tryComplete());
        await(idle, () -> loops.stream().mapToInt(Loop::operationsInFlight).sum() == 0);
        return idle.future();
    }

    /** Completes when the clients' nodes have copied the replies of writes that only this node has, or at this time. */
    Future<Void> repliesCopied(long untilMs) {
        Promise<Void> copied = Promise.promise();
        await(copied, () -> Clock.nowMs() >= untilMs || allLanes.machines().noneMatch(LaneMachine::owesReplies));
        return copied.future();
    }

    private void await(Promise<Void> idle, BooleanSupplier isIdle) {
        if (isIdle.getAsBoolean()) {
            idle.tryComplete();
        } else if (!idle.future().isComplete()) {
            vertx.setTimer(DRAIN_LOOK_MS, later -> await(idle, isIdle));
        }
    }

    /**
     * Completes when {@code goodbye}, the announcement to the members that this node leaves, is done, or after two
     * seconds.
     */
    private Future<Void> told(Future<Void> goodbye) {
        Promise<Void> enough = Promise.promise();
        vertx.setTimer(LEAVE_WAIT_MS, late -> enough.tryComplete());
        goodbye.onComplete(told -> enough.tryComplete());
        return enough.future();
    }

    /**
     * Closes the thread for key scans, then the store, then the threads for background file checks. All arguments are
     * null if the store was never opened.
     */
    private Future<Void> closed(@Nullable HomeScan scan, @Nullable NodeStorage store, @Nullable VolumeWatch watch) {
        return Workers.run(vertx, () -> {
            if (scan != null) {
                scan.close();
            }
            if (store != null) {
                store.close();
            }
            if (watch != null) {
                watch.close();
            }
        });
    }

    // ---- what the doors show

    @Override
    public NodeStanding standing() {
        return standing;
    }

    @Override
    public @Nullable Identity identity() {
        return identity;
    }

    @Override
    public @Nullable CurrentRing founded() {
        return founded;
    }

    @Override
    public NodeId home(int shard) {
        return allLanes.home(shard, joined().ring());
    }

    @Override
    public long homeRequests(int shard) {
        return allLanes.homeRequests(shard);
    }

    @Override
    public int liveReplicas(int shard) {
        return allLanes.liveReplicas(shard);
    }

    @Override
    public boolean isSteady() {
        return allLanes.areSteady();
    }

    @Override
    public @Nullable Users users() {
        CurrentRing ring = founded;
        return ring == null ? null : ownCluster.usersIn(ring.state());
    }

    @Override
    public AccessControl access() {
        return access;
    }

    @Override
    public long clusterMs() {
        return allLanes.clusterMs();
    }

    @Override
    public boolean doubtsTime() {
        return allLanes.doubtsTime();
    }

    @Override
    public List<MemberRow> members() {
        return control.members();
    }

    @Override
    public boolean isFull() {
        NodeStorage store = storage;
        return store != null && store.full();
    }

    boolean isNearlyFull() {
        NodeStorage store = storage;
        return store != null && store.nearlyFull();
    }

    @Override
    public long unlinkedMs(NodeId member) {
        Identity own = identity;
        return own != null && own.id().equals(member) ? 0 : links.missingMs(member);
    }

    @Override
    public CacheUsage cacheUsage(int bucket) {
        return allLanes.cacheUsage(bucket);
    }

    @Override
    public BucketSizes bucketSizes() {
        return Objects.requireNonNullElse(sizes, BucketSizes.UNKNOWN);
    }

    @Override
    public List<Reading> readings() {
        List<Reading> readings = NodeReadings.of(allLanes, links, storage, founded, ownCluster);
        readings.addAll(selfWatch.readings());
        readings.addAll(outliers.readings());
        readings.addAll(streams.readings());
        readings.addAll(background.readings());
        readings.addAll(broker.readings());
        readings.addAll(jobs.readings());
        readings.addAll(changeLog.readings());
        Optional.ofNullable(sizes).map(BucketSizeWatch::readings).ifPresent(readings::addAll);
        readings.add(Reading.of(
                "dns_names_failing",
                "Running nodes for whose name DNS gives no answer or a wrong one.",
                addresses.failingNames(config.node().advertiseHost())));
        readings.add(Reading.of(
                "log_messages_dropped_total",
                "Log and audit messages that were dropped, because the log was not read fast enough.",
                StandardStreams.droppedMessages()));
        var certificateEnd = config.doors().keyring().now().certificateEnd();
        certificateEnd.map(NodeReadings::certificateEnd).ifPresent(readings::add);
        return readings;
    }

    @Override
    public LogStatus changeLog() {
        return changeLog.status();
    }

    @Override
    public HomeKeys homeKeys() {
        return Objects.requireNonNull(homeScan, "no store yet");
    }

    @Override
    public ClusterKeys clusterKeys() {
        return ownCluster.clusterKeys();
    }

    @Override
    public ShardLeaders leaders() {
        return allLanes.leaders(() -> joined().ring());
    }

    @Override
    public long stillForMs() {
        return selfWatch.stillForMs();
    }

    @Override
    public Slowness slowness() {
        return outliers.slowness();
    }
}
