package dev.kvorum.core.node.changelog;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.Closing;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Slots;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the authority's leader does for each point: it begins the attempt, moves it on, and writes the manifest. */
final class Pacemaker {

    private static final int SILENT_FAILURES = 2;

    /** Names what the state awaits, so that a change of it can be noticed. */
    private record Stage(long open, boolean isClosing, boolean isUploading, boolean isWriting) {}

    private final LogDesk desk;
    private final LogDesk.Line commands;
    private final LogDesk.Line manifests;
    private @Nullable Stage stage;
    private long stageSinceMs;
    private long beganAtMs;
    private boolean isWritten;
    private int failures;

    Pacemaker(LogDesk desk) {
        this.desk = desk;
        this.commands = desk.newLine();
        this.manifests = desk.newLine();
    }

    void advance() {
        ChangeLog log = desk.log();
        Closing closing = log.closing();
        become(new Stage(
                log.open(), closing != null, closing != null && closing.isUploading(), log.unwritten() != null));
        LogSettings wanted = desk.seen().policy().settings();
        if (!desk.seen().leads()) {
            manifests.reset();
        } else if (wanted != null && !wanted.equals(log.settings())) {
            configure(wanted);
        } else if (log.unwritten() != null) {
            write(log.unwritten());
        } else if (closing != null && closing.isUploading()) {
            watchUploads(closing);
        } else if (closing != null && mayProceed(closing)) {
            commands.submit(new LogChange.Proceed(
                    closing.interval(),
                    desk.seen().clusterMs(),
                    closing.closed().size()));
        } else if (closing == null && log.settings().isOn() && isDue(log)) {
            commands.submit(new LogChange.Begin(log.open()));
        }
    }

    private void become(Stage present) {
        if (!present.equals(stage)) {
            beganAtMs = stage == null || present.open != stage.open ? desk.nowMs() : beganAtMs;
            stage = present;
            stageSinceMs = desk.nowMs();
            isWritten = false;
            failures = 0;
            commands.reset();
            manifests.reset();
        }
    }

    private long waitedMs() {
        return desk.nowMs() - stageSinceMs;
    }

    private void configure(LogSettings wanted) {
        int level = Feature.CHANGE_LOG.level();
        AuthorityState state = desk.seen().state();
        if (state.featureLevel() >= level) {
            commands.submit(new LogChange.Configure(wanted));
        } else if (currentNodes().allMatch(node -> node.featureLevel() >= level)) {
            commands.submit(new Command.RaiseFeatureLevel(level));
        }
    }

    private Stream<NodeEntry> currentNodes() {
        return desk.seen().state().nodes().values().stream().filter(NodeEntry::isCurrent);
    }

    /** It hurries whenever the next restart could break the log, or the last attempt has given no point. */
    private boolean isDue(ChangeLog log) {
        int failed = log.trouble().failures();
        boolean isUrgent = failed > 0
                || !log.bases().isSound()
                || log.completed() != log.open() - 1
                || log.coverage().broken().stream().anyMatch(desk.seen().alive()::contains)
                || (!log.coverage().former().isEmpty()
                        && desk.seen().state().history().running() == null)
                || (log.bases().newest() != null && log.tail().rangeFromMs() == 0);
        return desk.nowMs() - beganAtMs >= log.settings().intervalMs()
                || (isUrgent && waitedMs() >= LogConfig.doubled(desk.config.retryMs(), failed));
    }

    /** A node that is not alive may still answer, and is awaited if the leaders of some slots have not spoken. */
    private boolean mayProceed(Closing closing) {
        ChangeLog log = desk.log();
        boolean lacksLeaders = closing.firstIncomplete() < Slots.COUNT
                && desk.seen().state().buckets().stream().anyMatch(bucket -> bucket.isLed() && !bucket.isDeleted());
        boolean awaitsAny = currentNodes()
                .map(NodeEntry::id)
                .filter(node -> !closing.closed().contains(node))
                .anyMatch(node -> lacksLeaders || desk.seen().alive().contains(node));
        long patienceMs = desk.config.patienceMs(log.trouble().failures());
        return !awaitsAny || waitedMs() >= patienceMs + desk.config.patienceMs();
    }

    private void watchUploads(Closing closing) {
        int failed = desk.log().trouble().failures();
        long limitMs = Math.max(desk.config.uploadMs(), desk.log().settings().intervalMs());
        boolean isLate = waitedMs() >= LogConfig.doubled(limitMs, failed);
        boolean mayHaveDied = waitedMs() >= desk.config.patienceMs(failed);
        closing.closed().stream()
                .filter(node -> closing.awaitsUpload(node)
                        && (isLate || (mayHaveDied && !desk.seen().alive().contains(node))))
                .findFirst()
                .map(node -> new Setback(Setback.STALLED, "node " + desk.nameOf(node) + " has not finished its upload"))
                .ifPresent(why -> commands.submit(new LogChange.Abandon(closing.interval(), why)));
    }

    private void write(Point point) {
        if (isWritten) {
            commands.submit(new LogChange.Written(point.name().sequence()));
        } else if (manifests.isReady()) {
            String store = desk.log().settings().store();
            manifests.start(task -> new LogEffect.WritePoint(task, store, point), this::onWriteEnded);
        }
    }

    private void onWriteEnded(LogInput.Result result) {
        if (result instanceof LogInput.Failed(long _, var failure)) {
            manifests.pause(LogConfig.doubled(desk.config.retryMs(), failures++));
            Setback why = desk.setbackOf(failure);
            if (failures > SILENT_FAILURES
                    && !why.code().equals(desk.log().trouble().setback().code())) {
                commands.submit(new LogChange.Complain(desk.log().completed(), why));
            }
        } else {
            isWritten = true;
            commands.reset();
        }
    }
}
