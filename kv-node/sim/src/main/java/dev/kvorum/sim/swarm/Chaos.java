package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.slow.Slowdown;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Handicap;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Injects faults into a simulated cluster at random times, until {@link #stop}. The seed decides which kinds of faults
 * a run has.
 */
public final class Chaos {

    private static final int REST_AFTER_COLD_START_MS = 3_000;

    private final World world;
    private final RunSettings settings;
    private final Dice dice;
    private final Blows blows;
    private final Cuts cuts;
    private final Administrator administrator;
    private final LostVolumes volumes;
    private final List<Fault> faults;
    private boolean somebodyIsCold;
    private boolean hasSlowNodes;

    public Chaos(World world, RunSettings settings, Dice dice) {
        this.world = world;
        this.settings = settings;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
        this.cuts = new Cuts(world.network(), world.schedule(), world.nodes().size(), dice.split());
        this.administrator = new Administrator(world, dice.split());
        this.volumes = new LostVolumes(world, administrator, blows, dice.split());
        this.faults = new ArrayList<>(settings.faults());
    }

    /** The newest ring and buckets. Some nodes may not have heard of them yet. */
    public Decided newest() {
        return world.decisions().newest();
    }

    /** Whether shards may lose most of their replicas or move in this run, or a bucket's R and W change. */
    public boolean decidesRows() {
        return Stream.of(Fault.NEW_VOLUME, Fault.NEW_RING, Fault.NEW_LEVELS).anyMatch(settings.faults()::contains);
    }

    /**
     * Writes to this shard that were begun before this virtual time may be gone, because a person accepted a data loss.
     * 0 if nobody did.
     */
    public long excusedUntilUs(int shard) {
        return administrator.excusedUntilUs(shard);
    }

    /** At times the node restarts while its report is under way. It must then stage no write of the shard. */
    public void onRebuilt(Node node) {
        if (world.healing().has(Feature.STREAMS) && faults.contains(Fault.KILL) && dice.chance(30)) {
            blows.after(0, () -> {
                node.kill();
                node.start();
            });
        }
    }

    /** Gives some shard another home, and so another leader, while no node fails. */
    public void moveHome() {
        administrator.strike(Fault.NEW_ENTRY);
    }

    public LostVolumes volumes() {
        return volumes;
    }

    /** Whether the cluster is founded, and has switched on all features. */
    public boolean isFounded() {
        return administrator.isReady() && world.nodes().stream().allMatch(Node::answers);
    }

    /** Whether no change is under way any more, and the lanes of all nodes know the result. */
    public boolean isDecided() {
        AuthorityState state = newest().state();
        return administrator.isDone()
                && world.nodes().stream()
                        .allMatch(node -> !volumes.isUnnoticed(node)
                                && state.isCurrent(
                                        node.id(), node.authority().volume().id())
                                && node.ring().epoch() == state.epoch()
                                && node.decided().state().featureLevel() == state.featureLevel()
                                && node.decided().buckets().equals(state.buckets()));
    }

    public boolean changesRing() {
        return administrator.changesRing();
    }

    /**
     * Runs an {@link Outage}, before the other faults begin. The node comes back among those, with a ring that is many
     * epochs old.
     */
    public void changeRingWithoutANode() {
        world.network().becomeCalm();
        world.decisions().lagBy(dice.of(2_000, 20_000, 200_000));
        Action back = new Outage(world, administrator, cuts, dice.split()).run();
        blows.after(dice.between(0, 3_000), back);
        world.network().becomeRough();
    }

    /** Makes one node after the other slow. They step back, and return much sooner than real ones. */
    public void addSlowNodes() {
        hasSlowNodes = true;
        world.detectOutliers(1_000);
    }

    private void slowDownSomebody() {
        int forMs = dice.between(3_000, 7_000);
        Slowdown.draw(dice).impose(dice.pick(world.nodes()), forMs);
        blows.after(forMs, this::slowDownSomebody);
    }

    public void begin() {
        if (hasSlowNodes) {
            slowDownSomebody();
            // Amid other faults a node can seldom be spared. But even a wrong decision must be safe.
            blows.repeat(2_000, () -> dice.pick(world.nodes()).assume(dice.pick(List.of(Speed.values()))));
        }
        if (settings.load().again() == LoadSettings.Again.NEVER) {
            // Clients never retry in this run, and every request must succeed. So delay messages only once the nodes
            // are connected: a late handshake can break a connection and fail a request.
            blows.after(2_000, world.network()::becomeBusy);
        }
        // Each stage of a move waits for the slowest replica.
        world.decisions()
                .lagBy(
                        faults.contains(Fault.NEW_RING)
                                ? dice.of(2_000, 20_000, 20_000, 200_000)
                                : dice.of(50_000, 3_000_000, 3_000_000));
        if (faults.contains(Fault.NEW_RING)) {
            beginRingChanges();
        }
        if (!faults.isEmpty()) {
            blows.repeat(settings.strikeMostMs(), this::strikeSomebody);
        }
    }

    private void beginRingChanges() {
        Action change = () -> administrator.strike(Fault.NEW_RING);
        change.run();
        blows.repeat(dice.of(1_000, 3_000, 10_000), change);
        for (Fault fault : List.of(Fault.NEW_VOLUME, Fault.SPLIT_SHARDS, Fault.RETIRE)) {
            if (faults.contains(fault)) {
                blows.repeat(fault == Fault.RETIRE ? 1_500 : 6_000, () -> strike(fault, dice.pick(world.nodes())));
            }
        }
    }

    private void strikeSomebody() {
        Fault fault = dice.pick(faults);
        Node node = dice.pick(world.nodes());
        world.tellClient(() -> "---- " + fault + " " + node);
        strike(fault, node);
    }

    private void strike(Fault fault, Node node) {
        switch (fault) {
            case KILL, KILL_ALL, KILL_THEN_POWER -> kill(fault, node);
            case COLD_START -> coldStart(node);
            case STOP -> stopInOrder(node);
            case DRAIN -> drain(node);
            case POWER, TORN, POWER_ALL -> nowOrWhileSyncing(node, () -> losePower(fault, node));
            case PAUSE, BRIEF_PAUSE -> pause(fault, node);
            case ISOLATION -> isolate(node);
            case SPLIT -> cuts.split();
            case ONE_WAY -> cuts.oneWay(node.index());
            case BRIDGE -> cuts.bridge();
            case ZONE -> cuts.apart(zoneOf(node));
            case FLAP -> cuts.flap(node.index());
            case CLOG -> cuts.clog(node.index());
            case BREAK_LINK -> node.breakLinks(dice.below(world.nodes().size()));
            case SLOW_DISK -> blows.slowDown(node);
            case FULL_DISK -> fill(node);
            case FAILED_SYNC -> node.disk().failNextSync();
            case FAILED_READS -> failReads(node, dice.of(20, 200, 1_000), dice.between(50, 2_000));
            case WIPE, NEW_VOLUME -> volumes.strike(fault, node);
            case CLOCK_JUMP -> node.clock().jump(dice.between(-60_000L, 60_000L));
            default -> administrator.strike(fault);
        }
    }

    private void losePower(Fault fault, Node node) {
        switch (fault) {
            case POWER_ALL -> world.nodes().forEach(this::losePowerOrTear);
            case TORN -> tear(node);
            default -> blows.losePower(node);
        }
    }

    private boolean[] zoneOf(Node node) {
        boolean[] zone = new boolean[world.nodes().size()];
        for (Node other : world.nodes()) {
            zone[other.index()] = other.zone().equals(node.zone());
        }
        return zone;
    }

    private void kill(Fault fault, Node node) {
        List<Node> victims = fault == Fault.KILL_ALL ? world.nodes() : List.of(node);
        nowOrWhileSyncing(
                node,
                () -> victims.forEach(fault == Fault.KILL_THEN_POWER ? this::killThenLosePower : this::killAndStart));
    }

    private void killThenLosePower(Node node) {
        node.kill();
        node.start();
        blows.after(dice.between(100, 1_500), () -> blows.losePower(node));
    }

    /**
     * Cuts a node off from the others for a moment, so that another node takes over as the home of its shards. Half of
     * the time the node's connections are broken too. Intact connections deliver the node's writes as soon as the
     * network heals, so the other nodes would never have to fetch them.
     *
     * <p>If the run changes the quorums R and W of buckets, one such change is made within two seconds, when it is most
     * likely to expose a bug.
     */
    private void isolate(Node node) {
        cuts.isolate(node.index());
        if (dice.chance(500)) {
            world.nodes().forEach(other -> node.breakLinks(other.index()));
        }
        if (faults.contains(Fault.NEW_LEVELS)) {
            blows.after(dice.between(0, 2_000), () -> administrator.strike(Fault.NEW_LEVELS));
        }
    }

    /**
     * Crashes the node now, or in the middle of its next sync. What a crash loses depends on the writes in flight, and
     * syncs are so short that random crashes would seldom hit one.
     */
    private void nowOrWhileSyncing(Node node, Action crash) {
        if (dice.chance(500)) {
            crash.run();
        } else {
            node.disk().surprise(() -> {
                if (!blows.areOver()) {
                    crash.run();
                }
            });
        }
    }

    private void drain(Node node) {
        node.drain();
        blows.after(dice.between(0, 3_000), () -> killAndStart(node));
    }

    /**
     * Kills a process and starts it again. Sometimes the host loses power soon after. The last writes of the killed
     * process are then lost if they were only in the kernel's cache, unless the new process has synced them.
     */
    private void killAndStart(Node node) {
        blows.kill(node);
        if (settings.faults().contains(Fault.POWER) && dice.chance(200)) {
            blows.after(dice.between(500, 2_000), () -> blows.losePower(node));
        }
    }

    /**
     * Restarts a node and pauses it again and again, as happens to a JVM that warms up. Does nothing unless all nodes
     * serve, because quorums tolerate only one unresponsive node at a time.
     */
    private void coldStart(Node node) {
        if (!somebodyIsCold && world.nodes().stream().allMatch(Node::answers)) {
            somebodyIsCold = true;
            node.kill();
            blows.after(dice.between(0, 3_000), () -> {
                node.start();
                standStill(node, dice.between(1, 8));
            });
        }
    }

    private void stopInOrder(Node node) {
        if (!somebodyIsCold && world.nodes().stream().allMatch(Node::answers)) {
            somebodyIsCold = true;
            node.drain();
            endWhenIdle(node);
        }
    }

    /**
     * Ends the process of a draining node as soon as it has no request in flight. This is checked every 50 ms, as in
     * the server.
     */
    private void endWhenIdle(Node node) {
        blows.after(50, () -> {
            if (node.machines().stream()
                    .anyMatch(machine -> machine.operationsInFlight() > 0 || machine.owesReplies())) {
                endWhenIdle(node);
                return;
            }
            node.kill();
            blows.after(dice.between(0, 1_000), node::start);
            blows.after(dice.between(2_000, 2 * REST_AFTER_COLD_START_MS), () -> somebodyIsCold = false);
        });
    }

    private void standStill(Node node, int times) {
        if (times == 0) {
            blows.after(REST_AFTER_COLD_START_MS, () -> somebodyIsCold = false);
            return;
        }
        // In runs that test client retries, pause the node beyond the request timeout, or no client would retry.
        int mostPauseMs = settings.load().again() == LoadSettings.Again.PATIENTLY ? 4_000 : 1_200;
        blows.after(dice.between(20, dice.of(300, 1_500)), () -> {
            node.pause();
            blows.after(dice.between(50, mostPauseMs), () -> {
                node.resume();
                standStill(node, times - 1);
            });
        });
    }

    /**
     * Cuts the power of a node's host, and keeps a random part of the unsynced writes. After its restart the node has
     * to merge the writes that it may have lost from other nodes. Sometimes all disks fail their reads meanwhile.
     */
    private void tear(Node node) {
        node.tear();
        blows.startLater(node);
        if (settings.faults().contains(Fault.FAILED_READS) && dice.chance(500)) {
            int forMs = dice.between(500, 2_000);
            world.nodes().forEach(other -> failReads(other, 1_000, forMs));
        }
    }

    private void losePowerOrTear(Node node) {
        if (dice.chance(300)) {
            tear(node);
        } else {
            blows.losePower(node);
        }
    }

    private void pause(Fault fault, Node node) {
        node.pause();
        long forMs = fault == Fault.BRIEF_PAUSE ? 1_000 : dice.of(300, 800, 1_500, 5_000, 30_000, 120_000);
        blows.after(dice.between(forMs / 2, forMs), node::resume);
    }

    private void fill(Node node) {
        if (settings.load().again() != LoadSettings.Again.PATIENTLY) {
            node.disk().fill();
            blows.after(dice.between(100, 5_000), node.disk()::free);
        } else if (!somebodyIsCold) {
            // Retries must succeed in this run, and quorums tolerate only one full disk at a time.
            somebodyIsCold = true;
            node.disk().fill();
            int forMs = dice.between(100, 5_000);
            blows.after(forMs, node.disk()::free);
            blows.after(forMs + REST_AFTER_COLD_START_MS, () -> somebodyIsCold = false);
        }
    }

    private void failReads(Node node, int perMille, int forMs) {
        node.disk().failReads(perMille);
        blows.after(forMs, () -> node.disk().failReads(0));
    }

    /** Ends all faults. Data that were lost stay lost. */
    public void stop() {
        blows.end();
        cuts.healAll();
        world.network().becomeCalm();
        for (Node node : world.nodes()) {
            node.resume();
            node.slowDisk(1);
            if (hasSlowNodes) {
                node.assume(Speed.NORMAL);
            }
            node.handicap().impose(Handicap.Kind.SYNCS, 0, 0);
            node.disk().heal();
            node.disk().free();
            node.clock().correct();
            if (node.standing() == Standing.DRAINING) {
                node.kill();
            }
            node.start();
        }
        world.decisions().lagBy(0);
        administrator.finish();
    }
}
