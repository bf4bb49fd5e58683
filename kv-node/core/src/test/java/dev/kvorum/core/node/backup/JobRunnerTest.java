package dev.kvorum.core.node.backup;

import static dev.kvorum.core.backup.job.JobOrder.backup;
import static dev.kvorum.core.backup.job.JobOrder.fullBackup;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.backup.job.RangeReport;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.Runners.Fault;
import dev.kvorum.core.ring.BucketSettings;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobRunnerTest {
    private final Runners nodes = new Runners();

    @Test
    void rangesAreTakenWithinOneTickAndNotByTheirHomes() {
        String id = nodes.ask(backup("a"));
        nodes.pass(2);
        assertThat(nodes.sources)
                .hasSize(8)
                .allSatisfy((shard, node) -> assertThat(node).isNotEqualTo(nodes.home(shard)));
        nodes.pass(1);
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.COMPLETED);
        assertThat(nodes.ask(backup("a"))).isEqualTo(id);
    }

    @Test
    void withALeaderBucketTheHomesAreTheSources() {
        nodes.apply(new Command.DeclareBucket(BucketSettings.led("led")));
        nodes.run(backup("a"));
        assertThat(nodes.sources)
                .hasSize(8)
                .allSatisfy((shard, node) -> assertThat(node).isEqualTo(nodes.home(shard)));
    }

    @Test
    void afterCrashesOnlyTheMissingRangeIsRepeatedAndSplitsWait() {
        String id = stuckAtShardZero();
        assertThat(nodes.apply(new Command.SplitShards(16))).isInstanceOf(CommandResult.Refused.class);
        nodes.fault = Fault.NONE;
        nodes.sources.clear();
        nodes.alive.removeFirst();
        nodes.restartAll();
        nodes.pass(3);
        assertThat(nodes.sources).containsOnlyKeys(0);
        assertThat(nodes.manifests).containsOnlyKeys(id);
        assertThat(nodes.apply(new Command.SplitShards(16))).isInstanceOf(CommandResult.Done.class);
        assertThat(nodes.run(backup("b")).tally().rangesDone()).isEqualTo(16);
    }

    @Test
    void onlyTheFirstReportCountsAndNoJobClosesEarly() {
        String id = stuckAtShardZero();
        var first = nodes.jobs().reports();
        nodes.change(
                new JobChange.Report(id, 0, List.of(new RangeReport(1, 9, 9, 0, 9), new RangeReport(8, 9, 9, 0, 9))));
        nodes.change(new JobChange.Close(id, List.of(), 1));
        assertThat(nodes.jobs().reports()).hasSize(7).isEqualTo(first);
    }

    @Test
    void othersTakeTheRangesOfANodeThatHangs() {
        nodes.fault = (node, task) -> node.equals(Cluster.id(1)) ? new JobInput.Advanced(task.task(), 0) : null;
        Job job = nodes.run(backup("a"));
        assertThat(job.phase()).isEqualTo(Phase.RUNNING);
        nodes.pass(20);
        assertThat(nodes.manifests).containsOnlyKeys(job.id());
    }

    @Test
    void aLongRangeStallsOnlyOnceItStopsAdvancing() {
        nodes.fault =
                (node, task) -> task instanceof JobEffect.TakeRange ? new JobInput.Advanced(task.task(), 0) : null;
        String id = nodes.run(backup("a")).id();
        for (int minute = 1; minute < 20; minute++) {
            nodes.step(Cluster.id(1), new JobInput.Advanced(1, minute));
            nodes.pass(60);
        }
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.RUNNING);
        nodes.pass(900);
        assertFailed(id, "stalled");
    }

    @Test
    void aBackupIsPartialAfterTenMinutesAndNeverAParent() {
        String id = stuckAtShardZero();
        nodes.pass(585);
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.RUNNING);
        assertThat(nodes.job(id).setback().code()).isEqualTo("replicas_missing");
        nodes.pass(20);
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.PARTIAL);
        assertThat(nodes.jobs().lastCompleted()).isEmpty();
        assertThat(nodes.run(backup("b")).subject().parent()).isEmpty();
    }

    @Test
    void aTroubledStoreIsNamedAndAskedSeldomUntilItIsBack() {
        nodes.fail(JobEffect.TakeRange.class, Code.STORE_UNAVAILABLE);
        Job job = nodes.run(backup("a"));
        assertThat(job.setback().code()).isEqualTo("store_unavailable");
        nodes.pass(700);
        assertThat(nodes.faults).isLessThan(1_000);
        nodes.fault = Fault.NONE;
        nodes.pass(10);
        assertThat(nodes.job(job.id()).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aFailedBackupDeletesOnlyItsOwnRemains() {
        String first = nodes.run(backup("a")).id();
        String second = nodes.run(fullBackup("b")).id();
        nodes.keepMs = 1;
        String id = stuckAtShardZero();
        nodes.fail(JobEffect.TakeRange.class, Code.STORE_FULL);
        nodes.pass(125);
        assertFailed(id, "store_full");
        assertThat(nodes.directories).containsExactly(first, second);
    }

    @Test
    void filesStayWhileADeposedLeaderMayWriteTheirManifest() {
        nodes.fail(JobEffect.WriteManifest.class, Code.STORE_SLOW);
        String id = nodes.run(backup("a")).id();
        nodes.change(new JobChange.Fail(id, Setback.cancelled("enough"), 1));
        nodes.fault = Fault.NONE;
        String next = nodes.run(backup("b")).id();
        assertThat(nodes.directories).containsExactly(id, next);
    }

    @Test
    void parentsStayWhileADeposedLeaderMayWriteAManifestOnThem() {
        nodes.keepMs = 1;
        String root = nodes.run(backup("a")).id();
        String parent = nodes.run(backup("b")).id();
        nodes.fail(JobEffect.WriteManifest.class, Code.STORE_SLOW);
        nodes.change(new JobChange.Fail(nodes.run(backup("c")).id(), Setback.cancelled("enough"), 1));
        nodes.fault = Fault.NONE;

        String next = nodes.run(fullBackup("d")).id();

        assertFailed(nodes.run(JobOrder.of(Kind.DELETION, "e", parent)).id(), "backup_needed");
        assertThat(nodes.manifests).containsOnlyKeys(root, parent, next);
    }

    @Test
    void aChainExpiresWholeOnceFullEveryHasBegunAnother() {
        nodes.keepMs = 1;
        String full = nodes.run(backup("a")).id();
        assertThat(nodes.run(backup("b")).subject().parent()).isEqualTo(full);
        assertThat(nodes.manifests).hasSize(2);
        nodes.nowMs += 3_600_000;
        String next = nodes.run(backup("c")).id();
        assertThat(nodes.directories).containsExactly(next);
        assertThat(nodes.jobs().isIdle()).isTrue();
    }

    @Test
    void aCondemnedBackupIsNotReadAndDoesNotStopOthers() {
        nodes.keepMs = 1;
        nodes.fail(JobEffect.Delete.class, Code.STORE_DENIED);
        String old = nodes.run(backup("a")).id();
        nodes.run(fullBackup("b"));
        assertFailed(nodes.run(restore(old)).id(), "no_backup");
        assertThat(nodes.run(backup("c")).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aWaitingRestoreComesFirstAndKeepsItsBackup() {
        nodes.keepMs = 1;
        String old = nodes.run(backup("a")).id();
        nodes.ask(fullBackup("b"));
        nodes.ask(fullBackup("c"));
        nodes.pass(1);
        assertThat(nodes.run(restore(old)).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aFailedRehearsalMakesOneBackupFull() {
        nodes.run(backup("a"));
        nodes.fail(JobEffect.ReadRange.class, Code.FILE_DAMAGED);
        assertThat(nodes.run(JobOrder.of(Kind.REHEARSAL, "r", "latest")).setback())
                .isEqualTo(new Setback("file_damaged", "a.sst"));
        Job full = nodes.run(backup("b"));
        assertThat(full.subject().parent()).isEmpty();
        assertThat(nodes.run(backup("c")).subject().parent()).isEqualTo(full.id());
    }

    @Test
    void nothingIsBuiltOnMissingFiles() {
        nodes.run(backup("a"));
        nodes.fail(JobEffect.CheckChain.class, Code.FILE_MISSING);
        Job next = nodes.run(backup("b"));
        assertThat(next.phase()).isEqualTo(Phase.COMPLETED);
        assertThat(next.subject().parent()).isEmpty();
    }

    @Test
    void aDeletionIsJudgedWhenItsTurnComes() {
        String parent = nodes.run(backup("a")).id();
        nodes.ask(backup("b"));
        assertFailed(nodes.run(JobOrder.of(Kind.DELETION, "d", parent)).id(), "backup_needed");
    }

    @Test
    void anOpeningFromAnOldListingIsIgnored() {
        nodes.run(backup("a"));
        String id = nodes.ask(backup("b"));
        nodes.change(new JobChange.Open(id, 0, Subject.NONE, List.of(), 1));
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.WAITING);
    }

    @Test
    void aRecoveryByForceEndsJobsAndDeletesNothing() {
        String id = stuckAtShardZero();
        nodes.apply(new Command.Recover(2, List.of(Cluster.id(0))));
        nodes.pass(5);
        assertFailed(id, "cancelled");
        assertThat(nodes.directories).contains(id);
    }

    @Test
    void theRecordIsBoundedButKeepsTheLastCompletedBackup() {
        Job good = nodes.run(backup("a"));
        for (int job = 0; job < 50; job++) {
            nodes.change(new JobChange.Fail(nodes.ask(backup("b" + job)), Setback.cancelled("no"), 1));
        }
        IntStream.range(0, 16).forEach(job -> nodes.ask(backup("c" + job)));
        assertThat(nodes.change(new JobChange.Ask("d", backup("d"), 1)))
                .hasFieldOrPropertyWithValue("code", RefusalCode.TOO_MANY_JOBS);
        assertThat(nodes.jobs().all()).hasSize(1 + 32 + 16).contains(good);
    }

    @Test
    void anOutageOfTheStoreDoesNotCountAsTimeWithoutReplicas() {
        String id = stuckAtShardZero();
        Fault lack = nodes.fault;
        nodes.fail(JobEffect.TakeRange.class, Code.STORE_UNAVAILABLE);
        nodes.pass(650);
        nodes.fault = lack;
        nodes.pass(20);
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.RUNNING);
    }

    @Test
    void latestIsNeverTheBackupOfACopyOrAStranger() {
        String own = nodes.run(backup("a")).id();
        for (List<String> ancestors : List.of(List.of(Cluster.ID), List.<String>of())) {
            var ref = new BackupRef("other-" + ancestors.size(), BackupRef.idAt(nodes.nowMs, 0));
            Manifest like = Objects.requireNonNull(nodes.manifests.get(own));
            var heading = new Heading(ref, "", 1, nodes.nowMs, null, ancestors, 11, false);
            nodes.manifests.put(ref.id(), new Manifest(heading, like.buckets(), like.ranges()));

            Job rehearsal = nodes.run(JobOrder.of(JobOrder.Kind.REHEARSAL, ref.clusterId(), "latest"));

            assertThat(rehearsal.subject().ref().id()).isEqualTo(own);
        }
    }

    @Test
    void withTheScopeOfThePrefixLatestMayBeAStrangersBackup() {
        Manifest like = Objects.requireNonNull(
                nodes.manifests.remove(nodes.run(backup("a")).id()));
        var ref = new BackupRef("production", BackupRef.idAt(nodes.nowMs, 0));
        var heading = new Heading(ref, "", 1, nodes.nowMs, null, List.of(), 11, false);
        nodes.manifests.put(ref.id(), new Manifest(heading, like.buckets(), like.ranges()));
        assertThat(nodes.run(JobOrder.of(Kind.REHEARSAL, "own", "latest")).phase())
                .isEqualTo(Phase.FAILED);

        nodes.scope = Lineage.Scope.PREFIX;

        assertThat(nodes.run(JobOrder.of(Kind.REHEARSAL, "any", "latest"))
                        .subject()
                        .ref())
                .isEqualTo(ref);
    }

    private String stuckAtShardZero() {
        nodes.fault = (node, task) -> task instanceof JobEffect.TakeRange(long id, var _, var cut)
                        && cut.shard() == 0
                        && cut.least() == CutOrder.Extent.WHOLE
                ? new JobInput.NotCut(id, CutResult.Refused.LACKS_REPLICAS)
                : null;
        return nodes.run(backup("stuck")).id();
    }

    private static JobOrder restore(String id) {
        return new JobOrder(
                Kind.RESTORE,
                "undo",
                false,
                id,
                JobOrder.ANY_TIME,
                new JobOrder.Selection("default", "eu:", "default", true));
    }

    private void assertFailed(String id, String code) {
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.FAILED);
        assertThat(nodes.job(id).setback().code()).isEqualTo(code);
    }
}
