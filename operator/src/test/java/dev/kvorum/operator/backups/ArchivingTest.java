package dev.kvorum.operator.backups;

import static dev.kvorum.operator.backups.BackupGround.S3;
import static dev.kvorum.operator.plan.step.ConditionType.ARCHIVING;
import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.keys.backup.ContinuousSettings;
import dev.kvorum.operator.fake.FakeLog;
import dev.kvorum.operator.fake.Ground;
import io.fabric8.kubernetes.api.model.Event;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code spec.backup.continuous} sends to the nodes, and what the status says about their change log. */
class ArchivingTest {

    private final BackupGround backups = BackupGround.of(Ground.ofThree());
    private final Ground ground = backups.ground();
    private final FakeLog log = ground.nodes.log;

    @Test
    void itIsSwitchedOnChangedAndSwitchedOffWithoutARestart() {
        backups.backUpTo(S3, "");
        String without = settings();
        List<String> running = ground.running();

        archive("");
        assertThat(settings()).isEqualTo(without + "continuous: \"true\"\ncontinuousInterval: \"5000ms\"\n");
        assertThat(conditionGauge()).isOne();
        archive("interval: 1m, keep: 2d");
        assertThat(settings()).contains("continuousInterval: \"60000ms\"", "continuousKeep: \"172800000ms\"");
        assertThat(backups.files().continuousSettings()).contains(new ContinuousSettings(60_000, 172_800_000));

        backups.backUpTo(S3, "");
        assertThat(settings()).isEqualTo(without);
        assertThat(ground.status().conditions()).noneMatch(it -> it.type().equals("Archiving"));
        assertThat(ground.status().backup()).extracting("continuous").isNull();
        assertThat(ground.meters
                        .find("kvorum.cluster.condition")
                        .tag("condition", "Archiving")
                        .gauge())
                .isNull();
        assertThat(ground.running()).isEqualTo(running);
    }

    @Test
    void nodesThatIgnoreTheSettingsAreNamedButNotThoseThatStillLackThem() {
        backups.backUpTo(S3, "");
        List.of("a", "b", "c").forEach(zone -> ground.nodes.keys.delay(ground.address("demo-zone-" + zone + "-0")));
        backups.backUpTo(S3, "continuous: {}");
        ground.assertCondition(ARCHIVING, "ChangeLogStarting", "settings to reach");

        ground.nodes.keys.catchUp();
        ground.runUntilIdle().assertCondition(ARCHIVING, "NodesTooOld", "demo-zone-a-0, demo-zone-b-0", "spec.image");
        assertThat(conditionGauge()).isZero();
        assertThat(ground.condition(READY).status()).isEqualTo("True");
    }

    @Test
    void aNodeIsCalledTooOldOnlyIfItReportsNoLog() {
        log.halt("starting", "nodes_too_old");
        backups.backUpTo(S3, "continuous: {}");
        ground.assertCondition(ARCHIVING, "ChangeLogStarting", "confirm");
        assertThat(events("Warning")).isEmpty();

        log.oldPods.add("demo-zone-c-0");
        ground.runUntilIdle().assertCondition(ARCHIVING, "NodesTooOld", "spec.image");
    }

    @Test
    void theStartIsNoWarningUnlessItFails() {
        log.halt("starting", null);
        backups.backUpTo(S3, "continuous: {}");
        ground.assertCondition(ARCHIVING, "ChangeLogStarting", "when a backup");
        assertThat(events("Warning")).isEmpty();

        log.halt("starting", "store_denied");
        ground.runUntilIdle().assertCondition(ARCHIVING, "StoreDenied", "credentials");
        assertThat(events("Warning")).containsExactly("StoreDenied");
    }

    @Test
    void aHealthyLogWritesTheStatusOnceAMinuteHoweverOftenThereIsAPass() {
        log.skew = Duration.ofHours(-3);
        archive("");
        int writes = 0;
        for (int second = 0; second < 600; second += 5) {
            ground.letTimePass(now -> now.plusSeconds(4));
            ground.passOnce();
            writes += ground.api.takeWrites().size();
            assertThat(Duration.between(shownPoint(), log.newest())).isLessThan(Duration.ofSeconds(45));
        }
        assertThat(writes).isBetween(10, 14);
        ground.assertCondition(
                ARCHIVING, "PointsCurrent", "since " + ground.continuous().unbrokenSince());
    }

    @ParameterizedTest
    @CsvSource({
        "store_unavailable, StoreUnavailable, the network",
        "store_full, StoreFull, add space",
        "shard_unavailable, ShardUnavailable, bring the nodes back",
        "replicas_missing, ReplicasMissing, bring the nodes back",
        "nodes_too_old, NodesTooOld, spec.image",
        "of_a_later_release, PointOld, logs"
    })
    void aBlockedLogIsReportedAfterHalfAMinuteWithItsExactPointAndARemedy(String code, String reason, String remedy) {
        archive("");
        ground.runAfter(Duration.ofSeconds(20));
        log.halt("blocked", code);
        assertThat(ground.runAfter(Duration.ofSeconds(10)).condition(ARCHIVING).status())
                .isEqualTo("True");

        ground.runAfter(Duration.ofSeconds(25)).assertCondition(ARCHIVING, reason, "it says " + code, remedy);
        assertThat(shownPoint()).isEqualTo(log.newest());
        assertThat(events("Warning")).containsExactly(reason);

        log.archive();
        ground.runUntilIdle().assertCondition(ARCHIVING, "PointsCurrent", "unbroken since");
    }

    @ParameterizedTest
    @CsvSource({"5, 110, 15", "600, 1790, 15"})
    void aPointIsOldAfterTwoMinutesAndThreeIntervalsWhateverTheStateSays(int interval, int fine, int more) {
        log.intervalMs = interval * 1_000L;
        archive("interval: " + interval + "s");
        log.halt("archiving", null);

        ground.runAfter(Duration.ofSeconds(fine)).assertCondition(ARCHIVING, "PointsCurrent", "unbroken since");
        ground.runAfter(Duration.ofSeconds(more)).assertCondition(ARCHIVING, "PointOld", "newest known");
    }

    @Test
    void theConditionPromisesNoTimeThatRetentionHasDeleted() {
        archive("keep: 1h");

        ground.runAfter(Duration.ofHours(3)).assertCondition(ARCHIVING, "PointsCurrent", "kvorum backup points");
        assertThat(ground.condition(ARCHIVING).message()).doesNotContain("can be restored to");
    }

    @Test
    void withoutALeaderTheConditionLastsOnlyUntilThePointIsOld() {
        archive("");
        ground.nodes.loseLeaders();

        ground.runAfter(Duration.ofSeconds(20)).assertCondition(ARCHIVING, "PointsCurrent", "unbroken since");
        ground.runAfter(Duration.ofMinutes(2))
                .assertCondition(
                        ARCHIVING,
                        "AuthoritySilent",
                        "point is " + ground.continuous().newestPoint());
    }

    @Test
    void aGapAndItsEndHaveEvents() {
        archive("");
        String from = ground.continuous().unbrokenSince();
        log.halt("gap", "store_unavailable");
        ground.runUntilIdle().assertCondition(ARCHIVING, "ChangeLogGap", "it says store_unavailable");
        assertThat(ground.continuous().unbrokenSince()).isNull();

        log.archive();
        ground.runAfter(Duration.ofMinutes(10)).assertCondition(ARCHIVING, "GapClosed", "kvorum backup points");
        assertThat(ground.continuous().unbrokenSince()).isGreaterThan(from);
        assertThat(events("Warning")).containsExactly("ChangeLogGap");
        assertThat(events("Normal")).endsWith("GapClosed");
    }

    @Test
    void aGapThatClosedWhileNoOperatorRanIsNotHidden() {
        archive("");
        log.halt("gap", null);
        log.archive();
        ground.restartOperator();

        ground.runUntilIdle().assertCondition(ARCHIVING, "GapClosed", "the gap has ended");
        assertThat(events("Warning")).containsExactly("ChangeLogGap");
        assertThat(ground.continuous().gaps()).isOne();
    }

    private void archive(String fields) {
        log.halt("starting", null);
        backups.backUpTo(S3, "continuous: {" + fields + "}");
        log.archive();
        ground.runUntilIdle();
    }

    private String settings() {
        return new String(Objects.requireNonNull(backups.files().files().get("backup.yaml")), StandardCharsets.UTF_8);
    }

    private Instant shownPoint() {
        return Instant.parse(Objects.requireNonNull(ground.continuous().newestPoint()));
    }

    private double conditionGauge() {
        return ground.meters
                .get("kvorum.cluster.condition")
                .tag("condition", "Archiving")
                .gauge()
                .value();
    }

    private List<String> events(String type) {
        return ground.events(type)
                .filter(event -> event.getMessage().startsWith("Archiving"))
                .map(Event::getReason)
                .toList();
    }
}
