package dev.kvorum.sim.world;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Pulse;
import dev.kvorum.core.membership.Membership;
import dev.kvorum.core.node.NodeEffect;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.NodeMachine;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.overload.BackgroundScheduler;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.sim.authority.AuthorityShell;
import dev.kvorum.sim.authority.Volume;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Life;
import dev.kvorum.sim.engine.Victim;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One simulated node: its disk and clock, which outlast a process, and the process that runs now, if any. When a
 * process ends, its timers and the messages on their way to it are dropped.
 */
public final class Node implements Victim {

    /** Length of a pause after which other nodes may have replaced this node as a home. */
    private static final long MISSED_US = 500_000;

    /** A time for which the process is paused, by the node's monotonic clock. */
    public static final class Pause {
        public final long fromMs;
        private long toMs;

        Pause(long fromMs) {
            this.fromMs = fromMs;
            this.toMs = fromMs;
        }

        /** Its beginning, until the process resumes. */
        public long toMs() {
            return toMs;
        }

        public long lastedMs() {
            return toMs - fromMs;
        }
    }

    private final World world;
    private final int index;
    private final Control control;
    private final Dice dice;
    private final Disk disk;
    private final Handicap handicap;
    private final WallClock clock;
    private final long startedMs;
    private final long firstLuck;

    private final Life<Action> life;
    private final TreeMap<Long, Consumer<@Nullable ClientReply>> callers = new TreeMap<>();
    private final List<Loop> loops = new ArrayList<>();
    private final List<Pause> pauses = new ArrayList<>();
    private final Lanes lanes;
    private RingNode place;
    private Decided decided;
    private Links links;
    private @Nullable Streams streams;
    private @Nullable Gossiper gossiper;
    private @Nullable OutlierShell outliers;
    private @Nullable BrokerShell broker;
    private NodeMachine standingMachine;
    private Standing standing = Standing.STARTING;
    private long lastRequestId;
    private boolean serving;
    private LoopStalls stalls = new LoopStalls();
    private long pausedUs;
    private boolean torn;
    private boolean dead;

    Node(World world, int index, RingNode place, Dice dice, Dice diskLuck) {
        this.world = world;
        this.life = new Life<>(world.schedule(), Action::run);
        this.index = index;
        this.place = place;
        this.dice = dice;
        this.disk = new Disk(this, world.settings().disk(), diskLuck);
        this.clock = WallClock.of(world.settings().clocks(), dice);
        this.startedMs = dice.between(0L, 1_000_000L);
        this.firstLuck = dice.any();
        this.handicap = new Handicap(this, world.schedule(), new Dice(new SplittableRandom(firstLuck)));
        this.lanes = new Lanes(
                world.settings().lanes(), dice.between(1, world.settings().mostLoops()));
        this.standingMachine = new NodeMachine(lanes.count());
        this.links = new Links(this, world);
        this.decided = world.founded();
        this.control = new Control(this, life, dice.split());
    }

    // ---- identity and parts

    public int index() {
        return index;
    }

    /** The id under which the node last served. It gets a new one when it joins again after its retirement. */
    public NodeId id() {
        return place.id();
    }

    RingNode place() {
        return place;
    }

    public String zone() {
        return place.zone();
    }

    public Ring ring() {
        return decided.ring();
    }

    /** The id that this node's ring has for the host with this index; null if it has none. */
    public @Nullable NodeId idAt(int host) {
        for (RingNode other : ring().nodes()) {
            if (world.indexOf(other.id()) == host) {
                return other.id();
            }
        }
        return null;
    }

    public AuthorityShell authority() {
        return control.shell;
    }

    Control control() {
        return control;
    }

    /** The ring and buckets that this node uses now. Other nodes may have newer ones. */
    public Decided decided() {
        return decided;
    }

    public Standing standing() {
        return standing;
    }

    public NodeStanding shown() {
        return standingMachine.shown();
    }

    public Disk disk() {
        return disk;
    }

    public Handicap handicap() {
        return handicap;
    }

    @Nullable
    OutlierShell outliers() {
        return outliers;
    }

    public Slowness slowness() {
        return outliers == null ? Slowness.NONE : outliers.slowness();
    }

    public Scratch newScratch() {
        return loops.getFirst().workers.newScratch();
    }

    List<Loop> loops() {
        return loops;
    }

    /** The lanes of the running process. */
    public List<LaneMachine> machines() {
        return loops.stream().flatMap(loop -> loop.machines().stream()).toList();
    }

    /** The home of this shard, as this node sees it; null if there is none. */
    public @Nullable NodeId home(int shard) {
        int lane = lanes.of(shard);
        return loops.get(lanes.loopOf(lane)).outlook(lane).home(shard);
    }

    public int liveReplicas(int shard) {
        int lane = lanes.of(shard);
        return loops.get(lanes.loopOf(lane)).outlook(lane).liveReplicas(shard);
    }

    public @Nullable Membership membership() {
        return gossiper == null ? null : gossiper.machine();
    }

    /** Whether the node lost power, and has not yet merged the writes that it may have lost from other replicas. */
    public boolean isTorn() {
        return torn;
    }

    public boolean isServing() {
        return serving;
    }

    /** Whether the node would serve a client's request now. */
    public boolean answers() {
        return serving && !life.isPaused() && standing == Standing.VOTING;
    }

    World world() {
        return world;
    }

    /** The broker of the process that serves. */
    public BrokerShell broker() {
        return Objects.requireNonNull(broker);
    }

    Links links() {
        return links;
    }

    /** The streams of the running process. They are made at their first use, so runs without any draw no luck. */
    Streams streams() {
        streams = streams == null ? new Streams(this, dice.split()) : streams;
        return streams;
    }

    /** Fails the run if files are being ingested into these slots. */
    void requireNoIngestion(SlotRange slots) {
        if (streams != null) {
            streams.requireNoIngestion(slots);
        }
    }

    Loop loop(int number) {
        return loops.get(number);
    }

    /** Picks one of this node's event loops at random, to handle a new connection. */
    Loop anyLoop() {
        return loops.size() == 1 ? loops.getFirst() : dice.pick(loops);
    }

    /** The time until a loop's next tick. Most come later than the server's, which makes runs much cheaper. */
    long tickUs() {
        return world.isSteady() ? dice.between(10_000, 11_000) : dice.of(10_000, 25_000, 25_000, 40_000);
    }

    /** How long it takes to hand something from one event loop of the node to another, in µs. */
    long handUs() {
        return dice.chance(20) ? dice.between(1_000L, 50_000L) : dice.between(1L, 200L);
    }

    @Nullable
    Gossiper gossiper() {
        return gossiper;
    }

    public int life() {
        return life.number();
    }

    boolean has(ShellFlaw flaw) {
        return world.settings().flaws().shell() == flaw;
    }

    /** The time of the node's monotonic clock. */
    public long nowMs() {
        return startedMs + world.schedule().nowMs();
    }

    public long wallMs() {
        return clock.wallMs(world.schedule().nowMs());
    }

    // ---- time and pauses

    /** Runs the action later, unless this process has ended by then. A paused process runs it when it resumes. */
    public void later(long delayUs, Action action) {
        life.takeAfter(delayUs, action);
    }

    public void run(int process, Action action) {
        if (life.is(process)) {
            life.take(action);
        }
    }

    public boolean isPaused() {
        return life.isPaused();
    }

    public List<Pause> pauses() {
        return pauses;
    }

    /** What the process that serves knows of its pauses. Clients' connections go by the first event loop. */
    public LoopStalls stalls() {
        return stalls;
    }

    @Override
    public void pause() {
        if (!life.isPaused()) {
            pauses.add(new Pause(nowMs()));
        }
        pausedUs = life.isPaused() ? pausedUs : world.schedule().nowUs();
        life.pause();
        world.tell(this, () -> "paused");
    }

    @Override
    public void resume() {
        if (life.isPaused()) {
            world.tell(this, () -> "resumed");
            pauses.getLast().toMs = nowMs();
            if (world.schedule().nowUs() - pausedUs >= MISSED_US) {
                loops.forEach(Loop::becomeHomeAnew);
            }
            life.resume();
        }
    }

    public WallClock clock() {
        return clock;
    }

    @Override
    public void slowDisk(int factor) {
        disk.slow(factor);
        authority().slowDisk(factor);
    }

    // ---- starts

    /** Starts the process. It serves only after it has opened the disk, which takes a while. */
    @Override
    public void start() {
        if (life.isRunning() || dead) {
            return;
        }
        life.begin();
        links = new Links(this, world);
        world.tell(this, () -> "starts, life " + life.number());
        later(dice.between(5_000L, 800_000L), this::onOpened);
    }

    private void onOpened() {
        disk.onOpened();
        control.begin();
    }

    /** Starts lanes, membership and links, with the first state that the process may serve by. */
    void join(Decided first) {
        decided = first;
        place = Objects.requireNonNull(first.ring().node(authority().volume().node()));
        serving = true;
        stalls = new LoopStalls();
        broker = new BrokerShell(this);

        var background = new BackgroundScheduler(BackgroundScheduler.DEFAULT_MIN_PER_MILLE);
        var pulse = new Pulse(lanes.count());
        for (int number = 0; number < lanes.loops(); number++) {
            loops.add(new Loop(this, number, lanes, lane -> machine(lane, pulse), background));
        }
        gossiper = new Gossiper(this, world, dice.splitSource());
        world.witness().onLanesMade(this);
        loops.forEach(Loop::begin);
        tell(decided().told(world));
        gossiper.begin();
        links.begin();
        if (world.outlierWaitMs() > 0) {
            outliers = new OutlierShell(this, world.outlierWaitMs());
            outliers.adopt();
            outliers.tick();
        }
        later(dice.chance(200) ? dice.between(0L, 500_000L) : 0, this::onJoined);
        long untilAgreementMs =
                world.healing().agreementFromMs() - world.schedule().nowMs();
        if (untilAgreementMs > 0) {
            // Nodes hear of a new feature level at different times.
            later((untilAgreementMs + 100L * index) * 1_000, () -> tell(decided.told(world)));
        }
    }

    private void onJoined() {
        boolean merges = isTorn() && !has(ShellFlaw.TORN_TAIL_VOTES);
        take(new NodeInput.Opened(merges ? Standing.MERGING : Standing.VOTING));

        take(new NodeInput.Joined());
    }

    void adopt(Decided newer) {
        world.tell(this, () -> "adopts " + newer.number() + ": " + newer.ring() + " " + newer.rows());
        boolean hasOtherNodes = !newer.state().nodes().equals(decided.state().nodes());
        decided = newer;
        tell(newer.told(world));
        links.judgeAgain();
        if (outliers != null) {
            outliers.adopt();
        }
        if (hasOtherNodes) {
            links.dialNewHosts();
        }
        if (hasOtherNodes && gossiper != null) {
            gossiper.adoptNodes();
        }
    }

    private LaneMachine machine(int lane, Pulse pulse) {
        SplittableRandom luck =
                has(ShellFlaw.ACTOR_SURVIVES_RESTART) ? new SplittableRandom(firstLuck + lane) : dice.splitSource();
        var machine = new LaneMachine(id(), world.replicationConfig(), new Lane(lane, lanes.count()), luck);
        machine.share(pulse);
        machine.speakTo(broker());
        machine.runScriptsBy(_ -> ChainScript.SCRIPTS);
        machine.restore(disk.notes.restored());
        return machine;
    }

    // ---- standing, drains, crashes and lost volumes

    void take(NodeInput input) {
        standingMachine.step(nowMs(), input, this::perform);
    }

    private void perform(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.Shows(var now) -> world.tell(this, () -> "shows " + now);
            case NodeEffect.TellLanes(Standing next) -> become(next);
            case NodeEffect.KeepMerge() -> keepMerge();
            case NodeEffect.Settled(long epoch) -> {
                world.tell(this, () -> "is settled at epoch " + epoch);
                world.witness().onSettled(this, epoch);
                authority().settle(epoch);
            }
        }
    }

    private void become(Standing next) {
        standing = next;
        world.tell(this, () -> "is " + next);
        tell(new ReplicationInput.StandingChanged(next));
    }

    /** Records that the node has merged the writes lost in a power failure, so a restart need not do it again. */
    private void keepMerge() {
        torn = false;
        later(0, () -> take(new NodeInput.MergeKept()));
    }

    /** Begins an orderly shutdown: the node says it leaves and takes no new work. The caller kills it later. */
    public void drain() {
        if (standing == Standing.VOTING && !life.isPaused() && gossiper != null) {
            take(new NodeInput.Draining());
            gossiper.leave();
        }
    }

    /** The process is killed. The kernel keeps what the process had written. */
    @Override
    public void kill() {
        if (life.isRunning()) {
            world.tell(this, () -> "is killed");
            disk.onKilled();
            authority().onKilled();
            links.onProcessEnded();
            end();
        }
    }

    /** The process ends, and the node stays dead until the end of the run. */
    public void killForGood() {
        dead = true;
        kill();
    }

    /** The host loses power, and with it all writes that were not synced. */
    @Override
    public void losePower() {
        disk.onPowerLost();
        onMachineEnded("loses power");
    }

    /** The host loses power, but a random part of the writes that were not synced survives. */
    public void tear() {
        disk.onTorn();
        onMachineEnded("loses power, keeps some");
    }

    private void onMachineEnded(String how) {
        world.tell(this, () -> how);
        if (life.isRunning()) {
            links.onMachineEnded();
            authority().onPowerLost();
            end();
        }
        torn = true;
        world.onPowerLost(index);
    }

    /** Kills the process, and deletes all objects and notes. The next process finds this volume. */
    public void replaceVolume(Volume next) {
        kill();
        loseData();
        if (!has(ShellFlaw.AMNESIAC_VOTES)) {
            authority().replace(next);
        }
    }

    void loseData() {
        torn = false;
        world.onPowerLost(index);
        world.onVolumeLost();
        disk.wipe();
        world.tell(this, () -> "has an empty volume");
    }

    private void end() {
        world.onEnded(machines());
        world.witness().onEnded(this);
        life.end();
        serving = false;
        standingMachine = new NodeMachine(lanes.count());
        standing = Standing.STARTING;
        loops.clear();
        streams = null;
        gossiper = null;
        outliers = null;
        control.end();
        List<Consumer<@Nullable ClientReply>> cut = List.copyOf(callers.values());
        callers.clear();
        cut.forEach(client -> client.accept(null));
    }

    /** A sync failed, so nobody knows what is on the disk. The node stops serving, and its process restarts. */
    void onFailedSync() {
        take(new NodeInput.Fenced("a sync failed"));
        later(dice.between(1_000L, 50_000L), () -> {
            kill();
            world.schedule().after(dice.between(100_000L, 2_000_000L), this::start);
        });
    }

    // ---- inputs for the lanes, and links

    void tell(ReplicationInput input) {
        loops.forEach(loop -> loop.step(input));
    }

    /** Makes the lanes step back or return, whatever the node's figures are. */
    public void assume(ReplicationInput.Speed speed) {
        run(life(), () -> tell(new ReplicationInput.SpeedChanged(speed)));
    }

    public void breakLinks(int peer) {
        if (serving && !life.isPaused()) {
            links.breakLinks(peer);
        }
    }

    // ---- clients

    /** A client sends a request. It gets one answer, which is null if the connection broke first. */
    public void submit(ClientRequest request, Consumer<@Nullable ClientReply> client) {
        // An old copy serves until a peer tells it what it is. Nothing is promised of its answers.
        if (!isServing() || authority().volume().isOldCopy()) {
            world.schedule().after(100, () -> client.accept(World.REFUSED));
            return;
        }
        run(life(), () -> {
            callers.put(++lastRequestId, client);
            anyLoop().ask(lastRequestId, request);
        });
    }

    void reply(long requestId, ClientReply reply) {
        Consumer<@Nullable ClientReply> client = callers.remove(requestId);
        if (client != null) {
            world.schedule().after(world.isSteady() ? 50 : world.network().delayUs(), () -> client.accept(reply));
        }
    }

    @Override
    public String toString() {
        return "node " + index;
    }
}
