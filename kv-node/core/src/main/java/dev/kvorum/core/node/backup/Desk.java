package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.ring.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What the parts of a {@link JobRunner} share: the present step, the last observation, and the tasks that run. */
final class Desk {
    static final long NO_TASK = 0;

    final NodeId self;
    final JobConfig config;
    private final Map<Long, Consumer<JobInput.Result>> tasks = new TreeMap<>();
    private long lastTask;
    private long nowMs;
    private Consumer<? super JobEffect> out = effect -> {};
    private JobInput.@Nullable Observed seen;

    Desk(NodeId self, JobConfig config) {
        this.self = self;
        this.config = config;
    }

    void beginStep(long stepNowMs, Consumer<? super JobEffect> sink) {
        nowMs = stepNowMs;
        out = sink;
    }

    void see(JobInput.Observed latest) {
        seen = latest;
    }

    long nowMs() {
        return nowMs;
    }

    JobInput.Observed seen() {
        return Objects.requireNonNull(seen, "the first input must be an observation");
    }

    AuthorityState state() {
        return seen().state();
    }

    Jobs jobs() {
        return state().jobs();
    }

    /** Whether the change log will be replayed on top of the running backup. */
    boolean writesBase() {
        return state().changeLog().bases().running() != null;
    }

    String nameOf(NodeId node) {
        NodeEntry entry = state().node(node);
        return entry == null ? node.toString() : entry.node().name();
    }

    BackupRef own(String id) {
        return new BackupRef(state().charter().clusterId(), id);
    }

    /** When to try again after so many failures in a row. */
    long retryAtMs(int failures) {
        return nowMs + (config.retryMs() << Math.clamp(failures - 1L, 0, 5));
    }

    /** Returns the task's number. */
    long start(LongFunction<JobEffect.Task> task, Consumer<JobInput.Result> then) {
        tasks.put(++lastTask, then);
        out.accept(task.apply(lastTask));
        return lastTask;
    }

    long submit(JobChange change, Consumer<JobInput.Result> then) {
        return start(task -> new JobEffect.Submit(task, new Command.ChangeJobs(change)), then);
    }

    void emit(JobEffect effect) {
        out.accept(effect);
    }

    boolean isRunning(long task) {
        return tasks.containsKey(task);
    }

    void abandon(long task) {
        if (tasks.remove(task) != null) {
            out.accept(new JobEffect.Abandon(task));
        }
    }

    void onResult(JobInput.Result result) {
        Consumer<JobInput.Result> then = tasks.remove(result.task());
        if (then != null) {
            then.accept(result);
        }
    }
}
