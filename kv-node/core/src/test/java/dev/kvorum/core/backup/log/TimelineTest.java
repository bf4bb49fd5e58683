package dev.kvorum.core.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.Activity;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.ring.Bootstrap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which point a time means, in one log and across the clusters under a prefix. */
class TimelineTest {

    /** Points 2 to 5 build on the first backup, and 6 to 8 on the second, which begins with manifest 5. */
    private final Logs log = new Logs("a", 0).base().points(3).base().points(3);

    @Test
    void aTimeMeansTheLastPointUpToItOnTheNewestBaseThatHadCompleted() {
        assertThat(log.timeline().at(5_999).manifests())
                .extracting(PointName::sequence)
                .containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(log.timeline().at(6_000).manifests())
                .extracting(PointName::sequence)
                .containsExactly(5L, 6L);
    }

    @Test
    void theOlderBaseStandsInForOneThatIsGone() {
        log.backups.removeLast();
        assertThat(log.timeline().at(8_000).manifests()).hasSize(8);
    }

    @Test
    void aTimeOutsideTheRangesNamesTheNearestPoints() {
        log.pause(40_000).points(2).gap(10_000).base().points(1);

        assertFails(() -> log.timeline().at(1_500), Code.NO_POINT, "the nearest is 1970-01-01T00:00:02Z");
        assertFails(() -> log.timeline().at(20_000), Code.NO_POINT, "00:00:08Z and 1970-01-01T00:00:49Z");
        assertThat(past(Long.MIN_VALUE).gaps())
                .containsExactly(
                        new Past.Gap(8_000, 49_000, Timeline.Reason.NO_POINTS),
                        new Past.Gap(50_000, 62_000, Timeline.Reason.GAP));
    }

    @Test
    void aMissingManifestIsNeverPassedOver() {
        Timeline timeline = log.without(7).timeline();
        String lastGood = "the last good point is 1970-01-01T00:00:06Z";

        assertFails(() -> timeline.at(7_000), Code.FILE_MISSING, lastGood);
        assertFails(() -> timeline.at(8_000), Code.FILE_MISSING, lastGood);
        assertFails(() -> timeline.after(log.backups.getLast().heading()), Code.FILE_MISSING, lastGood);
        String base = log.backups.getLast().ref().id();
        assertFails(() -> timeline.planOf(base, new PointRef(8, 8_000)), Code.FILE_MISSING, lastGood);
        assertThat(past(Long.MIN_VALUE).gaps())
                .containsExactly(new Past.Gap(6_000, 8_000, Timeline.Reason.FILE_MISSING));
    }

    @Test
    void onlyARehearsalPassesOverNewerPointsThatRetentionMayHaveOvertaken() {
        Logs expired = new Logs("a", 0).base().points(3).base();
        String base = expired.backups.removeFirst().ref().id();
        Logs pruned = new Logs("a", 0).base().points(3).base().without(1);
        Logs damaged = new Logs("a", 0).base().points(3).base().without(3);
        var alone = new RestoreSource(expired.backups.getLast().ref(), null);

        assertFails(
                () -> search(OptionalLong.empty(), expired),
                Code.FILE_MISSING,
                "the newest point, 1970-01-01T00:00:05Z, needs backup " + base + ", which has expired or is missing");
        assertFails(() -> search(OptionalLong.empty(), pruned), Code.FILE_MISSING, "needs manifest 1 of");
        assertFails(
                () -> search(OptionalLong.empty(), pruned),
                Code.FILE_MISSING,
                "since 1970-01-01T00:00:04Z, so to accept that, name its id: "
                        + alone.backup().id());
        assertThat(rehearsed(expired)).isEqualTo(alone);
        assertThat(rehearsed(pruned)).isEqualTo(alone);
        assertFails(() -> rehearsed(damaged), Code.FILE_MISSING, "manifest 3");
    }

    @Test
    void theAuthorityKnowsTheLaterPointsOfAnIdleLogAndItsNewestManifest() {
        var tail = new Tail(log.names.getLast(), 50_000, 2_000, false);

        assertThat(log.timeline(tail).at(50_000).point().sequence()).isEqualTo(8);
        assertFails(() -> log.timeline(tail).at(50_001), Code.NO_POINT, "the nearest is 1970-01-01T00:00:50Z");
        assertFails(() -> log.without(8).timeline(tail).latest(), Code.FILE_MISSING, "00:00:07Z");
    }

    @Test
    void whatPruningMayDeleteHasExpiredAndIsNoDamage() {
        assertThat(past(6_000).spans()).containsExactly(new Past.Span(6_000, 8_000, "a"));
        assertFails(() -> past(6_000).at(5_000), Code.NO_POINT, "the nearest is 1970-01-01T00:00:06Z");
        assertThat(past(5_000).spans()).containsExactly(new Past.Span(2_000, 8_000, "a"));
    }

    @Test
    void latestIsTheLaterOfTheNewestPointAndTheNewestBackup() {
        assertThat(search(OptionalLong.empty(), log).point()).isEqualTo(new PointRef(8, 8_000));

        log.gap(5_000).base();
        assertThat(search(OptionalLong.empty(), log))
                .isEqualTo(new RestoreSource(log.backups.getLast().ref(), null));
    }

    @Test
    void latestFailsIfTheBaseOfALaterLogIsGone() {
        log.gap(5_000).base().points(1).backups.removeLast();
        assertFails(() -> search(OptionalLong.empty(), log), Code.FILE_MISSING, "00:00:08Z");
    }

    @Test
    void aSearchTakesTheLogOfTheClusterThatRanAtThatTime() {
        Logs successor = new Logs("b", 20_000, "a").base().points(2);

        assertThat(search(OptionalLong.of(7_500), log, successor).point()).isEqualTo(new PointRef(7, 7_000));
        assertThat(search(OptionalLong.empty(), log, successor).backup().clusterId())
                .isEqualTo("b");
        assertFails(() -> search(OptionalLong.of(-5), log), Code.NO_POINT, "the nearest is 1970-01-01T00:00:02Z");

        // By their backups alone, the copy would seem to have replaced the cluster that still runs.
        log.points(30);
        assertFails(() -> search(OptionalLong.empty(), log, successor), Code.UNRELATED_CLUSTERS, "several clusters");
    }

    @Test
    void aRestoredClusterGoesBackToItsAncestorsPointsFromBeforeItsBootstrap() {
        RestoreSource loaded = log.timeline().at(3_000).sourceIn("a");
        var origin = new Bootstrap.Origin(List.of("a"), loaded.name(), List.of(), List.of(), 6_500);
        Logs own = new Logs("b", 20_000, "a").base().points(2);

        Past past =
                Past.of(new Lineage("b", origin), Logs.catalogue(log, own), Logs.listing(log, own), ChangeLog.NONE, 0);

        assertThat(RestoreSource.of(origin)).isEqualTo(loaded);
        assertThat(past.at(3_000)).isEqualTo(loaded);
        assertThat(past.spans()).containsExactly(new Past.Span(2_000, 6_000, "a"), new Past.Span(22_000, 23_000, "b"));
        assertFails(() -> past.at(7_000), Code.NO_POINT, "00:00:06Z and 1970-01-01T00:00:22Z");
    }

    private Past past(long keptSinceMs) {
        var idle = ChangeLog.NONE;
        var state = new ChangeLog(
                idle.settings(), 0, 0, 99, idle.coverage(), idle.bases(), null, null, idle.tail(), idle.trouble());
        return Past.of(new Lineage("a", null), Logs.catalogue(log), Logs.listing(log), state, keptSinceMs);
    }

    private static RestoreSource rehearsed(Logs log) {
        return new Past(new TreeMap<>(Map.of("a", log.timeline()))).rehearsed(log.backups.getLast());
    }

    private static RestoreSource search(OptionalLong atMs, Logs... logs) {
        Map<String, Activity> activities = new TreeMap<>();
        Logs.listing(logs)
                .forEach((cluster, names) ->
                        activities.put(cluster, new Activity(names.getLast().timeMs(), true, List.of())));
        return new BackupChoice(Catalogue.LATEST, OptionalLong.empty(), BackupChoice.IfNone.FAIL, atMs, null, true)
                .in(new BackupChoice.Listing(Logs.catalogue(logs), Logs.listing(logs), activities), "prod")
                .orElseThrow();
    }

    private static void assertFails(Runnable work, Code code, String text) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessageContaining(text);
    }
}
