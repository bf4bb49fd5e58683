package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.CutChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.transactions.TransactionRun;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.WallClock;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The part of a run that takes backups: a person who asks for one job after another, and the faults of the store. */
public final class Backups {
    private static final long LIMIT_US = 90_000_000;
    private static final long STEP_US = 100_000;

    final Archive archive = new Archive();
    final BackupChecker checker;
    final CutAmbushes ambushes;
    final JobConfig config;
    JobInput.Policy policy;

    /** Null in a run without a change log. */
    @Nullable
    LogStore log;

    private final World world;
    private final Dice dice;
    private final TreeMap<Integer, JobShell> shells = new TreeMap<>();
    private int failurePerMille;
    private int slowPerMille;
    private long outageUntilUs;
    private Code outage = Code.STORE_UNAVAILABLE;
    private long healedUs = Long.MAX_VALUE;
    private long sparedFromUs = Long.MAX_VALUE;
    private boolean isOver;
    private boolean hasBegun;

    /** Whether the shells run to the end, because a change log may need another base. */
    private boolean servesLog;

    /** How often the person asks for a job when none runs. */
    private int jobsPerMille = 500;

    private boolean mustBackUp;
    private int asked;

    /** Draws limits of seconds where the server has minutes or days, so that a run reaches them. */
    public Backups(World world, CutChecker cuts, TransactionRun transactions, Dice dice) {
        this.world = world;
        this.dice = dice;
        checker = new BackupChecker(archive, cuts, transactions);
        ambushes = new CutAmbushes(world, transactions, dice);
        config = new JobConfig(
                dice.of(1, 3, 8),
                20,
                dice.of(200, 1_000),
                1_000,
                dice.of(300, 2_000),
                dice.of(3_000, 8_000),
                JobConfig.STANDARD.closedMs(),
                2_000);
        policy = new JobInput.Policy(
                dice.of(1_000, 4_000, 1 << 30), dice.of(0, 2_000, 1 << 30), "", null, Lineage.Scope.CLUSTER);
        failurePerMille = dice.of(0, 0, 10, 50);
        slowPerMille = dice.of(0, 0, 5, 30);
    }

    public int completed() {
        return checker.completed();
    }

    /** The readers get what a restore of each whole backup would bring, with its beginning, and of checked points. */
    public void showRestoresTo(BiConsumer<Long, Map<Key, KvObject>> ofBackups, Consumer<Map<Key, KvObject>> ofPoints) {
        checker.restores = ofBackups;
        checker.points = ofPoints;
        ambushes.stagger();
    }

    /** Lets the person leave most backups to a change log. */
    public void askSeldom() {
        jobsPerMille = dice.of(0, 20, 100, 300);
    }

    void spareStore() {
        failurePerMille = 0;
        slowPerMille = 0;
    }

    /** Lets rehearsals find the points of this log. */
    void readFrom(LogStore store, long keepMs) {
        log = store;
        policy = new JobInput.Policy(policy.fullEveryMs(), policy.keepMs(), "", null, policy.scope(), keepMs);
    }

    void outlastFaults() {
        servesLog = true;
    }

    public void begin() {
        if (!hasBegun) {
            hasBegun = true;
            world.authority().listen(agreed -> checker.onAgreed(agreed.after(), nowUs()));
            tend();
        }
    }

    /** Ends the faults of the store, and the person's requests. */
    void heal() {
        healedUs = Math.min(healedUs, nowUs());
    }

    /** Requires that a backup begins and completes after the faults, and that what has expired is deleted. */
    public void finish() {
        heal();
        mustBackUp = true;
        Patience patience = new Patience(world.schedule(), LIMIT_US, world::describe);
        patience.until("a backup completes (B6)", STEP_US, this::hasBackedUp);
        patience.until(
                "all jobs have ended, and condemned backups are deleted (B6)",
                STEP_US,
                () -> jobs().unended().isEmpty() && jobs().condemned().isEmpty());
        patience.until(
                "all snapshots are released (B6)",
                STEP_US,
                () -> shells.values().stream().noneMatch(JobShell::holdsCuts));
        isOver = !servesLog;
    }

    private boolean hasBackedUp() {
        return checker.newestUs() >= healedUs;
    }

    private boolean isHealed() {
        return nowUs() >= Math.min(healedUs, sparedFromUs);
    }

    /** From this time, and until the next call, the store works and the person does nothing. */
    void spareFrom(long us) {
        sparedFromUs = us;
    }

    boolean isOver() {
        return isOver;
    }

    long nowUs() {
        return world.schedule().nowUs();
    }

    private Jobs jobs() {
        return world.authority().latest().jobs();
    }

    void tell(Node node, JobEffect effect) {
        world.tellClient(() -> node + " -> " + effect);
    }

    // ---- the person

    private void tend() {
        world.nodes().forEach(this::startShell);
        long wallMs = WallClock.trueMs(world.schedule().nowMs());
        List<Job> unended = jobs().unended();
        boolean asks = !isHealed() || (mustBackUp && !hasBackedUp());
        if (asks && dice.chance(unended.isEmpty() ? jobsPerMille : isHealed() ? 0 : jobsPerMille / 25)) {
            asked++;
            send(new JobChange.Ask(BackupRef.idAt(wallMs, asked), anyOrder("job-" + asked), wallMs));
        } else if (!isHealed() && !unended.isEmpty() && dice.chance(15)) {
            send(new JobChange.Fail(dice.pick(unended).id(), Setback.cancelled("by a person"), wallMs));
        }
        if (!isOver) {
            world.schedule().after(STEP_US, this::tend);
        }
    }

    private void startShell(Node node) {
        JobShell former = shells.get(node.index());
        if (node.isServing() && (former == null || !former.isRunning())) {
            JobShell shell = new JobShell(this, node, dice.split());
            shells.put(node.index(), shell);
            node.later(0, shell::tick);
        }
    }

    private JobOrder anyOrder(String name) {
        if (isHealed() || archive.manifests().isEmpty() || dice.chance(800)) {
            return dice.chance(100) ? JobOrder.fullBackup(name) : JobOrder.backup(name);
        }
        String id = dice.pick(archive.manifests()).heading().ref().id();
        return dice.chance(500)
                ? JobOrder.of(Kind.DELETION, name, id)
                : JobOrder.of(Kind.REHEARSAL, name, dice.chance(500) ? id : Catalogue.LATEST);
    }

    private void send(JobChange change) {
        List<Node> leaders =
                world.nodes().stream().filter(node -> node.authority().leads()).toList();
        if (!leaders.isEmpty()) {
            dice.pick(leaders).authority().submit(0, 0, new Command.ChangeJobs(change));
        }
    }

    // ---- faults

    /** Called when a leader sends a message about a transaction to the leader of this slot. */
    public void onRequest(Node node, int slot, TransactionMessage message) {
        if (message instanceof TransactionMessage.Commit) {
            ambushes.onCommit(node, slot);
        }
    }

    /** Real backups outlast many points of a change log. */
    void linger(Node node, Action completion) {
        if (servesLog && !isHealed() && dice.chance(400)) {
            node.later(dice.between(0L, 1_000_000L), completion);
        } else {
            completion.run();
        }
    }

    /** Mostly short, but at times long enough for a new term or epoch to come in between. */
    long pinUs() {
        return dice.between(
                20L, isHealed() ? 500 : dice.of(500, 500, 5_000, 20_000, dice.of(100_000, 100_000, 1_500_000)));
    }

    /**
     * Sends the store a request, which takes effect even if the process has ended meanwhile. It may fail before or
     * after that.
     *
     * @param process runs an action in the process that has asked
     * @param work runs at the store, and returns what the process does next
     */
    void request(
            Consumer<Action> process,
            BooleanSupplier isCancelled,
            Supplier<Action> work,
            Consumer<BackupFailure> onFailure) {
        travel(() -> {
            Action next = attempt(isCancelled, work, onFailure);
            travel(() -> process.accept(next));
        });
    }

    private Action attempt(BooleanSupplier isCancelled, Supplier<Action> work, Consumer<BackupFailure> onFailure) {
        try {
            if (isCancelled.getAsBoolean()) {
                throw new BackupFailure(Code.CANCELLED, "the task was abandoned");
            }
            failAtTimes();
            Action next = work.get();
            failAtTimes();
            return next;
        } catch (BackupFailure failure) {
            return () -> onFailure.accept(failure);
        }
    }

    /** Runs the action after the way to the store or back. */
    private void travel(Action arrival) {
        boolean isSlow = !isHealed() && dice.chance(slowPerMille);
        world.schedule().after(dice.between(200L, isSlow ? 5_000_000 : 10_000), arrival);
    }

    /** Throws during an outage of the store. Most outages hit a single request. */
    private void failAtTimes() {
        if (nowUs() > outageUntilUs && dice.chance(failurePerMille)) {
            outageUntilUs = nowUs() + (dice.chance(100) ? dice.between(0L, 3_000_000L) : 0);
            outage = dice.pick(List.of(Code.STORE_UNAVAILABLE, Code.STORE_SLOW, Code.STORE_FULL, Code.STORE_DENIED));
        }
        if (!isHealed() && nowUs() <= outageUntilUs) {
            throw new BackupFailure(outage, "the store is out of order");
        }
    }
}
