package dev.kvorum.sim.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.node.changelog.LogConfig;
import dev.kvorum.core.node.changelog.LogInput;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.course.PointTally;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The part of a run that has a change log: its settings, the nodes' shells, and the wait for points. */
public final class PointRun {

    private static final long LIMIT_US = 120_000_000;
    private static final long STEP_US = 50_000;
    private static final int NO_LIMIT = 1 << 30;
    private static final int USUAL_INTERVAL_MS = 5_000;

    /** How much a run is about the log. */
    public enum Aim {
        /** The log runs beside the scenario, and some of its points are restored. */
        BESIDE,
        /** Faults also strike at the steps of a point, and most points are restored. */
        AT_CLOSINGS,
        /** The same with few other faults and a sound store, so that many points are made between the strikes. */
        ONLY_AT_CLOSINGS,
        /** One node at a time restarts, as soon as the log calls itself settled. There must be no gap. */
        AT_RESTARTS;

        boolean strikesClosings() {
            return this == AT_CLOSINGS || this == ONLY_AT_CLOSINGS;
        }
    }

    final World world;
    final Backups backups;
    final LogStore store;
    final PointChecker checker;
    final LogConfig config;

    private final Aim aim;
    private final Dice dice;
    private final Blows blows;
    private final PointAmbushes ambushes;
    private final Map<Integer, LogShell> shells = new HashMap<>();
    private final boolean beginsAmidFaults;
    private final long keepMs;
    private final long longestTickUs;
    private final int bufferBytes;
    private final int intervalMs;
    private final int refusalsPerMille;

    private LogSettings settings = LogSettings.OFF;
    private int backlogBytes;
    private boolean hasFaults;
    private boolean isResting;

    /** Draws limits of seconds and kilobytes, so that a run reaches them. */
    public PointRun(World world, Backups backups, Truth truth, Aim aim, Dice dice) {
        this.world = world;
        this.backups = backups;
        this.aim = aim;
        this.dice = dice;
        blows = new Blows(world.schedule(), dice);
        store = new LogStore(backups.archive, world.document().clusterId());
        checker = new PointChecker(world, store, backups.checker, truth, dice.split());
        checker.restoresPerMille = aim == Aim.BESIDE ? 250 : 800;
        ambushes = new PointAmbushes(world, truth.transactions(), aim, dice.split());
        config = new LogConfig(
                dice.of(50, 200),
                dice.of(300, 1_000),
                dice.of(2_000, 15_000),
                dice.of(200, 1_000),
                dice.of(100_000, NO_LIMIT, NO_LIMIT),
                dice.of(8, 4_096, 4_096));
        intervalMs = switch (aim) {
            case BESIDE -> dice.of(100, 300, 1_000, 1_000, 1_000, 2_000, 5_000);
            case AT_CLOSINGS, AT_RESTARTS -> dice.of(100, 100, 300, 1_000);
            case ONLY_AT_CLOSINGS -> dice.of(100, 100, 300);
        };
        longestTickUs = aim == Aim.BESIDE ? dice.of(40_000, 100_000) : dice.of(20_000, 20_000, 60_000);
        keepMs = dice.chance(500) ? Long.MAX_VALUE : dice.of(500, 3_000);
        backups.readFrom(store, keepMs);
        bufferBytes = dice.of(1, 500, 20_000, NO_LIMIT);
        boolean isRough = aim == Aim.BESIDE || aim == Aim.AT_CLOSINGS;
        boolean mayDrop = isRough && dice.chance(400);
        refusalsPerMille = mayDrop ? dice.of(0, 5, 20) / (bufferBytes == 1 ? 4 : 1) : 0;
        backlogBytes = mayDrop ? dice.of(5_000, 50_000, 1_000_000, NO_LIMIT) : NO_LIMIT;
        beginsAmidFaults = isRough && dice.chance(150);
        backups.outlastFaults();
        if (aim == Aim.ONLY_AT_CLOSINGS) {
            backups.spareStore();
        }
        world.authority().listen(this::onAgreed);
    }

    private void onAgreed(Agreed agreed) {
        checker.onAgreed(agreed);
        ambushes.onAgreed(agreed);
    }

    public PointTally tally() {
        return checker.tally();
    }

    /** Most runs get their first point before the faults, or many would never have one. */
    public void awaitFirstPoint() {
        if (!beginsAmidFaults) {
            backups.begin();
            world.network().becomeCalm();
            settings = new LogSettings(intervalMs, "first");
            // With bad luck, the person cancels each base, or the store fails it.
            backups.spareFrom(world.schedule().nowUs() + LIMIT_US / 4);
            awaitPoint("the first point is made");
            backups.spareFrom(Long.MAX_VALUE);
            world.network().becomeRough();
        }
    }

    /** Begins the faults. The action gives some shard another leader. */
    public void begin(Action moveHome) {
        hasFaults = true;
        checker.onFaultsBegun();
        backups.begin();
        ambushes.begin(moveHome);
        if (!settings.isOn()) {
            blows.after(dice.between(0, 2_000), () -> settings = new LogSettings(intervalMs, "first"));
        } else if (aim != Aim.AT_RESTARTS && dice.chance(100)) {
            blows.after(dice.between(0, 6_000), this::reconfigure);
        }
    }

    /** The second store is the same under another name, so that the points from before the change can be checked. */
    private void reconfigure() {
        LogSettings next = new LogSettings(intervalMs, dice.chance(500) ? "first" : "second");
        settings = next.equals(settings) ? LogSettings.OFF : next;
        blows.after(dice.between(0, 1_000), () -> settings = next);
    }

    /** Ends the log's own faults. The caller starts and resumes the nodes. */
    public void stop() {
        hasFaults = false;
        checker.onFaultsEnded();
        backlogBytes = NO_LIMIT;
        blows.end();
        ambushes.end();
        backups.heal();
        settings = new LogSettings(Math.max(intervalMs, 1_000), settings.isOn() ? settings.store() : "first");
    }

    /** Called when all faults have ended, and all clocks are right. From then on points are seldom, to save time. */
    public void awaitResumption() {
        awaitPoint("points resume (R8)");
        Violation.unless(
                aim != Aim.AT_RESTARTS || tally().gaps() == 0, "R9: the log has a gap, though it was called settled");
        checker.restoreAnyTime();
        settings = new LogSettings(USUAL_INTERVAL_MS, settings.store());
        isResting = true;
    }

    /** Called at the end of the run, which may have recovered the authority by force, or left nodes dead. */
    public void finish() {
        boolean isRecovered = world.authority().latest().charter().generation() > 1;
        if (world.nodes().stream().allMatch(Node::answers) && (isRecovered || aim != Aim.BESIDE || dice.chance(250))) {
            isResting = false;
            settings = new LogSettings(Math.min(intervalMs, 300), settings.store());
            awaitPoint("a last point has all writes (R8)");
        }
        checker.restoreAnyTime();
    }

    private void awaitPoint(String what) {
        checker.awaitPoint();
        new Patience(world.schedule(), LIMIT_US, this::describe).until(what, STEP_US, checker::hasAwaitedPoint);
    }

    private void describe() {
        world.describe();
        world.tellClient(() -> world.authority().latest().changeLog().toString());
    }

    // ---- what the nodes do

    /** Called when a process has made its lanes, before their first input. */
    public void onLanesMade(Node node) {
        var shell = new LogShell(this, node, dice.split());
        shells.put(node.index(), shell);
        node.later(0, shell::tick);
        checker.rounds.follow(node);
    }

    public void onLogged(Node node, LogNews news) {
        Objects.requireNonNull(shells.get(node.index())).onNews(news);
    }

    public void onEnded(Node node) {
        checker.onRecordsLost(node);
    }

    public void onStore(Key key, KvObject object) {
        checker.onStore(key, object);
    }

    /** Called when a majority of the disks has this journal, which has whole pages and the staged objects. */
    public void onDecided(SlotRange slots, Journal journal) {
        checker.rounds.onDecided(slots, journal);
    }

    public void onSent(Node node, ReplicationMessage message) {
        ambushes.onSent(node, message);
    }

    public long delayUs(ReplicationMessage message) {
        return ambushes.delayUs(message);
    }

    // ---- for the shells

    long nowUs() {
        return world.schedule().nowUs();
    }

    long tickUs(Node node) {
        return !hasFaults
                ? dice.between(20_000L, isResting ? 400_000 : 100_000)
                : dice.between(2_000L, longestTickUs) + ambushes.lagUs(node);
    }

    LogInput.Policy policy() {
        return new LogInput.Policy(settings, keepMs, backlogBytes, bufferBytes, 0);
    }

    boolean refusesBatch(Node node) {
        return ambushes.refusesBatch(node) || (hasFaults && dice.chance(refusalsPerMille));
    }

    void requireStore(String name) {
        if (!name.equals(settings.store())) {
            throw new BackupFailure(BackupFailure.Code.STORE_UNAVAILABLE, "the node has another store by now");
        }
    }
}
