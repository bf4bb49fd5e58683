package dev.kvorum.operator.backups;

import static dev.kvorum.operator.backups.BackupGround.S3;
import static dev.kvorum.operator.plan.step.ConditionType.ARCHIVING;
import static dev.kvorum.operator.plan.step.ConditionType.DEGRADED;
import static dev.kvorum.operator.plan.step.ConditionType.PROGRESSING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.FakeLog;
import dev.kvorum.operator.fake.Ground;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Restarts, replacements, removals and the sleep wait for a recovery point, but never for long. */
class PointWaitTest {

    private static final String IMAGE = "kvorum/kv-node:next";
    private static final String POD = "demo-zone-b-0";

    private final BackupGround backups = BackupGround.of(Ground.ofThree());
    private final Ground ground = backups.ground();
    private final FakeLog log = ground.nodes.log;

    @BeforeEach
    void archive() {
        ground.nodes.keys.raiseFeatureLevel(22);
        log.archive();
        backups.backUpTo(S3, "continuous: {}");
    }

    @Test
    void eachRestartWaitsUntilTheLogIsSettled() {
        log.settled = false;
        ground.apply("image: " + IMAGE);
        for (int done = 0; done < 3; done++) {
            ground.runUntilIdle().assertCondition(PROGRESSING, "Rolling", "for a recovery point before demo-zone-");
            assertThat(updated()).isEqualTo(done);
            log.settled = true;
            ground.passOnce();
            log.settled = false;
        }
        ground.runUntilIdle();
        assertThat(updated()).isEqualTo(3);
    }

    @Test
    void withoutAPointEachRestartWaitsThirtySecondsThoughTheOperatorKeepsRestarting() {
        log.settled = false;
        log.halt("blocked", "store_unavailable");
        ground.change("image: " + IMAGE);
        for (int done = 0; done < 3; done++) {
            int before = done;
            secondsUntil(() -> ground.message(PROGRESSING).contains("recovery point"));
            assertThat(secondsUntil(() -> updated() > before)).isBetween(30L, 31L);
        }
    }

    @Test
    void aLogThatHasBeenBlockedForMinutesDelaysNothing() {
        log.settled = false;
        log.halt("blocked", "store_unavailable");
        ground.runAfter(Duration.ofMinutes(3)).apply("image: " + IMAGE);
        assertThat(updated()).isEqualTo(3);
    }

    @Test
    void aClockThatJumpsBackDoesNotLengthenTheWait() {
        log.settled = false;
        ground.apply("image: " + IMAGE);
        ground.letTimePass(now -> now.minusSeconds(300));
        log.skew = Duration.ofMinutes(5);
        assertThat(secondsUntil(() -> updated() == 1)).isLessThan(5);
    }

    @Test
    void aRunningNodeIsReplacedOnlyAfterThePoint() {
        String claim = ground.claimUid(POD);
        log.settled = false;
        ground.giveUp(POD);
        ground.runUntilIdle().assertCondition(PROGRESSING, "NodesStarting", POD + " is replaced");
        assertThat(ground.claimUid(POD)).isEqualTo(claim);

        log.settled = true;
        assertThat(ground.runUntilIdle().claimUid(POD)).isNotEqualTo(claim);
    }

    @Test
    void aNodeThatIsDownIsReplacedAtOnce() {
        String claim = ground.claimUid(POD);
        log.settled = false;
        ground.end(POD);
        ground.giveUp(POD);
        assertThat(ground.runUntilIdle().claimUid(POD)).isNotEqualTo(claim);
    }

    @Test
    void nodesWithoutShardsLeaveAfterThePointOrAfterOneWaitForAll() {
        ground.apply("replicas: 6");
        log.settled = false;
        ground.apply("replicas: 3").assertCondition(PROGRESSING, "NodesLeaving", "for a recovery point");
        assertThat(ground.status().readyReplicas()).isEqualTo(6);
        assertThat(ground.ring().members()).hasSize(6);

        assertThat(secondsUntil(() -> ground.ring().members().size() == 3)).isBetween(25L, 35L);
    }

    @Test
    void theSleepWaitsForAPointThatIsLaterThanTheRequest() {
        log.skew = Duration.ofHours(1);
        Instant asked = ground.now().plus(log.skew);
        ground.apply("asleep: true").assertCondition(PROGRESSING, "FallingAsleep", "last recovery point");
        assertThat(ground.condition(DEGRADED).status()).isEqualTo("False");

        assertThat(secondsUntil(() -> ground.podUids().isEmpty())).isLessThan(15);
        ground.runUntilIdle().assertCondition(ARCHIVING, "Asleep", "newest known recovery point");
        assertThat(Instant.parse(Objects.requireNonNull(ground.continuous().newestPoint())))
                .isAfter(asked);
    }

    @Test
    void withoutAPointTheSleepWaitsThirtySecondsAndOneThatWasCalledOffDoesNotCount() {
        log.halt("archiving", null);
        List<String> pods = ground.podUids();
        ground.apply("asleep: true").runAfter(Duration.ofSeconds(15)).apply("asleep: false");
        assertThat(ground.podUids()).isEqualTo(pods);

        ground.change("asleep: true");
        assertThat(secondsUntil(() -> ground.podUids().isEmpty())).isBetween(30L, 32L);
    }

    private long updated() {
        return ground.images().stream().filter(IMAGE::equals).count();
    }

    /** Each pass takes a second, and the operator restarts every seven. */
    private long secondsUntil(BooleanSupplier done) {
        for (long seconds = 0; seconds < 60; seconds++) {
            if (done.getAsBoolean()) {
                return seconds;
            }
            if (seconds % 7 == 6) {
                ground.restartOperator();
            }
            ground.runOnce();
        }
        throw new AssertionError("still waiting: " + ground.status());
    }
}
