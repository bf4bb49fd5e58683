package dev.kvorum.core.node.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.RangeReport;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three runners with the authority's rules, lanes that obey at once, and a store in memory. */
class LogRunnerTest {

    private static final NodeId A = Cluster.id(0);
    private static final NodeId B = Cluster.id(1);
    private static final NodeId C = Cluster.id(2);
    private static final int VALUE_BYTES = 100;

    private final Cluster cluster = Cluster.atLevel(Feature.KNOWN_LEVEL, 3);
    private final Map<NodeId, Running> running = new TreeMap<>();
    private final List<Point> manifests = new ArrayList<>();
    private final List<String> uploaded = new ArrayList<>();
    private final ArrayDeque<Runnable> due = new ArrayDeque<>();
    private final Map<Long, Runnable> slowUploads = new TreeMap<>();
    private LogSettings settings = new LogSettings(5_000, "store");
    private boolean isStoreDown;
    private @Nullable Running denied;
    private long uploadMs;
    private long fileBytes = 1;
    private long storedBytes;
    private long nowMs = 1_000_000;
    private int starts;
    private int backups;

    @BeforeEach
    void archive() {
        Cluster.NODES.forEach(this::start);
        pass(3_000);
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
    }

    @Test
    void aWriteIsUploadedOnceWithinAnIntervalAndThenForgotten() {
        write(A, "x");
        pass(6_000);

        assertThat(uploaded).containsExactly("x");
        assertThat(manifests.getLast().name().base()).isNotNull();
        pass(5_000);
        assertThat(running.values()).allMatch(process -> process.kept.isEmpty());
        assertThat(backups).isEqualTo(1);
    }

    @Test
    void anIdleClusterMakesPointsButWritesOneManifestAMinute() {
        manifests.clear();
        pass(200_000);

        assertThat(manifests).hasSize(3);
        assertThat(nowMs - log().tail().pointMs()).isLessThan(6_000);
    }

    @Test
    void theReplicasUploadTheWritesOfACrashedNode() {
        write(C, "x");
        running.remove(C);
        pass(6_000);

        assertThat(uploaded).containsExactly("x", "x");
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
    }

    @Test
    void nodesMayRestartInTurnOnceTheLogHasSettled() {
        for (NodeId node : Cluster.NODES) {
            write(node, node.toString());
            start(node);
            pass(1_000);
            assertThat(log().isSettled(Cluster.NODES)).isTrue();
        }

        assertThat(uploaded)
                .containsAll(Cluster.NODES.stream().map(NodeId::toString).toList());
        assertThat(log().trouble().gaps()).isZero();
    }

    @Test
    void twoRestartsAtOnceLeaveAGapThatABackupCloses() {
        manifests.clear();
        start(B);
        start(C);
        pass(5_000);

        assertThat(log().trouble().gaps()).isEqualTo(1);
        assertThat(backups).isEqualTo(2);
        assertThat(manifests.getFirst().name().link()).isEqualTo(PointName.Link.BEGINS);
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
    }

    @Test
    void aLateJoinOfAnEarlierRecordingLeavesNoGapWhenAnotherNodeRestarts() {
        var late = new LogChange.Join(B, process(B).session, 0);
        start(B);
        pass(6_000);

        start(C);
        apply(new Command.ChangeTheLog(late));
        pass(6_000);

        assertThat(log().trouble().gaps()).isZero();
        assertThat(log().isSettled(Cluster.NODES)).isTrue();
    }

    @Test
    void aStoredJoinThatNamesNoEarlierSessionReplacesAny() {
        var stored = new WireWriter().putByte(1).putLong(7);
        B.write(stored);

        apply(new Command.ChangeTheLog(LogChange.read(new WireReader(stored.toBytes()))));

        assertThat(log().coverage().sessionOf(B)).isEqualTo(7);
    }

    @Test
    void twoNodesThatAreOnlyAwayBlockThePointsWithoutAGap() {
        Map<NodeId, Running> away = Map.of(B, process(B), C, process(C));
        write(B, "x");
        running.keySet().removeAll(away.keySet());
        pass(60_000);
        assertThat(log().problem().code()).isEqualTo(Setback.REPLICAS_MISSING);

        running.putAll(away);
        pass(10_000);
        assertThat(uploaded).contains("x");
        assertThat(log().trouble().gaps()).isZero();
        assertThat(manifests).extracting(each -> each.name().link()).contains(PointName.Link.PAUSED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNewestPointOfAnIdleLogStaysRestorableAfterAPauseOrAGap(boolean isGap) {
        pass(30_000);
        long pointMs = log().tail().pointMs();
        PointName last = manifests.getLast().name();
        assertThat(last.timeMs()).isLessThan(pointMs);
        Map<NodeId, Running> away = Map.of(B, process(B), C, process(C));
        running.keySet().removeAll(away.keySet());
        pass(60_000);
        if (isGap) {
            away.keySet().forEach(this::start);
        } else {
            running.putAll(away);
        }

        for (int second = 0; second < 20; second++) {
            pass(1_000);
            assertThat(timeline(_ -> true).at(pointMs).point()).isEqualTo(last);
        }
        assertThat(timeline(_ -> true).ranges()).hasSize(2);
        assertThatThrownBy(() -> timeline(_ -> true).at(pointMs + 1)).isInstanceOf(BackupFailure.class);
        assertThatThrownBy(() -> timeline(name -> !name.equals(last)).at(pointMs))
                .isInstanceOf(BackupFailure.class);
    }

    private Timeline timeline(Predicate<PointName> isListed) {
        List<PointName> names = manifests.stream()
                .map(each -> PointName.parse(each.name().toString()).orElseThrow())
                .filter(isListed)
                .toList();
        return new Timeline(names, _ -> true, cluster.stored().changeLog().tail(), log().sequence());
    }

    @Test
    void aRestartBesideANodeThatStaysAwayDoesNotStopThePointsForLong() {
        running.remove(C);
        pass(20_000);
        start(B);
        pass(40_000);

        assertThat(log().trouble().gaps()).isEqualTo(1);
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
    }

    @Test
    void heavyWritesBringThePointsForwardInsteadOfFillingTheBacklog() {
        for (int key = 0; key < 100; key++) {
            write(A, "key-" + key);
            pass(200);
        }
        pass(6_000);

        assertThat(uploaded).hasSize(100);
        assertThat(log().trouble().gaps()).isZero();
    }

    @Test
    void whileOneNodeCannotUploadTheOthersRepeatNothing() {
        denied = process(C);
        write(A, "x");
        write(C, "y");
        pass(200_000);
        assertThat(log().problem().message()).contains(Cluster.place(2).name());

        denied = null;
        pass(10_000);
        assertThat(uploaded).containsExactly("x", "y");
        assertThat(manifests).anyMatch(point -> point.files().size() == 2);
    }

    @Test
    void anOutageIsNamedAndLosesNothingWhileTheBacklogHasRoom() {
        isStoreDown = true;
        write(A, "x");
        pass(120_000);
        assertThat(log().state()).isEqualTo(ChangeLog.State.BLOCKED);
        assertThat(log().problem().code()).isEqualTo("store_unavailable");

        isStoreDown = false;
        pass(10_000);
        assertThat(uploaded).containsExactly("x");
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
    }

    @Test
    void aLongOutageDropsTheBacklogAndPointsResumeAfterABackup() {
        isStoreDown = true;
        for (int key = 0; key < 30; key++) {
            write(A, "key-" + key);
            pass(1_000);
            assertThat(process(A).runner.backlogBytes()).isLessThanOrEqualTo(20 * VALUE_BYTES);
        }
        assertThat(log().state()).isEqualTo(ChangeLog.State.GAP);

        isStoreDown = false;
        pass(10_000);
        assertThat(log().state()).isEqualTo(ChangeLog.State.ARCHIVING);
        assertThat(log().problem()).isEqualTo(Setback.NONE);
    }

    @Test
    void theUploadOfALongIntervalMayTakeAsLongAsThat() {
        settings = new LogSettings(600_000, "store");
        pass(1_000);
        uploadMs = 200_000;
        write(A, "x");
        pass(850_000);

        assertThat(uploaded).containsExactly("x");
        assertThat(manifests.getLast().files()).hasSize(1);
        assertThat(log().trouble().failures()).isZero();
    }

    @Test
    void aBackupIsAskedForOnlyWhenTheLogExceedsAQuarterOfAllData() {
        storedBytes = 20L << 30;
        fileBytes = 2L << 30;
        for (int expected : List.of(1, 1, 2)) {
            write(A, "x");
            pass(6_000);
            assertThat(backups).isEqualTo(expected);
        }
    }

    @Test
    void anotherStoreGetsABaseOfItsOwn() {
        manifests.clear();
        settings = new LogSettings(5_000, "other");
        pass(5_000);

        assertThat(backups).isEqualTo(2);
        assertThat(manifests.getFirst().name().link()).isEqualTo(PointName.Link.BEGINS);
    }

    @Test
    void switchingItOffFreesTheBacklog() {
        write(A, "x");
        settings = LogSettings.OFF;
        pass(1_000);

        assertThat(log().state()).isEqualTo(ChangeLog.State.OFF);
        assertThat(running.values()).allMatch(process -> process.kept.isEmpty() && process.session == 0);
    }

    @Test
    void aRecoveryByForceUsesNoNumberOfTheLostGeneration() {
        long sequence = log().sequence();
        manifests.clear();
        apply(new Command.Recover(2, List.of(A)));
        pass(5_000);

        assertThat(manifests.getFirst().name().sequence()).isGreaterThan(sequence + 1_000_000);
        assertThat(manifests.getFirst().name().link()).isEqualTo(PointName.Link.BEGINS);
    }

    @Test
    void aSurvivorThatHasMissedTheWholeLogUsesNoneOfItsNumbers() {
        ChangeLog lost = log();
        recoverWith(ChangeLog.NONE);

        assertThat(manifests.getFirst().name().sequence()).isGreaterThan(lost.sequence() + 1_000_000);
        assertThat(log().open()).isGreaterThan(lost.open() + 1_000_000);
    }

    @Test
    void aRecoveryAtTheEndOfABlockLeavesRoomForTheLostGeneration() {
        long last = (1 << 20) - 1;
        ChangeLog was = log();
        recoverWith(new ChangeLog(
                settings, last, last - 1, last, was.coverage(), was.bases(), null, null, was.tail(), was.trouble()));

        assertThat(manifests.getFirst().name().sequence()).isGreaterThan(last + 1_000_000);
        assertThat(log().open()).isGreaterThan(last + 1_000_000);
    }

    private void recoverWith(ChangeLog ofSurvivor) {
        var draft = new StateDraft(cluster.state);
        draft.changeLog = ofSurvivor;
        cluster.state = draft.toState();
        manifests.clear();
        apply(new Command.Recover(2, List.of(A)));
        Cluster.NODES.forEach(this::start);
        pass(5_000);
    }

    private ChangeLog log() {
        return cluster.state.changeLog();
    }

    private Running process(NodeId node) {
        return Objects.requireNonNull(running.get(node));
    }

    private void start(NodeId node) {
        running.put(node, new Running(node));
    }

    private void write(NodeId home, String name) {
        Map<Key, KvObject> objects = Map.of(new Key(0, name.getBytes(StandardCharsets.UTF_8)), KvObject.ABSENT);
        running.forEach((node, process) -> process.step(new LogInput.FromLane(new LogNews.Batch(
                process.session,
                log().open(),
                node.equals(home) ? null : home,
                false,
                objects,
                VALUE_BYTES,
                List.of()))));
    }

    private void pass(long ms) {
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 50) {
            var policy = new LogInput.Policy(settings, Long.MAX_VALUE, 20 * VALUE_BYTES, 1_000, storedBytes);
            running.forEach((node, process) -> process.step(new LogInput.Observed(
                    cluster.state, node.equals(A), new TreeSet<>(running.keySet()), nowMs, policy)));
            Optional.ofNullable(slowUploads.remove(nowMs)).ifPresent(due::add);
            while (!due.isEmpty()) {
                due.remove().run();
            }
            cluster.state.jobs().current().filter(_ -> !isStoreDown).ifPresent(this::complete);
        }
    }

    private void complete(Job backup) {
        var subject = new Subject(new BackupRef(Cluster.ID, backup.id()), "", ++backups);
        change(new JobChange.Open(backup.id(), cluster.state.jobs().ended(), subject, List.of(), nowMs));
        List<RangeReport> reports = IntStream.range(0, cluster.state.shards().size())
                .mapToObj(shard -> new RangeReport(shard, 0, 0, 0, 1))
                .toList();
        change(new JobChange.Report(backup.id(), 0, reports));
        change(new JobChange.Close(backup.id(), List.of(), nowMs));
    }

    private void change(JobChange change) {
        apply(new Command.ChangeJobs(change));
    }

    /** Sends the command and the resulting state through their binary forms. */
    private void apply(Command command) {
        var entry = new Submission(new CommandId(0, 0), 0, 0, command);
        assertThat(Submission.decode(entry.encode())).isEqualTo(entry);
        cluster.apply(command);
        assertThat(cluster.stored().changeLog()).isEqualTo(log());
    }

    private final class Running {
        final LogRunner runner;
        final Map<Long, Map<Key, KvObject>> kept = new TreeMap<>();
        long session;

        Running(NodeId node) {
            runner = new LogRunner(node, LogConfig.STANDARD, 1, new SplittableRandom(++starts));
        }

        void step(LogInput input) {
            runner.step(nowMs, input, this::perform);
        }

        private void perform(LogEffect effect) {
            switch (effect) {
                case LogEffect.Order(var order) -> {
                    session = order.session();
                    due.add(() -> step(new LogInput.FromLane(new LogNews.Obeyed(order.serial(), 0, List.of()))));
                }
                case LogEffect.Keep(long batch, var objects) -> kept.put(batch, objects);
                case LogEffect.Discard(var batches) -> batches.forEach(kept::remove);
                case LogEffect.Upload slow
                when uploadMs > 0 -> slowUploads.put(nowMs + uploadMs, () -> step(run(slow)));
                case LogEffect.Task task -> due.add(() -> step(run(task)));
                case LogEffect.Dropped _, LogEffect.Abandon _ -> {}
            }
        }

        private LogInput run(LogEffect.Task task) {
            if (task instanceof LogEffect.Submit(long _, var command)) {
                apply(command);
            } else if (isStoreDown || equals(denied)) {
                return new LogInput.Failed(
                        task.task(), new BackupFailure(BackupFailure.Code.STORE_UNAVAILABLE, "down"));
            } else if (task instanceof LogEffect.WritePoint write) {
                assertThat(PointName.parse(write.point().name().toString()))
                        .contains(write.point().name());
                manifests.add(write.point());
            } else if (task instanceof LogEffect.Upload upload) {
                upload.batches().stream()
                        .flatMap(batch -> Objects.requireNonNull(kept.get(batch)).keySet().stream())
                        .forEach(key -> uploaded.add(new String(key.bytes(), StandardCharsets.UTF_8)));
                var file = new LogFile(task.task(), new StoredFile(SlotRange.ALL, fileBytes, "0".repeat(64)), "");
                return new LogInput.Uploaded(task.task(), List.of(file));
            }
            return new LogInput.Done(task.task());
        }
    }
}
