package dev.kvorum.core.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.RestoreClaim;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a restore gets its bucket, and what the authority keeps of its findings. */
class RestoreJobTest {
    private Runners nodes = new Runners();
    private String backup = "";

    @BeforeEach
    void backUp() {
        backup = nodes.run(JobOrder.backup("first")).id();
    }

    @Test
    void whileOlderNodesMayRunNoBucketIsCreatedAndTheResultKeepsItsWords() {
        nodes.cluster.enable(Feature.RESTORE_NOTES);
        assertThat(nodes.change(new JobChange.Ask("id", restoreInto("copy"), 1)))
                .isInstanceOf(CommandResult.Refused.class);

        keepOneKeyOfEachRange(-1);
        assertThat(nodes.run(restoreInto("default")).setback().message())
                .isEqualTo("8 keys exist already, and were kept");
    }

    @Test
    void aRestoreToATimeNeedsItsLevelAndKeepsItsPointThroughRestarts() {
        nodes.logs.put(
                Cluster.ID,
                List.of(
                        new PointName(1, 5_000, new Baseline(backup, 1), PointName.Link.BEGINS, false, 0),
                        new PointName(2, 10_000, new Baseline(backup, 1), PointName.Link.CONTINUES, false, 0)));
        assertThat(nodes.change(new JobChange.Ask("id", restoreAt(7_000), 1)))
                .isInstanceOf(CommandResult.Refused.class);
        nodes.cluster.enable(Feature.CHANGE_LOG);
        assertThat(nodes.run(restoreAt(10_001)).setback().code()).isEqualTo("no_point");
        assertThat(nodes.jobs().needsFull()).isFalse();

        nodes.fail(JobEffect.ReadRange.class, Code.STORE_SLOW);
        String id = nodes.run(restoreAt(7_000)).id();
        nodes.logs.clear();
        nodes.restartAll();
        List<RestoreSource> read = new ArrayList<>();
        nodes.fault = (_, task) -> {
            if (task instanceof JobEffect.ReadRange range) {
                read.add(range.source());
            }
            return null;
        };
        nodes.pass(10);

        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.COMPLETED);
        assertThat(read).extracting(RestoreSource::point).containsOnly(new PointRef(1, 5_000));
    }

    @Test
    void aRestoreToTheLatestPointDoesNotTakeAnOlderBackupInstead() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        var gone = new Baseline(BackupRef.idAt(0, 0), 1);
        nodes.logs.put(Cluster.ID, List.of(new PointName(1, 9_000_000, gone, PointName.Link.BEGINS, false, 0)));

        Job job = nodes.run(restoreAt(JobOrder.ANY_TIME));

        assertThat(job.phase()).isEqualTo(Job.Phase.FAILED);
        assertThat(job.setback().message()).contains("02:30:00Z", gone.backup()).endsWith(backup);
    }

    @Test
    void aRestoreOfABucketThatTheBackupLacksSaysWhatToTry() {
        var keys = new JobOrder.Selection("deleted", "", "default", false);

        Job job = nodes.run(new JobOrder(JobOrder.Kind.RESTORE, "undo", false, backup, JobOrder.ANY_TIME, keys));

        assertThat(job.setback().message()).contains("has no bucket deleted", "choose an earlier state");
    }

    @Test
    void aKvRestoreThatTheStoreKnowsCreatesNoBucketAndReadsNothing() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        nodes.fail(JobEffect.Claim.class, Code.RESTORE_REPEATED);
        var keys = new JobOrder.Selection("default", "", "copy", true);

        Job job = nodes.run(
                new JobOrder(JobOrder.Kind.RESTORE, "kvrestore/undo/2:ab", false, backup, JobOrder.ANY_TIME, keys));

        assertThat(job.phase()).isEqualTo(Job.Phase.FAILED);
        assertThat(job.setback().code()).isEqualTo("restore_repeated");
        assertThat(nodes.cluster.state.buckets())
                .extracting(BucketSettings::name)
                .doesNotContain("copy");
    }

    @Test
    void aRecoveredClusterDoubtsEachKvRestoreThatNamesNoBackupOfItsOwn() {
        nodes.origin = new Bootstrap.Origin(List.of("lost"), BackupRef.idAt(0, 0), List.of(), List.of(), 1);
        nodes.nowMs += 30 * 86_400_000L;
        List<RestoreClaim.Doubt> doubts = new ArrayList<>();
        nodes.fault = (_, task) -> {
            if (task instanceof JobEffect.Claim claim) {
                doubts.add(claim.doubt());
            }
            return null;
        };
        var keys = new JobOrder.Selection("default", "", "default", true);

        for (String source : List.of("latest", backup)) {
            String name = "kvrestore/undo/" + doubts.size() + ":ab";
            nodes.run(new JobOrder(JobOrder.Kind.RESTORE, name, false, source, JobOrder.ANY_TIME, keys));
        }

        assertThat(doubts).containsExactly(RestoreClaim.Doubt.MAY_HAVE_RUN, RestoreClaim.Doubt.NONE);
    }

    @Test
    void aRestoreWhoseRangesHaveChangedHandsCompletesOnlyAfterTheLastWritesOfBoth() {
        nodes.fail(JobEffect.ReadRange.class, Code.STORE_SLOW);
        String id = nodes.ask(restoreInto("default"));
        nodes.pass(3);
        nodes.alive.removeLast();
        nodes.fault = Runners.Fault.NONE;
        while (!nodes.job(id).tally().isWhole()) {
            nodes.pass(1);
        }

        nodes.pass(5);
        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.RUNNING);
        nodes.pass(3);
        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.COMPLETED);
    }

    @Test
    void aRestoreOutwaitsLateWritesAlsoIfOnlyAnotherNodeMissesAMember() {
        List<NodeId> members = List.copyOf(nodes.alive);
        nodes.suspects.put(members.get(1), members.get(2));
        Map<SlotRange, NodeId> writers = new HashMap<>();
        List<Long> sharedAtMs = new ArrayList<>();
        nodes.fault = (node, task) -> {
            if (task instanceof JobEffect.ReadRange read
                    && !writers.computeIfAbsent(read.slots(), _ -> node).equals(node)) {
                sharedAtMs.add(nodes.nowMs);
            }
            return null;
        };

        String id = nodes.ask(restoreInto("default"));
        while (nodes.job(id).phase() == Job.Phase.WAITING
                || !nodes.job(id).tally().isWhole()) {
            nodes.pass(1);
        }
        long wholeMs = nodes.nowMs;
        while (nodes.job(id).phase() == Job.Phase.RUNNING) {
            nodes.pass(1);
        }

        assertThat(sharedAtMs).allMatch(ms -> ms - nodes.job(id).beganAtMs() >= 10_000);
        assertThat(nodes.nowMs - wholeMs).isGreaterThanOrEqualTo(7_000);
        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.COMPLETED);
    }

    @Test
    void aShortRestoreAmongAllMembersDoesNotWait() {
        String id = nodes.ask(restoreInto("default"));

        nodes.pass(5);

        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.COMPLETED);
    }

    @Test
    void aBackupKnowsTheKvRestoresThatHaveRun() {
        var keys = new JobOrder.Selection("default", "", "default", true);
        nodes.run(new JobOrder(JobOrder.Kind.RESTORE, "kvrestore/undo/2:ab", false, backup, JobOrder.ANY_TIME, keys));
        nodes.run(new JobOrder(JobOrder.Kind.RESTORE, "kvrestore/older/3", false, backup, JobOrder.ANY_TIME, keys));

        assertThat(RestoreClaim.begunIn(nodes.cluster.state.jobs())).containsExactly(new RestoreClaim("undo:ab", "2"));
    }

    @Test
    void aCancelledRestoreCreatesNoBucket() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        String id = nodes.ask(restoreInto("copy"));
        nodes.change(new JobChange.Fail(id, Setback.cancelled("by a test"), 1));

        nodes.change(new JobChange.Declare(id, BucketSettings.named("default"), 2));

        assertThat(nodes.cluster.state.buckets())
                .noneMatch(bucket -> bucket.name().equals("copy"));
    }

    @Test
    void aRestoreFailsIfItsBucketIsRefused() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        for (int number = 0; number < AuthorityState.MAX_BUCKETS; number++) {
            nodes.apply(new Command.DeclareBucket(BucketSettings.named("other-" + number)));
        }

        Job job = nodes.run(restoreInto("copy"));

        assertThat(job.phase()).isEqualTo(Job.Phase.FAILED);
        assertThat(job.setback().message()).contains("bucket copy cannot be created", "buckets already");
    }

    @Test
    void theAuthorityCountsAllFindingsButKeepsOnlyTheFirstNames() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        keepOneKeyOfEachRange(0);
        String id = nodes.run(restoreInto("copy")).id();
        assertThat(nodes.jobs().reports().values())
                .hasSize(7)
                .flatMap(report -> report.findings() == null
                        ? List.of()
                        : report.findings().of(Findings.Kind.DIFFERENT).examples())
                .hasSize(5);

        keepOneKeyOfEachRange(-1);
        nodes.restartAll();
        nodes.pass(10);

        assertThat(nodes.job(id).phase()).isEqualTo(Job.Phase.COMPLETED);
        assertThat(nodes.job(id).setback().message())
                .containsPattern("8 of them differ from the backup, for example ('key', ){4}'key'; ");
    }

    @Test
    void aRestoreInterruptsABackupWhichBeginsAgainAfterwards() {
        nodes.cluster.enable(Feature.UNDO);
        JobOrder order = JobOrder.backup("long");
        String first = beginEndless(order);

        assertThat(nodes.run(restoreInto("default")).phase()).isEqualTo(Job.Phase.COMPLETED);
        Job again = nodes.jobs().find(order).orElseThrow();
        assertThat(again.id()).isNotEqualTo(first);
        nodes.change(new JobChange.Fail(first, new Setback(Setback.STALLED, "a late word of the first try"), 1));
        nodes.fault = Runners.Fault.NONE;
        nodes.restartAll();
        nodes.pass(10);

        assertThat(nodes.job(again.id()).phase()).isEqualTo(Job.Phase.COMPLETED);
        assertThat(nodes.jobs().all()).noneMatch(job -> job.phase() == Job.Phase.FAILED);
        assertThat(nodes.directories).containsExactlyInAnyOrder(backup, again.id());
    }

    @Test
    void aRestoreSparesTheRunningBackupThatBeganBeforeItsTime() {
        nodes.cluster.enable(Feature.UNDO);
        String running = beginEndless(JobOrder.backup("long"));
        JobOrder any = restoreInto("default");
        long beforeMs = nodes.job(running).beganAtMs() + 1;
        var order = new JobOrder(any.kind(), any.name(), false, "latest", beforeMs, any.selection(), any.atMs());

        nodes.change(new JobChange.Ask("undo", order, beforeMs));

        assertThat(nodes.job(running).phase()).isEqualTo(Job.Phase.RUNNING);
    }

    @Test
    void aRestoreSparesTheNextTryOfTheBackupThatItNames() {
        nodes.cluster.enable(Feature.UNDO);
        JobOrder order = JobOrder.backup("long");
        String first = beginEndless(order);
        nodes.run(restoreInto("default"));
        nodes.pass(10);
        Job again = nodes.jobs().find(order).orElseThrow();
        var keys = restoreInto("default").selection();

        nodes.ask(new JobOrder(JobOrder.Kind.RESTORE, "next", false, first, JobOrder.ANY_TIME, keys));

        assertThat(nodes.job(again.id()).phase()).isEqualTo(Job.Phase.RUNNING);
    }

    @Test
    void aRestoreOfAnAncestorsTimeGoesBeforeTheFirstBackupOfARecoveredCluster() {
        nodes = new Runners();
        nodes.cluster.enable(Feature.UNDO);
        String first = beginEndless(JobOrder.backup("long"));

        nodes.ask(restoreAt(nodes.job(first).beganAtMs() - 1));

        assertThat(nodes.jobs().runningBackup()).isEmpty();
    }

    @Test
    void anInterruptedRehearsalIsNoFailure() {
        nodes.cluster.enable(Feature.UNDO);
        beginEndless(JobOrder.of(JobOrder.Kind.REHEARSAL, "long", backup));

        assertThat(nodes.run(restoreInto("default")).phase()).isEqualTo(Job.Phase.COMPLETED);

        assertThat(nodes.jobs().current().map(Job::kind)).contains(JobOrder.Kind.REHEARSAL);
        assertThat(nodes.jobs().lastRehearsal()).isEmpty();
        assertThat(nodes.jobs().needsFull()).isFalse();
    }

    @Test
    void aRestoreWaitsWhileOlderNodesMayRun() {
        nodes.cluster.enable(Feature.CHANGE_LOG);
        String running = beginEndless(JobOrder.backup("long"));

        assertThat(nodes.run(restoreInto("default")).phase()).isEqualTo(Job.Phase.WAITING);
        assertThat(nodes.job(running).phase()).isEqualTo(Job.Phase.RUNNING);
    }

    @Test
    void aRestoreWaitsForTheBackupThatItReads() {
        nodes.cluster.enable(Feature.UNDO);
        backup = beginEndless(JobOrder.backup("long"));

        assertThat(nodes.run(restoreInto("default")).phase()).isEqualTo(Job.Phase.WAITING);
        assertThat(nodes.job(backup).phase()).isEqualTo(Job.Phase.RUNNING);
    }

    @Test
    void manyBackupsDoNotPushARestoreOutOfTheRecord() {
        nodes.cluster.enable(Feature.UNDO);
        String id = nodes.run(restoreInto("default")).id();

        for (int hour = 0; hour < 40; hour++) {
            nodes.run(JobOrder.backup("hour-" + hour));
        }

        assertThat(nodes.jobs().find(id)).isPresent();
        assertThat(nodes.jobs().all()).hasSize(34);
    }

    @Test
    void aDatabaseNeedsItsLevelAndAResultTellsOfAPartialBackup() {
        var keys = new JobOrder.Selection("default", OptionalInt.of(3), "", "default", true);
        var order = new JobOrder(JobOrder.Kind.RESTORE, "undo", false, backup, JobOrder.ANY_TIME, keys);
        nodes.cluster.enable(Feature.CHANGE_LOG);
        assertThat(nodes.change(new JobChange.Ask("id", order, 1))).isInstanceOf(CommandResult.Refused.class);

        nodes.cluster.enable(Feature.UNDO);
        nodes.fault = (_, task) -> task instanceof JobEffect.ReadRange
                ? new JobInput.RangeRead(task.task(), 1, 1, 0, 0, Findings.one(Findings.Kind.PARTIAL_SOURCE))
                : null;
        assertThat(nodes.run(order).setback().message()).startsWith("the backup is partial");
    }

    /** The first range of a backup or rehearsal never ends. */
    private String beginEndless(JobOrder order) {
        nodes.fault = (_, task) ->
                (task instanceof JobEffect.TakeRange take && take.cut().shard() == 0)
                                || (task instanceof JobEffect.ReadRange read && read.selection() == null)
                        ? new JobInput.Advanced(task.task(), 1)
                        : null;
        Job job = nodes.run(order);
        assertThat(job.phase()).isEqualTo(Job.Phase.RUNNING);
        return job.id();
    }

    /** The range that begins with this slot never ends. */
    private void keepOneKeyOfEachRange(int stuckSlot) {
        nodes.fault = (_, task) -> {
            if (!(task instanceof JobEffect.ReadRange read)) {
                return null;
            }
            return read.slots().first() == stuckSlot
                    ? new JobInput.Advanced(task.task(), 1)
                    : new JobInput.RangeRead(task.task(), 0, 0, 0, 1, Findings.one(Findings.Kind.DIFFERENT, "'key'"));
        };
    }

    private static JobOrder restoreAt(long timeMs) {
        var keys = new JobOrder.Selection("default", "", "default", false);
        return new JobOrder(
                JobOrder.Kind.RESTORE,
                "at-" + timeMs,
                false,
                "latest",
                JobOrder.ANY_TIME,
                keys,
                OptionalLong.of(timeMs));
    }

    private JobOrder restoreInto(String bucket) {
        var keys = new JobOrder.Selection("default", "", bucket, false);
        return new JobOrder(JobOrder.Kind.RESTORE, "undo", false, backup, JobOrder.ANY_TIME, keys);
    }
}
