package dev.kvorum.server.backup;

import dev.kvorum.backup.Backlog;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.node.changelog.LogConfig;
import dev.kvorum.core.node.changelog.LogEffect;
import dev.kvorum.core.node.changelog.LogInput;
import dev.kvorum.core.node.changelog.LogRunner;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.LogStatus;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.transfer.Transfers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives this node's {@link LogRunner}. Methods are for the control loop, unless they say otherwise. */
public final class LogShell {
    private static final Logger LOG = LoggerFactory.getLogger(LogShell.class);

    /** Only for timeouts and the interval: a new state of the log is seen at once. */
    private static final int TICK_MS = 100;

    private static final int OFF_TICK_MS = 1_000;
    private static final int TICKS_PER_SIZE = 100;
    private static final int STOP_MS = 1_000;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private final Context context;
    private final Keyring keyring;
    private final OwnCluster cluster;
    private final StoreWork work;
    private final long fixedLimitBytes;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("change-log-", 0).daemon().factory());
    private final LogTasks tasks;
    private final LogReports reports = new LogReports();
    private volatile LogPolicy policy = LogPolicy.of(BackupFiles.NONE);
    private volatile long backlogBytes;
    private volatile long limitBytes;
    private @Nullable NodeId self;
    private @Nullable Running running;
    private ChangeLog seen = ChangeLog.NONE;
    private long arrivingBytes;
    private long storedBytes;
    private long ticks;
    private boolean isNotified;
    private boolean hasEnded;

    /** What exists only in a cluster that has or had a log. */
    private record Running(LogRunner machine, Backlog backlog) {}

    /** @param fixedLimitBytes of the backlog; 0 to let it follow the size of the volume */
    public LogShell(Context context, Keyring keyring, OwnCluster cluster, StoreWork work, long fixedLimitBytes) {
        this.context = context;
        this.keyring = keyring;
        this.cluster = cluster;
        this.work = work;
        this.fixedLimitBytes = fixedLimitBytes;
        this.tasks = new LogTasks(work, threads, this::tell);
    }

    /** Called once all lanes run, so that none misses an order. */
    public void begin(NodeId id) {
        self = id;
        cluster.watchAuthority(this::onNewState);
        onTick();
    }

    private void onTick() {
        if (hasEnded) {
            return;
        }
        if (seen.settings().isOn() && ticks++ % TICKS_PER_SIZE == 0) {
            storedBytes = work.storage().get().metrics().tableBytes();
        }
        observe();
        if (running != null) {
            running.backlog.watchRoom();
        }
        boolean isOn = seen.settings().isOn() || policy.wantsLog();
        if (!isOn) {
            tasks.releaseStore();
        }
        context.owner().setTimer(isOn ? TICK_MS : OFF_TICK_MS, _ -> onTick());
    }

    /** Runs within a step of the authority, which the log's commands must not enter. */
    private void onNewState() {
        if (!isNotified && !cluster.authority().state().changeLog().equals(seen)) {
            isNotified = true;
            context.runOnContext(_ -> {
                isNotified = false;
                observe();
            });
        }
    }

    private void observe() {
        AuthorityView view = cluster.authority();
        seen = view.state().changeLog();
        if (hasEnded || (running == null && !currentPolicy().wantsLog() && seen.open() == 0)) {
            return;
        }
        NodeId id = Objects.requireNonNull(self);
        Transfers transfers = work.storage().get().transfers();
        int lanes = work.cuts().lanes().count();
        if (running == null) {
            Backlog.Listener lost = (batch, why) -> tell(new LogInput.NotKept(batch, why));
            running = new Running(
                    new LogRunner(id, LogConfig.STANDARD, lanes, new SecureRandom()),
                    new Backlog(transfers, Backlog.Limits.ofHeap(HEAP_BYTES), threads, lost));
        }
        limitBytes = fixedLimitBytes > 0 ? fixedLimitBytes : Math.max(256 << 20, transfers.volumeBytes() / 20);
        // Each young collection copies what the lanes hold. Smaller buffers would make too many batches.
        int bufferBytes = (int) Math.min(HEAP_BYTES / 64 / lanes, 1 << 20);
        LogPolicy own = currentPolicy();
        step(new LogInput.Observed(
                view.state(),
                view.role() == Role.LEADER,
                JobShell.alive(work.node()),
                work.node().clusterMs(),
                new LogInput.Policy(own.settings(), own.keepMs(), limitBytes, bufferBytes, storedBytes)));
        reports.onStatus(status(), id);
    }

    /** For any thread. */
    private LogPolicy currentPolicy() {
        LogPolicy known = policy;
        BackupFiles present = keyring.backupFiles();
        if (!present.equals(known.files())) {
            known = LogPolicy.of(present);
            policy = known;
        }
        return known;
    }

    /** For any thread. Keeps the order of each caller's news. */
    public void onNews(LogNews news) {
        tell(new LogInput.FromLane(news));
    }

    private void tell(LogInput input) {
        try {
            context.runOnContext(_ -> step(input));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("the control loop has stopped before the change log's work ended");
        }
    }

    /** As with the jobs, a bug does not end the process. The other nodes' copies stand in for this one's records. */
    private void step(LogInput input) {
        Running present = running;
        if (present == null) {
            return;
        }
        try {
            arrivingBytes = input instanceof LogInput.FromLane(LogNews.Batch batch) ? batch.bytes() : 0;
            present.machine.step(Clock.nowMs(), input, effect -> perform(effect, present.backlog));
            backlogBytes = present.machine.backlogBytes();
        } catch (RuntimeException bug) {
            LOG.error("internal error: this node takes no part in the change log until you restart it", bug);
            end();
        }
    }

    private void perform(LogEffect effect, Backlog backlog) {
        switch (effect) {
            case LogEffect.Order(LogOrder order) -> order(order);
            case LogEffect.Keep(long batch, var objects) -> backlog.keep(batch, objects, arrivingBytes);
            case LogEffect.Discard(var batches) -> backlog.discard(batches);
            case LogEffect.Dropped(String why) -> reports.onDropped(why, seen.open());
            case LogEffect.Abandon(long task) -> tasks.abandon(task);
            case LogEffect.Submit(long task, var command) ->
                cluster.decide(0, command).onComplete(decided -> onDecided(task, decided.result()));
            case LogEffect.Task task ->
                tasks.run(task, policy, cluster.authority().state().charter().clusterId(), backlog);
        }
    }

    private void order(LogOrder order) {
        var input = new ReplicationInput.LogOrdered(order);
        work.cuts().loops().forEach(loop -> loop.context().runOnContext(_ -> loop.take(input)));
    }

    private void onDecided(long task, @Nullable Decision decision) {
        context.runOnContext(_ -> {
            observe();
            step(decision instanceof Decision.Answered ? new LogInput.Done(task) : new LogInput.Unanswered(task));
        });
    }

    /** For any thread. */
    public LogStatus status() {
        return new LogStatus(
                cluster.authority().state(),
                Objects.requireNonNullElse(currentPolicy().settings(), LogSettings.OFF),
                work.node().clusterMs(),
                backlogBytes,
                limitBytes);
    }

    /** For any thread. */
    public List<Reading> readings() {
        return reports.readings(status(), tasks);
    }

    private void end() {
        hasEnded = true;
        if (running != null) {
            order(LogOrder.NONE);
            tasks.abandonAll();
            running.backlog.close();
            running = null;
            backlogBytes = 0;
        }
    }

    /** Takes at most a second. A thread that hangs in the store is left behind. */
    public Future<Void> close() {
        end();
        threads.shutdown();
        return Workers.call(context.owner(), () -> threads.awaitTermination(STOP_MS, TimeUnit.MILLISECONDS))
                .mapEmpty();
    }
}
