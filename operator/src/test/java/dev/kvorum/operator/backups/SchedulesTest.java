package dev.kvorum.operator.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Calls;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.plan.step.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulesTest {

    private static final String HOURLY = "schedule: '0 * * * *'";
    private static final Duration HOUR = Duration.ofHours(1);

    private final BackupGround demo = BackupGround.ofOne();
    private final Ground ground = demo.ground();

    @Test
    void missedTimesYieldOneBackupAndNoneWhileOneRuns() {
        demo.backUpTo(BackupGround.S3, HOURLY).end("completed", null);
        ground.runAfter(Duration.ofMinutes(30));
        assertThat(demo.backups()).containsExactly("demo-20260101-0000");

        ground.runAfter(Duration.ofDays(3)).runAfter(HOUR).runAfter(HOUR);
        assertThat(demo.backups()).hasSize(2);
        assertThat(demo.backedUp()).startsWith("False BackupOld");
        assertThat((long) demo.gauge("backup.overdue.timestamp.seconds"))
                .isEqualTo(Instant.parse("2026-01-01T02:00:00Z").getEpochSecond());

        demo.end("completed", null);
        demo.end("completed", null);
        assertThat(demo.backups()).hasSize(3);
        assertThat(demo.backedUp()).startsWith("True");
    }

    @Test
    void theBackupThatTheNodesHaveBegunServesAsTheFirstOfTheSchedule() {
        ground.jobs.beginOwnBackup();
        demo.backUpTo(BackupGround.S3, HOURLY).end("completed", null);

        assertThat(demo.backups()).isEmpty();
        assertThat(demo.backedUp()).startsWith("True");
        ground.runAfter(HOUR);
        assertThat(demo.backups()).hasSize(1);
    }

    @Test
    void clockThatWasAYearAheadStopsNothingAndOldObjectsGo() {
        demo.askBackup("mine");
        demo.backUpTo(BackupGround.S3, HOURLY).end("completed", null);
        ground.letTimePass(now -> now.plus(Duration.ofDays(365)));
        demo.end("completed", null);
        ground.letTimePass(now -> now.minus(Duration.ofDays(365)));
        for (int hour = 0; hour < 6; hour++) {
            ground.runAfter(HOUR);
            demo.end("completed", null);
        }

        assertThat(ground.jobs.accepted()).hasSize(9);
        assertThat(demo.backups()).hasSize(6).allMatch(name -> name.matches("mine|demo-20260101-0[2-6].."));
    }

    @Test
    void eachTimeYieldsOneBackupAndOneRehearsalWhereverTheOperatorCrashes() {
        demo.backUpTo(BackupGround.S3, HOURLY + ", rehearse: '0 * * * *'").end("completed", null);
        demo.end("completed", null);
        for (Calls.Moment moment : Calls.Moment.values()) {
            for (int call = 0; call < 7; call++) {
                int before = ground.jobs.accepted().size();
                ground.plan(new Calls.Trouble(ground.calls().count() + call, moment, Calls.Crash::new));
                ground.runAfter(HOUR).runAfter(Duration.ofMinutes(1));
                demo.end("completed", null);

                assertThat(ground.jobs.accepted()).hasSize(before + 2);
            }
        }
    }

    @Test
    void failedRehearsalShowsUntilOnePasses() {
        demo.backUpTo(BackupGround.S3, HOURLY + ", rehearse: '0 4 * * 0'").end("completed", null);
        demo.end("failed", "file_damaged");
        assertThat(demo.backedUp()).startsWith("False RehearsalFailed").contains("0000-1023.sst");

        ground.runAfter(Duration.ofDays(3));
        demo.end("completed", null);
        assertThat(demo.backedUp()).startsWith("True");
        assertThat(demo.gauge("rehearsal.failed")).isOne();

        ground.runAfter(Duration.ofHours(4));
        demo.end("completed", null);
        assertThat(demo.gauge("rehearsal.failed")).isZero();
        assertThat(demo.gauge("rehearsal.timestamp.seconds")).isPositive();
    }

    @Test
    void scheduleWithoutATimeIsNamed() {
        for (String bad : List.of("61 * * * *", "*/0 * * * *", "0 0 30 2 *", "0 0 * * funday", "- , / * *")) {
            assertThat(demo.backUpTo(BackupGround.S3, "schedule: '" + bad + "'").backedUp())
                    .startsWith("False ScheduleInvalid")
                    .contains(bad);
        }
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void withoutTheKindTheClusterIsReadyAndSaysWhatItLacks() {
        var bare = new BackupGround(Ground.ofThree()).backUpTo("claimName: shared", HOURLY);

        assertThat(bare.backedUp()).startsWith("False KindMissing");
        assertThat(bare.ground().condition(ConditionType.READY).status()).isEqualTo("True");
    }

    @Test
    void otherClustersUnderThePrefixAreNamedBeforeTheFirstBackup() {
        BackupGround site = BackupGround.ofOne();
        Ground shared = site.ground();
        shared.jobs.isSurveying = true;
        assertThat(site.backUpTo(BackupGround.S3, "schedule: '0 * * * *'").backups())
                .isEmpty();
        assertThat(site.files().backup().orElseThrow().store().clusterName()).isEqualTo("default/demo");

        shared.jobs.isSurveying = false;
        shared.jobs.others = List.of(new JobsReport.OtherCluster("uid", "staging/demo", "its-last"));
        shared.passOnce();
        assertThat(shared.message(ConditionType.BACKUP_PREFIX_SHARED)).contains("staging/demo", "clusterId: uid");
        assertThat(shared.jobs.accepted()).isEmpty();

        shared.jobs.others = null;
        site.end("completed", null);
        assertThat(site.backedUp()).startsWith("True");
        assertThat(shared.condition(ConditionType.BACKUP_PREFIX_SHARED).status())
                .isEqualTo("True");

        shared.jobs.others = List.of();
        assertThat(shared.runUntilIdle()
                        .condition(ConditionType.BACKUP_PREFIX_SHARED)
                        .status())
                .isEqualTo("False");
    }
}
