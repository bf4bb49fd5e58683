package dev.kvorum.core.node.changelog;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.ring.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What the parts of a {@link LogRunner} share: the present step, the last observation, and the tasks that run. */
final class LogDesk {

    /** One line of work, which has at most one task at a time, and pauses after a failure. */
    final class Line {
        private long task;
        private long nextAtMs = Long.MIN_VALUE;

        boolean isReady() {
            return !tasks.containsKey(task) && nowMs >= nextAtMs;
        }

        void pause(long ms) {
            nextAtMs = nowMs + ms;
        }

        void start(LongFunction<LogEffect.Task> work, Consumer<LogInput.Result> then) {
            task = ++lastTask;
            tasks.put(task, then);
            out.accept(work.apply(task));
        }

        /** The caller repeats it for as long as the state lacks its effect, which may show after the answer. */
        void submit(Command command) {
            if (isReady()) {
                start(number -> new LogEffect.Submit(number, command), _ -> pause(config.retryMs()));
            }
        }

        void submit(LogChange change) {
            submit(new Command.ChangeTheLog(change));
        }

        /** Frees the line at once, and ignores the result of its task. */
        void reset() {
            nextAtMs = Long.MIN_VALUE;
            if (tasks.remove(task) != null) {
                out.accept(new LogEffect.Abandon(task));
            }
        }

        /** Asks the task to end, and keeps the line busy until it has. */
        void interrupt() {
            nextAtMs = Long.MIN_VALUE;
            if (tasks.replace(task, _ -> {}) != null) {
                out.accept(new LogEffect.Abandon(task));
            }
        }
    }

    final NodeId self;
    final LogConfig config;
    private final Map<Long, Consumer<LogInput.Result>> tasks = new TreeMap<>();
    private long lastTask;
    private long nowMs;
    private Consumer<? super LogEffect> out = _ -> {};
    private LogInput.@Nullable Observed seen;

    LogDesk(NodeId self, LogConfig config) {
        this.self = self;
        this.config = config;
    }

    void beginStep(long stepNowMs, Consumer<? super LogEffect> sink) {
        nowMs = stepNowMs;
        out = sink;
    }

    void see(LogInput.Observed latest) {
        seen = latest;
    }

    long nowMs() {
        return nowMs;
    }

    LogInput.Observed seen() {
        return Objects.requireNonNull(seen, "the first input must be an observation");
    }

    ChangeLog log() {
        return seen().state().changeLog();
    }

    Line newLine() {
        return new Line();
    }

    void emit(LogEffect effect) {
        out.accept(effect);
    }

    String nameOf(NodeId node) {
        NodeEntry entry = seen().state().node(node);
        return entry == null ? node.shortName() : entry.node().name();
    }

    /** A failure with the store, as the authority shows it. */
    Setback setbackOf(BackupFailure failure) {
        return Setback.of(new BackupFailure(failure.code(), "node " + nameOf(self) + ": " + failure.message()));
    }

    void onResult(LogInput.Result result) {
        Consumer<LogInput.Result> then = tasks.remove(result.task());
        if (then != null) {
            then.accept(result);
        }
    }
}
