package dev.kvorum.server.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Survey;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.Overview;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.core.node.backup.JobRunner;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.BackupView;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.json.JobOutcome;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives this node's {@link JobRunner}. Methods are for the control loop, unless they say otherwise. */
public final class JobShell implements BackupView {
    private static final Logger LOG = LoggerFactory.getLogger(JobShell.class);
    private static final int TICK_MS = 100;

    /** Transactions wait while the shards are closed, so the next stage must not wait for a tick. */
    private static final int CLOSING_POLL_MS = 2;

    private final Context context;
    private final NodeView node;
    private final OwnCluster cluster;
    private final StoreThreads threads;
    private final Surveys surveys;
    private final HeldCuts held;
    private final Lineage.Scope scope;
    private final SharedCall<Overview> points = new SharedCall<>(this::readPoints);
    private @Nullable JobRunner machine;
    private Jobs seen = Jobs.NONE;
    private boolean isPolling;

    public JobShell(Context context, Keyring keyring, OwnCluster cluster, StoreWork work, Lineage.Scope scope) {
        this.scope = scope;
        this.context = context;
        this.node = work.node();
        this.cluster = cluster;
        this.threads = new StoreThreads(context, keyring, work);
        this.surveys = new Surveys(keyring, threads, work);
        this.held = new HeldCuts(context, work.cuts(), threads);
    }

    /** Called once the node has a ring. */
    public void begin(NodeId self) {
        machine = new JobRunner(self, JobConfig.STANDARD);
        context.owner().setPeriodic(TICK_MS, timer -> {
            observe();
            threads.progress().forEach(this::step);
        });
    }

    @Override
    public Future<Catalogue> list() {
        return threads.list();
    }

    @Override
    public Future<Overview> points() {
        return points.ask();
    }

    private Future<Overview> readPoints() {
        AuthorityState state = cluster.authority().state();
        Lineage lineage = lineage(state.charter().clusterId());
        long keptSinceMs = node.clusterMs() - threads.logKeepMs();
        return threads.look(archive -> Overviews.read(archive, state, lineage, keptSinceMs));
    }

    @Override
    public Lineage lineage(String clusterId) {
        return new Lineage(clusterId, cluster.origin(), scope);
    }

    @Override
    public Survey survey() {
        var state = cluster.authority().state();
        return surveys.latest(lineage(state.charter().clusterId()), state.jobs().ended());
    }

    private void observe() {
        AuthorityView view = cluster.authority();
        Jobs before = seen;
        seen = view.state().jobs();
        if (machine == null || (seen.isIdle() && before.isIdle())) {
            return;
        }
        before.unended().forEach(job -> seen.follow(job.id()).ifPresent(now -> log(job, now)));
        threads.follow(seen.current().map(Job::id).orElse(""));
        JobInput.Policy policy = threads.policy(cluster.origin(), scope);
        step(new JobInput.Observed(
                view.state(), view.role() == Role.LEADER, alive(node), node::home, node.clusterMs(), policy));
        if (seen.cut().number() > Math.max(1, before.cut().number())) {
            seen.current().filter(job -> !job.setback().isNone()).ifPresent(JobShell::logRetake);
        }
        pollSoon();
    }

    private void pollSoon() {
        if (!isPolling && machine != null && seen.cut().holdsMoves()) {
            isPolling = true;
            context.owner().setTimer(CLOSING_POLL_MS, _ -> {
                isPolling = false;
                if (cluster.authority().state().jobs().cut().stage()
                        != seen.cut().stage()) {
                    observe();
                }
                pollSoon();
            });
        }
    }

    private static void logRetake(Job job) {
        LOG.info("backup {} begins again: {}", job.id(), job.setback().message());
    }

    private void log(Job before, Job job) {
        String kind = job.kind().word();
        if (job.hasEnded()) {
            JobOutcome end = JobOutcome.of(job, seen).withoutKeyNames();
            String why = end.setback().isNone() ? "" : ": " + end.setback().message();
            LOG.info("{} {} has ended as {}{}", kind, job.id(), end.phase().word(), why);
        } else if (!job.id().equals(before.id())) {
            LOG.info("a restore has interrupted {} {}, which begins again as {}", kind, before.id(), job.id());
        }
    }

    static SortedSet<NodeId> alive(NodeView node) {
        SortedSet<NodeId> alive = new TreeSet<>();
        node.members().stream().filter(row -> row.state().equals("alive")).forEach(row -> alive.add(row.id()));
        if (node.standing().state() != NodeStanding.State.READY) {
            alive.remove(Objects.requireNonNull(node.identity()).id());
        }
        return alive;
    }

    /** A bug here does not end the process: every node would meet it again after its start, and serve no client. */
    private void step(JobInput input) {
        try {
            if (machine != null) {
                machine.step(Clock.nowMs(), input, this::perform);
            }
        } catch (RuntimeException bug) {
            LOG.error("internal error: this node runs no backup or restore jobs until you restart it", bug);
            machine = null;
            held.releaseAll();
        }
    }

    private void perform(JobEffect effect) {
        switch (effect) {
            case JobEffect.Abandon(long task) -> threads.abandon(task);
            case JobEffect.Submit(long task, var command) ->
                cluster.decide(0, command).onComplete(decided -> onDecided(task, decided.result()));
            case JobEffect.HoldCut task -> await(task, held.hold(task, () -> step(new JobInput.CutWaits(task.task()))));
            case JobEffect.ResumeCut(long cut) -> held.resume(cut);
            case JobEffect.UploadCut task ->
                await(task, held.upload(task, seen.cut().number()));
            case JobEffect.ReleaseCut(long cut) -> held.release(cut);
            case JobEffect.Task task -> await(task, threads.run(task));
        }
    }

    private void await(JobEffect.Task task, Future<JobInput.Result> end) {
        end.otherwise(failure -> new JobInput.Failed(task.task(), (BackupFailure) failure))
                .onSuccess(result -> context.runOnContext(later -> step(result)));
    }

    private void onDecided(long task, @Nullable Decision decision) {
        context.runOnContext(later -> {
            observe();
            step(decision instanceof Decision.Answered ? new JobInput.Done(task) : new JobInput.Unanswered(task));
        });
    }

    /** For any thread. */
    public List<Reading> readings() {
        Jobs jobs = cluster.authority().state().jobs();
        List<Reading> readings = new ArrayList<>(threads.readings());
        readings.add(Reading.of(
                "backup_jobs",
                "Backup, rehearsal, restore and deletion jobs that are waiting or running.",
                jobs.unended().size()));
        readings.add(Reading.of(
                "backup_completed_timestamp_seconds",
                "When the cluster's last completed backup began; 0 without one.",
                jobs.lastCompleted().map(Job::beganAtMs).orElse(0L) / 1_000));
        readings.add(Reading.of(
                "backup_rehearsal_failed",
                "1 if the cluster's last rehearsal has failed.",
                jobs.lastRehearsal().equals(jobs.lastRehearsed()) ? 0 : 1));
        readings.add(Reading.of(
                "backup_deletions_due",
                "Backups that the cluster has yet to delete from the store.",
                jobs.condemned().size()));
        return readings;
    }

    /** Ends this node's tasks, which other nodes then repeat. Takes at most a second. */
    public Future<Void> close() {
        machine = null;
        held.releaseAll();
        return threads.close().mapEmpty();
    }
}
