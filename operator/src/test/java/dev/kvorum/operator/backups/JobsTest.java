package dev.kvorum.operator.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.fake.Calls;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class JobsTest {

    private final BackupGround demo = BackupGround.ofOne().backUpTo(BackupGround.S3, "");
    private final Ground ground = demo.ground();

    /** Flux takes a resource for healthy unless its generation is unobserved, or it is Reconciling or Stalled. */
    @Test
    void fluxSeesOnlyACompletedJobAsHealthy() {
        for (String end : List.of("completed", "partial", "failed")) {
            demo.askBackup(end);
            demo.end("running", null);
            assertThat(trueConditions(end)).containsExactly("Reconciling");
            demo.end(end, null);
            assertThat(trueConditions(end))
                    .containsExactly(end.equals("completed") ? "Complete" : "Stalled", "Finished");
        }
    }

    private List<String> trueConditions(String name) {
        KVBackup backup = ground.api.get(KVBackup.class, name);
        assertThat(backup.getStatus().observedGeneration())
                .isEqualTo(backup.getMetadata().getGeneration());
        return backup.getStatus().conditions().stream()
                .filter(condition -> condition.status().equals("True"))
                .map(Condition::type)
                .toList();
    }

    @Test
    void backupCompletesAndThenNothingIsWritten() {
        assertThat(demo.backedUp()).startsWith("False NoBackup");
        demo.askBackup("now");
        demo.end("completed", null);

        assertThat(ground.jobs.accepted()).containsExactly(new JobOrder.Take("kvbackup/now/uid-KVBackup/now-1", true));
        assertThat(demo.backup("now")).isEqualTo("COMPLETED BackupCompleted");
        assertThat(demo.backedUp()).startsWith("True BackupCompleted");
        assertThat(demo.gauge("backup.timestamp.seconds")).isPositive();
        int calls = ground.calls().count();
        assertThat(ground.runAfter(Duration.ofDays(1)).calls().count()).isEqualTo(calls);
    }

    @Test
    void eachCauseIsNamedWhileItHoldsUpAndAfterTheFailure() {
        for (String reason :
                List.of("StoreDenied", "StoreMissing", "WrongKey", "StoreFull", "StoreSlow", "StoreUnavailable")) {
            String code = reason.replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
            demo.askBackup(code);
            demo.end("running", code);
            assertThat(demo.backedUp()).startsWith("False " + reason);

            demo.end("failed", code);
            assertThat(demo.backup(code)).isEqualTo("FAILED " + reason);
            assertThat(demo.backedUp()).startsWith("False " + reason).contains("0000-1023.sst");
            assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        }
    }

    @Test
    void partialBackupIsNoBackupEvenWhileNoNodeAnswers() {
        demo.askBackup("now");
        demo.end("partial", "a_code_of_a_later_release");
        ground.end("demo-zone-a-0");
        ground.runUntilIdle();

        assertThat(demo.backedUp()).startsWith("False BackupPartial");
    }

    @Test
    void restoreRunsOnceWhereverTheOperatorCrashes() {
        for (Calls.Moment moment : Calls.Moment.values()) {
            for (int call = 0; call < 6; call++) {
                int before = ground.jobs.accepted().size();
                ground.plan(new Calls.Trouble(ground.calls().count() + call, moment, Calls.Crash::new));
                demo.askRestore("");
                demo.end("completed", null);
                ground.jobs.forgetAll();
                ground.restartOperator();
                ground.runUntilIdle();

                assertThat(demo.restore()).isEqualTo("COMPLETED RestoreCompleted");
                assertThat(ground.jobs.accepted()).hasSize(before + 1);
            }
        }
    }

    @Test
    void theDefaultStatusStartsNoJobBeforeTheOperatorHasWrittenItsOwn() {
        ground.api.put(Serialization.unmarshal("""
                metadata: {name: undo}
                spec: {cluster: demo, bucket: orders}
                status: {observedGeneration: -1, phase: Waiting}
                """, KVRestore.class));
        ground.passOnce();
        assertThat(ground.jobs.accepted()).isEmpty();
        assertThat(demo.restore()).isEqualTo("WAITING JobWaits");

        assertThat(ground.runUntilIdle().jobs.accepted()).hasSize(1);
    }

    @Test
    void restoreThatTheClusterHasForgottenIsNotRepeated() {
        demo.askRestore("");
        ground.runUntilIdle().jobs.forgetAll();
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED JobLost");
        assertThat(ground.jobs.accepted()).hasSize(1);
    }

    @Test
    void deletingAKVRestoreCancelsItsJob() {
        demo.askRestore("before: '2026-01-01T00:00:00Z', prefix: 'eu:', into: copy, existing: Overwrite");
        ground.runUntilIdle().api.delete(KVRestore.class, "undo");
        ground.runUntilIdle();

        String name = nameOfTheJob();
        assertThat(ground.jobs.accepted())
                .containsExactly(
                        new JobOrder.Restore(
                                name, null, "2026-01-01T00:00:00Z", null, "orders", null, "eu:", "copy", "overwrite"),
                        new JobOrder.Cancel("job-1"));
    }

    @Test
    void aRestoreAsksForItsTimeInUtcAndShowsThePoint() {
        demo.askRestore("at: '2026-01-01 10:00 Europe/Berlin', into: copy");
        ground.jobs.point = "2026-01-01T08:59:57.123Z";
        demo.end("completed", null);

        String name = nameOfTheJob();
        assertThat(ground.jobs.accepted())
                .containsExactly(new JobOrder.Restore(
                        name, null, null, "2026-01-01T09:00:00Z", "orders", null, null, "copy", "keep"));
        assertThat(ground.api.get(KVRestore.class, "undo").getStatus().point()).isEqualTo(ground.jobs.point);
    }

    private String nameOfTheJob() {
        String name = ((JobOrder.Restore) ground.jobs.accepted().getFirst()).name();
        assertThat(name).matches("kvrestore/undo/uid-KVRestore/undo-1:[0-9a-f]{8}");
        return name;
    }

    @Test
    void aTimeWithoutAZoneFailsTheRestore() {
        demo.askRestore("at: '2026-01-01 10:00'");
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED JobFailed");
        assertThat(ground.api.get(KVRestore.class, "undo").getStatus().conditions())
                .allMatch(condition -> condition.message().contains("spec.at \"2026-01-01 10:00\" has no time zone"));
        assertThat(ground.jobs.accepted()).isEmpty();
    }

    @Test
    void aRestoreDoesNotCreateTheBucketOfAKvUser() {
        demo.askRestore("into: sharded-cart-0123456789abcdef");
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED JobFailed");
        assertThat(ground.jobs.accepted()).isEmpty();
    }

    @Test
    void aRestoreWaitsForABucketThatTheSpecDeclares() {
        ground.change("paused: true");
        demo.askRestore("into: copy");
        ground.runUntilIdle();
        ground.change("paused: false\nbuckets: [{name: default}, {name: copy, mode: leader}]");

        ground.passOnce();
        assertThat(demo.restore()).isEqualTo("WAITING JobWaits");
        assertThat(ground.jobs.accepted()).isEmpty();

        ground.runUntilIdle();
        assertThat(ground.jobs.accepted()).hasSize(1);
    }

    @Test
    void onlyARefusalThatCannotPassIsFinal() {
        ground.jobs.refuse("nodes_too_old");
        demo.askRestore("");
        ground.runUntilIdle();
        assertThat(demo.restore()).isEqualTo("WAITING NodesTooOld");

        ground.jobs.refuse("bucket_unknown");
        ground.runUntilIdle();
        assertThat(demo.restore()).isEqualTo("FAILED AuthorityRefused");
    }

    @Test
    void aRestoreOfAMomentThatNoLogHasDoesNotWait() {
        ground.jobs.refuse("no_point");
        demo.askRestore("");
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED AuthorityRefused");
    }

    @Test
    void pausedAndOldClustersGetNoJob() {
        ground.change("paused: true");
        demo.askBackup("now");
        ground.runUntilIdle();
        assertThat(demo.backup("now")).isEqualTo("WAITING PausedBySpec");

        ground.jobs.beTooOld();
        ground.apply("paused: false");
        assertThat(demo.backedUp()).startsWith("False NodesTooOld");
        assertThat(ground.jobs.accepted()).isEmpty();
    }

    @Test
    void aRestoreNamesItsClusterAsAUserDoesAndSaysWhyItWroteNothing() {
        BackupGround site = BackupGround.ofOne().backUpTo(BackupGround.S3, "");
        site.ground()
                .api
                .put(Serialization.unmarshal(
                        "metadata: {name: undo}\nspec: {cluster: {name: demo}, bucket: orders}", KVRestore.class));
        site.ground().jobs.note = "none matched";

        site.end("completed", null);

        assertThat(site.ground()
                        .api
                        .get(KVRestore.class, "undo")
                        .getStatus()
                        .conditions()
                        .getFirst()
                        .message())
                .endsWith("keys: none matched");
    }
}
