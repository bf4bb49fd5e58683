package dev.kvorum.sim.swarm;

import dev.kvorum.core.lane.state.Clocks;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.ClockChecker;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.WallClock;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings.Area;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes clocks wrong by seconds, days and years, in both directions, from the start of a run or by jumps. Knows from
 * that when the cluster must go by the true time.
 */
public final class WildClocks implements ClockChecker.Terms {

    private static final long DAY_MS = 86_400_000;

    /** Time for nodes to start and connect, and then to see that the corrected clocks stay as they are. */
    private static final long FOLLOWING_US = 13_000_000;

    private static final long FOLLOWED_US = 2_000_000;

    /** How far a minority of wrong clocks may move an expiry. */
    private static final long MINORITY_MS = 1_000;

    /** A little less than what a shard's time may be ahead of its leader's clock, and still count. */
    private static final long FALL_MS = 400;

    /** After the feature level has risen, a lane needs the answers of a majority to leave the furthest clock. */
    private static final long RISE_US = 1_000_000;

    /** Whose clocks go wild. */
    private enum Reach {
        NOBODY,
        /** Always the same nodes, fewer than half. Clients must notice nothing. */
        MINORITY,
        /** Any node, and often all alike. This leaves timestamps and horizons far ahead on the disks. */
        EVERYBODY
    }

    private final World world;
    private final Dice dice;
    private final Blows blows;
    private final Reach reach;
    private final List<Node> wild = new ArrayList<>();

    /** Whether a minority's errors may be below a minute, and all other clocks never jump. */
    private boolean isSubtle;

    private long latestUsedMs;
    private boolean hasFallen;
    private long medianSinceUs;

    /** The virtual time after which every node could know the true time. */
    private long unknownUntilUs = -1;

    public WildClocks(World world, Scenario scenario, RunSettings settings, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
        this.reach = reach(scenario, settings);
    }

    /** Runs with a planted bug of another area are spared, and so are those in which the ring's nodes change. */
    private Reach reach(Scenario scenario, RunSettings settings) {
        Area area = settings.world().flaws().area();
        boolean jumps = settings.faults().contains(Fault.CLOCK_JUMP) && dice.chance(600);
        if ((area != Area.NONE && area != Area.CLOCK)
                || settings.faults().contains(Fault.NEW_RING)
                || !(jumps || scenario == Scenario.CLOCK)) {
            return Reach.NOBODY;
        }
        return world.nodes().size() > 2 && dice.chance(650) ? Reach.MINORITY : Reach.EVERYBODY;
    }

    /** Whether no clock is ever wrong by enough to end a receipt early. */
    public boolean areTame() {
        return reach == Reach.NOBODY && world.settings().clocks().mostOffsetMs() < 60_000;
    }

    /** Must be called before the nodes start. */
    public void begin() {
        if (reach == Reach.NOBODY) {
            return;
        }
        wild.addAll(world.nodes());
        if (reach == Reach.MINORITY) {
            int count = dice.chance(700) ? 1 : dice.between(1, (wild.size() - 1) / 2);
            while (wild.size() > count) {
                wild.remove(dice.below(wild.size()));
            }
            isSubtle = beginsWithMedian() && dice.chance(500);
            if (isSubtle) {
                world.nodes().forEach(node -> node.clock().keep());
            }
        } else {
            unknownUntilUs = Long.MAX_VALUE;
        }
        if (dice.chance(reach == Reach.MINORITY ? 400 : 800)) {
            set(wild, errorMs());
        }
        blows.repeat(dice.of(500, 3_000, 15_000), this::strike);
    }

    private boolean beginsWithMedian() {
        return world.healing().has(Feature.MEDIAN_CLOCK) && world.healing().agreementFromMs() == 0;
    }

    private void strike() {
        set(dice.chance(400) ? wild : List.of(dice.pick(wild)), dice.chance(300) ? 0 : errorMs());
    }

    private long errorMs() {
        long mostMs = isSubtle ? dice.of(4_000, 60_000, 120_000) : DAY_MS * dice.of(1, 30, 365, 30 * 365);
        return dice.of(-1, 1) * dice.between(mostMs / 2, mostMs);
    }

    private void set(List<Node> nodes, long errorMs) {
        world.tellClient(() -> "---- the clocks of " + nodes + " are off by " + errorMs + " ms");
        nodes.forEach(node -> node.clock().goWild(errorMs));
    }

    /**
     * Sets all clocks right. If most may have been wrong, lets the cluster follow them while its clients go on, and
     * then serve for a while with what it stored before.
     */
    public void end() {
        blows.end();
        wild.forEach(node -> node.clock().goWild(0));
        if (reach == Reach.EVERYBODY) {
            world.schedule().runUntil(world.schedule().nowUs() + FOLLOWING_US);
            if (areFollowed()) {
                unknownUntilUs = world.schedule().nowUs();
                world.schedule().runUntil(unknownUntilUs + FOLLOWED_US);
            }
        }
    }

    /** Whether all nodes run, and all their lanes are sure of the true time. */
    public boolean areFollowed() {
        return world.nodes().stream()
                .allMatch(node -> !node.machines().isEmpty()
                        && node.machines().stream()
                                .allMatch(lane -> lane.clocks().isSure()
                                        && isTrue(lane.clocks().clusterMs(node.nowMs()))));
    }

    /**
     * Called while a lane goes by {@code clusterMs} without being sure. A wrong time is excused if the lane has waited
     * in vain for a majority, or if a second wrong clock may have confirmed it.
     */
    public void onUnsure(long clusterMs, long runsForMs) {
        if (!isTrue(clusterMs) && (runsForMs >= Clocks.DOUBT_MS - 1 || wild.size() > 1)) {
            unknownUntilUs = Math.max(unknownUntilUs, world.schedule().nowUs());
        }
    }

    /** Called at each tick of a lane that serves requests. */
    public void onUsed(Clocks ofLane, long nowMs) {
        long clusterMs = ofLane.clusterMs(nowMs);
        if (!ofLane.followsMedian()) {
            medianSinceUs = world.schedule().nowUs() + RISE_US;
        }
        latestUsedMs = Math.max(latestUsedMs, clusterMs);
        hasFallen |= clusterMs < latestUsedMs - FALL_MS;
    }

    /** Whether all lanes have been at feature level 23 since this virtual time. */
    public boolean hasMedianSince(long us) {
        return us > medianSinceUs;
    }

    /** Whether a lane has gone by an earlier time than one had before, so that expired values may be live again. */
    public boolean hasFallen() {
        return hasFallen;
    }

    private boolean isTrue(long clusterMs) {
        return Math.abs(clusterMs - trueMs(world.schedule().nowUs())) <= toleranceMs();
    }

    /** The latest time by which a node may have removed an expired value. */
    public long latestMs() {
        long nowMs = world.schedule().nowMs();
        return world.nodes().stream()
                .map(Node::clock)
                .mapToLong(clock -> clock.latestMs(nowMs) + (reach == Reach.EVERYBODY ? clock.mostWildMs() : 0))
                .max()
                .orElseThrow();
    }

    @Override
    public long trueMs(long us) {
        return WallClock.trueMs(us / 1_000);
    }

    /** Below feature level 23 it includes the length of the run, because a starting node may believe a late report. */
    @Override
    public long toleranceMs() {
        long nowMs = world.schedule().nowMs();
        long mostMs = 0;
        for (Node node : world.nodes()) {
            mostMs = Math.max(mostMs, node.clock().mostErrorMs(nowMs));
        }
        return mostMs + (beginsWithMedian() ? MINORITY_MS : nowMs);
    }

    @Override
    public boolean isTimeKnownSince(long us) {
        return us > unknownUntilUs;
    }

    @Override
    public boolean allHaveReached(Key key, long hlc) {
        return reach != Reach.NOBODY
                && world.nodes().stream()
                        .filter(node -> node.ring()
                                .entry(node.ring().shardOf(key.slot()))
                                .isReplica(node.id()))
                        .map(node -> node.disk().contents().get(key))
                        .allMatch(stored ->
                                stored != null && KvObject.decode(stored).highestHlc() >= hlc);
    }
}
