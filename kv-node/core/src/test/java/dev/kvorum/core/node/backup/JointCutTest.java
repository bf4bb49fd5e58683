package dev.kvorum.core.node.backup;

import static dev.kvorum.core.backup.job.JobOrder.backup;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JointCut;
import dev.kvorum.core.backup.job.JointCut.Stage;
import dev.kvorum.core.backup.job.RangeReport;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.Runners.Fault;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JointCutTest {
    private static final int SHARDS = 8;

    private final Runners nodes = new Runners();

    @Test
    void eachStageEndsForAllShardsBeforeTheNextBegins() {
        declareBucket();

        assertThat(nodes.run(backup("a")).phase()).isEqualTo(Phase.COMPLETED);
        assertThat(nodes.steps)
                .isEqualTo(Stream.of("catch up", "close 1000", "pin", "upload")
                        .flatMap(step -> Collections.nCopies(SHARDS, step).stream())
                        .toList());
        assertThat(nodes.held).isEmpty();
        assertThat(nodes.jobs().cut()).isEqualTo(JointCut.NONE);
    }

    @Test
    void aRestartWithAPinTakesAllRangesAgain() {
        declareBucket();
        String id = stuckAtShardZero();
        NodeId source = nodes.home(0);
        nodes.fault = Fault.NONE;
        nodes.restart(source);
        nodes.pass(2);
        nodes.change(new JobChange.Report(id, 1, List.of(new RangeReport(0, 9, 9, 0, 9))));

        assertThat(nodes.jobs().reports()).isEmpty();
        assertAllTakenAgain(id);
    }

    @Test
    void aSourceThatStaysAwayIsReplaced() {
        declareBucket();
        String id = stuckAtShardZero();
        nodes.fault = Fault.NONE;
        nodes.restart(nodes.home(0));
        nodes.alive.remove(nodes.home(0));
        nodes.pass(9);

        assertThat(nodes.jobs().reports()).hasSize(SHARDS - 1);
        assertAllTakenAgain(id);
    }

    @Test
    void restartsWithoutAPinAndLateComplaintsLoseNothing() {
        declareBucket();
        String id = stuckAtShardZero();
        nodes.alive.stream().filter(node -> !node.equals(nodes.home(0))).forEach(nodes::restart);
        nodes.change(new JobChange.Retake(id, 1, Stage.PINNING, 0, "was late", 1));
        nodes.change(new JobChange.Retake(id, 1, Stage.UPLOADING, 1, "is done already", 1));
        nodes.pass(60);

        assertThat(nodes.jobs().cut().number()).isOne();
        assertThat(nodes.jobs().reports()).hasSize(SHARDS - 1);
    }

    @Test
    void aFailedUploadIsRepeatedFromTheSamePin() {
        declareBucket();
        nodes.fail(JobEffect.UploadCut.class, Code.STORE_UNAVAILABLE);
        String id = nodes.run(backup("a")).id();
        nodes.steps.clear();
        nodes.pass(300);
        nodes.fault = Fault.NONE;
        nodes.pass(10);

        assertThat(nodes.job(id).phase()).isEqualTo(Phase.COMPLETED);
        assertThat(nodes.steps).containsOnly("upload");
    }

    @Test
    void failingClosingsGetRarerAndLongerUntilTheBackupFails() {
        declareBucket();
        nodes.undrained.add(3);
        String id = nodes.run(backup("a")).id();
        nodes.pass(1_060);

        assertInterrupted(id, "shard 3");
        assertThat(nodes.steps.stream().distinct())
                .containsExactly("catch up", "close 1000", "close 2000", "close 4000");
        assertThat(Collections.frequency(nodes.steps, "close 4000")).isLessThan(35 * SHARDS);
    }

    @Test
    void aSlowCatchUpAfterAFailedClosingIsNoStall() {
        declareBucket();
        String id = nodes.ask(backup("a"));
        nodes.pass(3);
        nodes.change(new JobChange.Retake(id, 1, Stage.CLOSING, 0, "was late", 1));
        var catchUps = new ArrayDeque<Runnable>();
        nodes.fault = (node, task) -> {
            if (!(task instanceof JobEffect.HoldCut(long cut, var order))) {
                return null;
            }
            nodes.held.put(Map.entry(node, cut), new Runners.Held(order, false));
            catchUps.add(() -> nodes.step(node, new JobInput.CutWaits(cut)));
            return new JobInput.Advanced(cut, 0);
        };
        for (int shard = 0; shard < SHARDS; shard++) {
            nodes.pass(200);
            catchUps.remove().run();
        }
        nodes.pass(10);

        assertThat(nodes.job(id).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aFailedClosingNamesAShardOfTheLateNode() {
        declareBucket();
        String id = nodes.ask(backup("a"));
        nodes.pass(3);
        nodes.alive.remove(nodes.home(0));
        nodes.pass(2);
        var drained = nodes.held.keySet().stream()
                .filter(cut -> nodes.alive.contains(cut.getKey()))
                .findAny()
                .orElseThrow();
        nodes.step(drained.getKey(), new JobInput.NotCut(drained.getValue(), CutResult.Refused.REOPENED));
        nodes.pass(1);

        assertThat(nodes.job(id).setback().message()).startsWith("shard 0 ");
    }

    @Test
    void aBackupThatAlwaysLosesAPinEnds() {
        declareBucket();
        String id = stuckAtShardZero();
        for (int restart = 0; restart <= 16; restart++) {
            nodes.restart(nodes.home(0));
            nodes.pass(10);
        }

        assertInterrupted(id, "restart");
        assertThat(nodes.directories).isEmpty();
    }

    @Test
    void aFailingDiskGivesItsPinsUp() {
        declareBucket();
        nodes.fail(JobEffect.UploadCut.class, Code.NODE_DISK);
        String id = nodes.run(backup("a")).id();
        nodes.pass(300);

        assertInterrupted(id, "disk");
    }

    @Test
    void onlyTheSourceOfAShardCanReportItDrained() {
        declareBucket();
        String id = nodes.ask(backup("a"));
        nodes.pass(3);
        var all = new TreeSet<>(nodes.jobs().cut().sources().keySet());
        nodes.change(new JobChange.Pass(id, 1, Stage.CLOSING, nodes.home(0), all));

        assertThat(nodes.jobs().cut().passed()).contains(0).hasSizeLessThan(SHARDS);
    }

    @Test
    void aBucketThatIsDeclaredDuringABackupMakesItBeginAgain() {
        String id = stuckAtShardZero();
        assertThat(nodes.steps).isEmpty();
        nodes.fault = Fault.NONE;
        declareBucket();

        assertAllTakenAgain(id);
    }

    @Test
    void withoutReplicasNoShardClosesAndTheBackupIsPartialAfterTenMinutes() {
        declareBucket();
        nodes.fault = (node, task) -> task instanceof JobEffect.HoldCut(long id, var cut) && cut.shard() == 0
                ? new JobInput.NotCut(id, CutResult.Refused.LACKS_REPLICAS)
                : null;
        String id = nodes.run(backup("a")).id();
        nodes.pass(585);
        assertThat(nodes.job(id).setback().code()).isEqualTo("replicas_missing");
        // Even whole cuts may now hold parts of transactions.
        nodes.fault = wholeRanges(nodes.fault);
        nodes.pass(20);

        assertThat(nodes.job(id).phase()).isEqualTo(Phase.PARTIAL);
        assertThat(nodes.manifests.values())
                .singleElement()
                .matches(one -> one.heading().partial());
        assertThat(nodes.steps).containsOnly("catch up");
        assertThat(nodes.held).isEmpty();
    }

    private static Fault wholeRanges(Fault others) {
        return (node, task) -> task instanceof JobEffect.TakeRange(long id, var _, var cut)
                ? new JobInput.Taken(id, Runners.range(cut.slots()), 1, CutOrder.Extent.WHOLE)
                : others.strike(node, task);
    }

    private void declareBucket() {
        nodes.cluster.enable(Feature.CROSS_SLOT);
        BucketSettings led = BucketSettings.led("bank");
        nodes.apply(new Command.DeclareBucket(led.with(led.traits().with(CrossSlot.ORDER_BY_KEY))));
    }

    /** Starts a backup whose upload of shard 0 hangs. */
    private String stuckAtShardZero() {
        nodes.fault = (node, task) -> {
            CutOrder cut = switch (task) {
                case JobEffect.TakeRange take -> take.cut();
                case JobEffect.UploadCut upload ->
                    Objects.requireNonNull(nodes.held.get(Map.entry(node, upload.cut())))
                            .order();
                default -> null;
            };
            return cut != null && cut.shard() == 0 ? new JobInput.Advanced(task.task(), 0) : null;
        };
        Job job = nodes.run(backup("stuck"));
        assertThat(job.tally().rangesDone()).isEqualTo(SHARDS - 1);
        return job.id();
    }

    private void assertAllTakenAgain(String id) {
        nodes.steps.clear();
        nodes.pass(15);
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.COMPLETED);
        assertThat(nodes.job(id).tally().keys()).isEqualTo(SHARDS);
        assertThat(Collections.frequency(nodes.steps, "upload")).isEqualTo(SHARDS);
        assertThat(nodes.held).isEmpty();
    }

    private void assertInterrupted(String id, String words) {
        assertThat(nodes.job(id).phase()).isEqualTo(Phase.FAILED);
        assertThat(nodes.job(id).setback().code()).isEqualTo("interrupted");
        assertThat(nodes.job(id).setback().message()).contains(words);
        assertThat(nodes.held).isEmpty();
    }
}
