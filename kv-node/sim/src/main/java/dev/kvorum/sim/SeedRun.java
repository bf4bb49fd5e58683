package dev.kvorum.sim;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.state.Clocks;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.backup.Backups;
import dev.kvorum.sim.backup.PointRun;
import dev.kvorum.sim.backup.Truth;
import dev.kvorum.sim.cache.CacheClients;
import dev.kvorum.sim.cache.CacheSizes;
import dev.kvorum.sim.check.Checkers;
import dev.kvorum.sim.check.ClockChecker;
import dev.kvorum.sim.check.CutChecker;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.check.QuorumPointChecker;
import dev.kvorum.sim.check.ScanChecker;
import dev.kvorum.sim.control.ClearClients;
import dev.kvorum.sim.control.ControlLoops;
import dev.kvorum.sim.control.CountClients;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.course.PointTally;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.leader.LeaderRun;
import dev.kvorum.sim.leader.SlowReaders;
import dev.kvorum.sim.load.Clients;
import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.load.OnceClients;
import dev.kvorum.sim.swarm.Chaos;
import dev.kvorum.sim.swarm.Draw;
import dev.kvorum.sim.swarm.Fault;
import dev.kvorum.sim.swarm.RunSettings;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.swarm.WildClocks;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a whole cluster with its clients for one seed: draws the settings, injects faults, then checks that the
 * cluster recovers. It passes everything that the nodes store, send and answer to the checkers.
 */
final class SeedRun implements Course, Witness, DotChecker.Terms {

    /** The time that most nodes need for their first start. */
    private static final long START_US = 500_000;

    private final RunSettings settings;
    private final World world;
    private final DotChecker checker;
    private final FenceChecker fences = new FenceChecker();
    private final RowChecker rows = new RowChecker();
    private final CopyChecker copies = new CopyChecker();
    private final UpkeepChecker upkeep = new UpkeepChecker();
    private final AgreementChecker agreement = new AgreementChecker();
    private final boolean nothingFails;
    private final boolean hasOutage;
    private final boolean hasSlowNodes;
    private final boolean awaitsFounding;
    private final Clients clients;
    private final WildClocks clocks;
    private final ClockChecker clockChecker;
    private final OnceClients once;
    private final LeaderRun led;
    private final @Nullable CacheClients caches;
    private final @Nullable SlowReaders readers;
    private final Chaos chaos;
    private final Recovery recovery;
    private final @Nullable ControlLoops control;
    private final @Nullable CountClients counts;
    private final @Nullable ClearClients clears;
    private final boolean takesBackups;
    private final @Nullable Backups backups;
    private final @Nullable PointRun points;

    SeedRun(long seed, Scenario scenario, WorldSettings.Flaws flaws, Trail trail) {
        this(seed, scenario, flaws, trail, UnaryOperator.identity());
    }

    /** A run whose drawn settings a test adjusts. It then has no change log. */
    SeedRun(long seed, Scenario asked, WorldSettings.Flaws flaws, Trail trail, UnaryOperator<RunSettings> adjust) {
        Luck luck = Luck.of(seed);
        Scenario scenario = asked.beneathPoints(seed);
        Scenario drawn = scenario.ofSeed(seed, flaws);
        RunSettings ofSeed = Draw.of(drawn, flaws, luck.settings());
        RunSettings usual = adjust.apply(ofSeed);
        PointRun.Aim aim = usual.equals(ofSeed) ? aimAtPoints(asked, scenario, flaws, luck.log()) : null;
        usual = aim == PointRun.Aim.ONLY_AT_CLOSINGS ? usual.withFewerFaults() : usual;
        hasOutage = scenario.hasOutage(seed, usual.world());
        settings = hasOutage ? usual.withRetries() : usual;
        nothingFails = !hasOutage && (scenario == Scenario.MOVES || scenario == Scenario.SCALE);

        hasSlowNodes = seed % 9 == 7
                && flaws.equals(WorldSettings.Flaws.NONE)
                && settings.faults().contains(Fault.SLOW_DISK);
        takesBackups = scenario.takesBackups(seed, flaws);
        Healing healing = withFeaturesOfSeed(healing(drawn, luck.settings()), seed, scenario, flaws);
        // A quarter of the runs with moves keep the barriers of older builds.
        boolean isNewest =
                takesBackups || (settings.faults().contains(Fault.NEW_RING) && seed / 4 % 4 != 3) || hasOutage;
        world = new World(
                settings.world(), isNewest || aim != null ? healing.atNewestLevel() : healing, luck, trail, this);
        checker = new DotChecker(settings.world().factor(), this);
        clocks = new WildClocks(world, scenario, settings, luck.clocks());
        clockChecker = new ClockChecker(clocks);
        clients = new Clients(
                world,
                world.isCrossSlot() ? settings.load().slower() : settings.load(),
                luck.load(),
                new Checkers(checker, clockChecker),
                seed);
        once = new OnceClients(world, this, luck.settings().split());
        led = leaderRun(drawn, luck.settings());
        caches = drawn == Scenario.CACHE
                ? new CacheClients(world, this::excusedUntilUs, luck.settings().split())
                : null;
        chaos = new Chaos(world, settings, luck.chaos());
        awaitsFounding = hasOutage
                || drawn == Scenario.FAILOVER
                || settings.load().again() != LoadSettings.Again.AT_ONCE
                || luck.settings().chance(900);
        recovery = new Recovery(world, clients, chaos, checker, luck.chaos().split());
        control = control(drawn, luck.chaos());
        counts = countClients(drawn, luck.chaos());
        clears = clearClients(drawn, luck.load());
        backups = takesBackups || aim != null ? backupsOf(takesBackups ? luck.chaos() : luck.log()) : null;
        points = aim == null || backups == null ? null : pointsOn(backups, aim, luck.log());
        readers = scenario.hasSlowReaders(seed, flaws) ? new SlowReaders(world, luck.load()) : null;
    }

    /** Null if the run has no change log. */
    private static PointRun.@Nullable Aim aimAtPoints(
            Scenario asked, Scenario beneath, WorldSettings.Flaws flaws, Dice dice) {
        boolean isOfWhole = flaws.area() == WorldSettings.Area.WHOLE && dice.chance(500);
        if (asked == Scenario.POINTS || flaws.area() == WorldSettings.Area.POINTS || isOfWhole) {
            PointRun.Aim aim = dice.chance(250) ? PointRun.Aim.AT_CLOSINGS : PointRun.Aim.ONLY_AT_CLOSINGS;
            return beneath == Scenario.CALM ? PointRun.Aim.AT_RESTARTS : aim;
        }
        return flaws.equals(WorldSettings.Flaws.NONE) && dice.chance(260) ? PointRun.Aim.BESIDE : null;
    }

    private static Healing withFeaturesOfSeed(Healing drawn, long seed, Scenario scenario, WorldSettings.Flaws flaws) {
        Healing healing = withBucketOfSeed(seed % 3 == 1 ? drawn.withSlowStart() : drawn, seed, scenario, flaws);
        healing = scenario == Scenario.CLEARS ? healing.withClearing() : healing;
        boolean isOfLevel23 =
                flaws.area() == WorldSettings.Area.WHOLE || (flaws.equals(WorldSettings.Flaws.NONE) && seed % 5 != 0);
        healing = isOfLevel23 ? healing : healing.withoutOneMoment();
        return scenario.hasSlowReaders(seed, flaws) ? healing.withSpilledAnswers() : healing;
    }

    private static Healing withBucketOfSeed(Healing healing, long seed, Scenario scenario, WorldSettings.Flaws flaws) {
        Scenario drawn = scenario.ofSeed(seed, flaws);
        if (scenario.hasDatabases(seed, flaws)) {
            return healing.with(
                    drawn == Scenario.CACHE
                            ? Healing.LeaderBucket.BESIDE_SHARDED_CACHE
                            : Healing.LeaderBucket.SHARDED_REDIS);
        }
        if (scenario.crossesSlots(seed, flaws)) {
            return healing.with(Healing.LeaderBucket.CROSS_SLOT);
        }
        return drawn != Scenario.FAILOVER && seed % 5 == 0 ? healing.withoutFailover() : healing;
    }

    private Healing healing(Scenario scenario, Dice dice) {
        WorldSettings.Flaws flaws = settings.world().flaws();
        Healing healing =
                settings.faults().contains(Fault.NEW_RING) ? Healing.all(dice) : Bug.healing(scenario, flaws, dice);
        return healing.withAgreement(flaws, dice).with(Bug.leaderBucket(scenario, flaws, dice));
    }

    private LeaderRun leaderRun(Scenario scenario, Dice luck) {
        return new LeaderRun(world, scenario, settings.load(), this::excusedUntilUs, luck.split());
    }

    private Backups backupsOf(Dice luck) {
        var cuts = new CutChecker(checker, clients.keys(), led.histories(), this::excusedUntilUs);
        var taken = new Backups(world, cuts, led.transactions(), luck.split());
        if (clears != null) {
            taken.showRestoresTo(clears::onRestored, clears::onPoint);
        }
        return taken;
    }

    private PointRun pointsOn(Backups bases, PointRun.Aim aim, Dice luck) {
        var quorum =
                new QuorumPointChecker(checker, clients.keys(), settings.world().factor());
        var truth = new Truth(quorum, led.transactions(), this::excusedUntilUs, clocks::latestMs);
        var run = new PointRun(world, bases, truth, aim, luck.split());
        led.showRoundsTo(run::onDecided);
        if (aim == PointRun.Aim.ONLY_AT_CLOSINGS) {
            led.endAmbushes();
        }
        if (!takesBackups) {
            bases.askSeldom();
        }
        return run;
    }

    private @Nullable ControlLoops control(Scenario scenario, Dice luck) {
        if (scenario != Scenario.SCAN && scenario != Scenario.DISCARD && !countsKeys(scenario)) {
            return null;
        }
        Dice dice = luck.split();
        return new ControlLoops(
                world, chaos.volumes(), new ScanChecker(checker, clients.keys(), led.histories()), scenario, dice);
    }

    private static boolean countsKeys(Scenario scenario) {
        return scenario == Scenario.COUNTS || scenario == Scenario.CLEARS;
    }

    private @Nullable ClearClients clearClients(Scenario scenario, Dice luck) {
        return counts != null && scenario == Scenario.CLEARS
                ? new ClearClients(counts, world, this::excusedUntilUs, luck.split())
                : null;
    }

    private @Nullable CountClients countClients(Scenario scenario, Dice luck) {
        return control != null && countsKeys(scenario)
                ? new CountClients(control, world, this::excusedUntilUs, luck.split())
                : null;
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public int answered() {
        return clients.succeeded() + led.succeeded() + (caches == null ? 0 : caches.succeeded());
    }

    @Override
    public int commits() {
        return led.transactions().commits.committed();
    }

    @Override
    public int backups() {
        return backups == null ? 0 : backups.completed();
    }

    @Override
    public PointTally points() {
        return points == null ? PointTally.NONE : points.tally();
    }

    @Override
    public void simulate() {
        clocks.begin();
        if (hasSlowNodes) {
            chaos.addSlowNodes();
        }
        world.nodes().forEach(Node::start);
        if (awaitsFounding) {
            awaitFounding();
        }
        if (points != null && awaitsFounding) {
            points.awaitFirstPoint();
        }
        clients.begin();
        once.begin();
        led.begin(clocks);
        if (readers != null) {
            readers.begin();
        }
        if (caches != null) {
            caches.begin();
        }
        if (hasOutage) {
            chaos.changeRingWithoutANode();
        }
        world.schedule().after(awaitsFounding ? 0 : START_US, chaos::begin);
        if (control != null) {
            control.begin();
        }
        if (counts != null) {
            counts.begin();
        }
        if (clears != null) {
            clears.begin();
        }
        if (backups != null) {
            backups.begin();
        }
        if (points != null) {
            points.begin(chaos::moveHome);
        }
        long unsafeUs = settings.unsafeMs() * 1_000L - (awaitsFounding ? START_US : 0);
        world.schedule().runUntil(world.schedule().nowUs() + unsafeUs);
        recover();
    }

    private void recover() {
        if (points != null) {
            points.stop();
        }
        if (readers != null) {
            readers.finish();
        }
        led.stop();
        if (caches != null) {
            caches.stop();
        }
        if (clears != null) {
            clears.stop();
        }
        if (counts != null) {
            chaos.stop();
            counts.finish();
        }
        if (control != null) {
            chaos.stop();
            control.finish();
        }
        if (backups != null && takesBackups) {
            chaos.stop();
            backups.finish();
        }
        once.stop();
        recovery.run(clocks, points == null ? () -> {} : points::awaitResumption);
        if (caches != null) {
            new CacheSizes(world, chaos.newest(), this::excusedUntilUs).await();
        }
        if (clears != null) {
            clears.finish(chaos.newest());
        }
        led.finish(chaos.newest());
        if (points != null) {
            points.finish();
        }
    }

    /** Under faults from the start, many clusters would not get far enough to repair or move anything. */
    private void awaitFounding() {
        world.network().becomeCalm();
        new Patience(world.schedule(), 30_000_000, world::describe)
                .until("the cluster is founded", 50_000, chaos::isFounded);
        world.network().becomeRough();
    }

    long refused() {
        return clients.refused();
    }

    @Override
    public void onStore(Node node, Key key, KvObject object, long homeSinceUs) {
        world.trail().mix(object.digest());
        if (points != null) {
            points.onStore(key, object);
        }
        if (world.isCheckedApart(key) || once.takes(key, object)) {
            return;
        }
        if (world.isLed(key)) {
            led.onStore(node, key, object);
        } else {
            int write =
                    node.decided().knowsBucket(key.bucket()) ? node.decided().write(key.bucket()) : write(key);
            if (checker.onStored(key, object, homeSinceUs, write)) {
                rows.onIssued(node, key);
            }
        }
        if (control != null) {
            control.onStore(key, object);
        }
    }

    @Override
    public void onLanesMade(Node node) {
        if (points != null) {
            points.onLanesMade(node);
        }
    }

    @Override
    public void onEnded(Node node) {
        if (points != null) {
            points.onEnded(node);
        }
    }

    @Override
    public void onLogged(Node node, LogNews news) {
        Objects.requireNonNull(points, "no change log was ordered").onLogged(node, news);
    }

    @Override
    public void onReplacedInRound(Key key, KvObject object) {
        led.histories().onReplacedInRound(key, object);
    }

    @Override
    public boolean hasPublishers() {
        return led.hasPublishers();
    }

    @Override
    public Audience audience() {
        return led.audience();
    }

    @Override
    public void onRemove(Node node, Key key, KvObject object) {
        if (world.isLed(key)) {
            led.onRemove(key, object);
        } else if (!world.isCheckedApart(key)) {
            checker.onRemoved(key, object, clocks.latestMs());
        }
    }

    @Override
    public void onSynced(Node node, List<Note> journal) {
        led.onSynced(node, journal);
    }

    @Override
    public void onUnsure(long clusterMs, long runsForMs) {
        clocks.onUnsure(clusterMs, runsForMs);
    }

    @Override
    public void onTime(Clocks ofLane, long nowMs) {
        clocks.onUsed(ofLane, nowMs);
    }

    @Override
    public void onJudged(Object request, long begunUs, long judgedByMs) {
        if (clocks.hasMedianSince(begunUs)) {
            clockChecker.onJudged(request, begunUs, judgedByMs, nowUs());
        }
    }

    @Override
    public boolean hasTimeFallen() {
        return clocks.hasFallen();
    }

    @Override
    public boolean hadOneClock() {
        return clocks.isTimeKnownSince(0);
    }

    @Override
    public long nowUs() {
        return world.schedule().nowUs();
    }

    @Override
    public long slowestClockMs(long us) {
        return world.nodes().stream()
                .mapToLong(node -> node.clock().earliestMs(us / 1_000))
                .min()
                .orElseThrow();
    }

    @Override
    public long horizonMs(Key key) {

        return world.nodes().stream()
                .mapToLong(node -> node.disk().horizons().ms(node.ring().shardOf(key.slot())))
                .max()
                .orElse(0);
    }

    @Override
    public boolean isSloppy(Key key) {
        return world.healing().sloppy() && key.bucket() == 0;
    }

    @Override
    public void onReply(Node node, ClientReply reply) {
        rows.onReply(node, reply);
    }

    @Override
    public void onSettled(Node node, long epoch) {
        rows.onSettled(node, epoch);
    }

    @Override
    public long volumeLostUs() {
        return world.volumeLostUs();
    }

    @Override
    public void onPull(Node node, NodeId source, SlotRange slots) {
        copies.onAsked(node, world.indexOf(source), slots);
    }

    @Override
    public void onRebuilt(Node node, int shard, long epoch) {
        Row row = chaos.newest().rows().get(shard);
        if (row.epoch() == epoch) {
            Violation.unless(
                    !row.replicas().contains(node.id())
                            || !chaos.newest().state().unsettled().contains(shard),
                    "rows: %s has copied shard %d before its barrier",
                    node,
                    shard);
            copies.onReported(world, node, row);
            new MoveChecker(world, checker, clients.keys()).onReported(node, row);
        }
        led.onRebuilt(node, shard, epoch);
        chaos.onRebuilt(node);
    }

    @Override
    public int write(Key key) {
        Decided newest = chaos.newest();
        return newest.write(newest.knowsBucket(key.bucket()) ? key.bucket() : 0);
    }

    @Override
    public boolean nothingFails() {
        return nothingFails;
    }

    @Override
    public int lostSince(long us) {
        return world.lostSince(us);
    }

    @Override
    public long excusedUntilUs(Key key) {
        return chaos.excusedUntilUs(chaos.newest().ring().shardOf(key.slot()));
    }

    @Override
    public void onReceived(Node node, int from, ReplicationMessage received) {
        ReplicationMessage message = received instanceof HandOver hint ? hint.write() : agreement.plain(received);
        fences.onReceived(node, from, message);
        rows.onReceived(node, from, message);
        if (world.trail().tells() && !isProbe(message)) {
            world.tellClient(() -> node + " <- " + from + " " + received);
        }
    }

    @Override
    public void onSent(Node node, int to, ReplicationMessage sent) {
        agreement.onSent(node, to, sent);
        ReplicationMessage message = agreement.plain(sent);
        fences.onSent(node, to, message);
        rows.onSent(node, to, message);
        copies.onSent(node, to, message);
        upkeep.onSent(node, to, message);
        led.onSent(node, to, message);
        if (points != null) {
            points.onSent(node, message);
        }
    }

    @Override
    public void onRequest(Node node, int slot, TransactionMessage message) {
        led.onRequest(node, slot, message);
        if (backups != null) {
            backups.onRequest(node, slot, message);
        }
    }

    @Override
    public long delayUs(ReplicationMessage message) {
        long usualUs = counts == null ? led.delayUs(message) : counts.delayUs(message);
        return usualUs + (points == null ? 0 : points.delayUs(message));
    }

    @Override
    public long delayUs(ReplicationEffect.Scan scan) {
        return clears == null ? 0 : clears.delayUs(scan);
    }

    private static boolean isProbe(ReplicationMessage message) {
        return message instanceof ReplicationMessage.Probe || message instanceof ReplicationMessage.ProbeAnswer;
    }
}
