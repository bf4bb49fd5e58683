package dev.kvorum.operator.plan.restore;

import static dev.kvorum.operator.plan.step.ConditionType.DEGRADED;
import static dev.kvorum.operator.plan.step.ConditionType.PROGRESSING;
import static dev.kvorum.operator.plan.step.ConditionType.READY;
import static dev.kvorum.operator.plan.step.ConditionType.RESTORED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.FakeKeys;
import dev.kvorum.operator.fake.FakeLoads;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.LoadReport;
import dev.kvorum.operator.plan.spec.UserRedis;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoringTest {

    private static final String OLDER = "20270105T080000Z-0001";
    private static final String NEWER = "20270105T090000Z-0002";
    private static final String STORE = "store: {s3: {bucket: backups, region: eu, workloadIdentity: true}}";
    private static final String USERS_REDIS = UserRedis.nameFor("default.shop");

    private final Ground ground = Ground.ofThree();
    private final FakeLoads loads = ground.nodes.loads;

    @Test
    void allNodesLoadOneBackupThroughRestartsAndOnlyThenAreFoundedAtTheMedianTime() {
        loads.latest = OLDER;
        restore(STORE);
        loads.latest = NEWER;
        loads.restartFirst();
        ground.restartOperator();
        loads.finish(1_000_000_000, 5);
        assertWaits(PROGRESSING, "Restoring", OLDER + ": 66 %");

        loads.finish(1_000);
        assertFounded(OLDER + " at 1000");
        assertThat(loads.orders).filteredOn(LoadOrder.Search.class::isInstance).hasSize(1);
    }

    @Test
    void aDamagedBackupIsRefusedUntilTheSpecNamesAnother() {
        loads.latest = NEWER;
        restore(STORE);
        loads.finish(1);
        loads.failure = new LoadReport.Cause("file_damaged", "0000-0063.sst is damaged");
        assertWaits(DEGRADED, "RestoreRefused", "demo-zone-b-0: file_damaged: 0000-0063.sst");

        loads.failure = null;
        restore(STORE + ", backup: " + OLDER);
        loads.finish(2, 2, 2);
        assertFounded(OLDER + " at 2");
    }

    @Test
    void anotherSizeOrALostVolumeMakesAllNodesLoadForTheNewDocument() {
        loads.latest = NEWER;
        restore(STORE);
        loads.finish(1, 1);
        ground.nodes.empty(ground.claimUid("demo-zone-a-0"));
        ground.change("replicas: 6");
        assertWaits(PROGRESSING, "Restoring", ": 0 %");

        loads.finish(2, 2, 2, 2, 2, 2);
        assertFounded(NEWER + " at 2");
        assertThat(ground.nodes.accepted()).hasSize(6);
    }

    @Test
    void withoutABackupOnlyIfNoneFoundsAndOnlyAfterALookIntoThePresentStore() {
        restore(STORE);
        assertWaits(DEGRADED, "RestoreRefused", "no_backup");

        ground.nodes.keys.delay(ground.address("demo-zone-a-0"));
        restore(STORE.replace("backups", "others") + ", ifNone: Empty");
        assertWaits(PROGRESSING, "Restoring", "settings to reach demo-zone-a-0");

        ground.nodes.keys.catchUp();
        assertFounded("empty");
    }

    @Test
    void neitherAnOldImageNorAMissingSecretFoundsAnEmptyCluster() {
        ground.change("image: " + FakeKeys.WITHOUT_TLS);
        restore(STORE.replace("workloadIdentity: true", "credentialsSecret: s3-keys") + ", ifNone: Empty");
        assertWaits(DEGRADED, "RestoreRefused", "too old to load a backup");

        ground.change("image: kvorum/kv-node:new");
        assertWaits(DEGRADED, "RestoreRefused", "Secret s3-keys");
        assertThat(loads.orders).isEmpty();
    }

    @Test
    void volumesWithDataWinAndALostOneIsRebuiltFromThem() {
        loads.latest = OLDER;
        restore(STORE);
        loads.finish(1, 1, 1);
        assertFounded(OLDER + " at 1");
        loads.orders.clear();

        ground.nodes.empty(ground.claimUid("demo-zone-b-0"));
        restore(STORE + ", ifNone: Empty");
        assertFounded(OLDER + " at 1");
        assertThat(loads.orders).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-05T09:10:07Z", "2027-01-05 10:10:07 Europe/Berlin", "1799140207000"})
    void aTimeRestoresTheLastPointUpToItWithTheBucketsOfThatPoint(String at) {
        recordPoints();
        restore(STORE + ", at: " + at);
        assertThat(loads.orders.getFirst())
                .extracting("backup", "before", "at")
                .containsExactly(null, null, "2027-01-05T09:10:07.000Z");
        assertWaits(PROGRESSING, "Restoring", "point 2027-01-05T09:10:05.000Z (backup " + NEWER + " and its");

        loads.finish(1, 1, 1);
        assertFounded(NEWER + "_7_1799140205000 at 1");
        ground.assertCondition(RESTORED, "BackupLoaded", "from the recovery point 2027-01-05T09:10:05.000Z");
        assertThat(ground.nodes.accepted().values())
                .allSatisfy(document ->
                        assertThat(document.buckets()).extracting("name").containsExactly("default", USERS_REDIS));

        restore(STORE + ", at: 2027-01-05T09:10:00Z");
        ground.assertCondition(RESTORED, "RestoreBlocked", "delete the KVCluster");
        restore(STORE + ", at: yesterday");
        ground.assertCondition(DEGRADED, "InvalidSpec", "spec.restore.at \"yesterday\" is not a time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup: latest", "at: latest"})
    void latestIncludesTheChangeLog(String choice) {
        recordPoints();
        restore(STORE + ", " + choice);
        loads.finish(1, 1, 1);
        assertFounded(NEWER + "_7_1799140210000 at 1");
        ground.assertCondition(RESTORED, "BackupLoaded", "recovery point 2027-01-05T09:10:10.000Z");
    }

    @Test
    void aTimeWithoutAPointIsRefusedWithTheNearestUntilTheSpecNamesAnother() {
        recordPoints();
        restore(STORE + ", at: 2027-01-05 08:00 UTC");
        assertWaits(DEGRADED, "RestoreRefused", "no_point: the nearest point is 2027-01-05T09:10:05Z");

        restore(STORE + ", at: 2027-01-05T09:10:05Z");
        loads.finish(1, 1, 1);
        assertFounded(NEWER + "_7_1799140205000 at 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 2027-01-05 09:00:00              | spec.restore.at needs a time of day and a time zone
            at: Tue Jan 5 09:00:00 2027          | has no time zone; write 2027-01-05T09:00:00Z
            at: 10 minutes ago                   | is relative
            before: 2027-01-05 09:00 IST         | spec.restore.before "2027-01-05 09:00 IST" has a zone with several
            before: 2027-02-30T09:00:00Z         | does not exist
            at: 1799140207, before: 1799140207   | keep only one of them
            """)
    void anUnclearTimeStartsNothing(String fields, String message) {
        restore(STORE + ", ifNone: Empty, " + fields);
        assertWaits(DEGRADED, "InvalidSpec", message);
        assertThat(loads.orders).isEmpty();
    }

    @Test
    void olderNodesGetNoFieldAndNoSpellingThatTheyWouldRefuse() {
        recordPoints();
        restore(STORE + ", before: 2027-01-05 10:30 +01");
        assertThat(Serialization.asJson(loads.orders))
                .contains("\"before\":\"2027-01-05T09:30:00Z\"", "origin")
                .doesNotContain("\"at\"", "point", "acceptLoss");
    }

    @Test
    void theChosenClusterAndAnAcceptedLossReachTheNodes() {
        restore(STORE + ", clusterId: former, acceptLoss: true");

        assertThat(Serialization.asJson(loads.orders)).contains("\"clusterId\":\"former\",\"acceptLoss\":true");
    }

    @Test
    void nodesThatKnowNoTimeAreNamedAsTheCause() {
        loads.knowsPoints = false;
        ground.change("restore: {" + STORE + ", at: 1799140207, ifNone: Empty}");
        IntStream.range(0, 10).forEach(_ -> ground.runOnce());

        ground.assertCondition(DEGRADED, "RestoreRefused", "spec.restore.at needs nodes of 0.4.0");
        assertThat(ground.nodes.accepted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            none                     | at: 2027-01-05T09:10:05Z     | False
            none                     | backup: latest               | False
            none                     | ifNone: Empty                | True
            ifNone: Empty            | ifNone: Empty                | True
            backup: latest           | backup: latest               | True
            backup: latest           | before: 2027-01-05T09:10:05Z | False
            backup: latest           | backup: 20270105T080000Z-01  | False
            at: 2027-01-05T09:10:05Z | at: 2027-01-05T09:10:05Z     | True
            at: 2027-01-05T09:10:05Z | at: 2027-01-05T09:10:10Z     | False
            at: 2027-01-05T09:10:05Z | backup: latest               | True
            """)
    void retainedVolumesAreReadyOnlyWithTheDataThatTheSpecAsksFor(String former, String asked, String ready) {
        recordPoints();
        ground.apply("backup: {" + STORE + "}" + (former.equals("none") ? "" : "\nrestore: {" + former + "}"));
        if (!former.equals("none")) {
            loads.finish(1, 1, 1);
        }
        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");

        ground.change("restore: {" + asked + "}");
        String spec = Serialization.asJson(ground.cluster().getSpec());
        ground.deleteCluster();
        ground.ask("uid-second", spec);
        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo(ready);
        ground.restartOperator();
        assertThat(ground.apply("paused: true")
                        .apply("paused: false")
                        .condition(READY)
                        .status())
                .isEqualTo(ready);

        assertThat(ground.apply("restore: null").condition(READY).status()).isEqualTo("True");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTimeThatIsAskedOfARunningClusterIsNoSuccess(boolean wasRestored) {
        if (wasRestored) {
            recordPoints();
            restore(STORE + ", at: 2027-01-05T09:10:05Z");
            loads.finish(1, 1, 1);
        } else {
            restore(STORE + ", ifNone: Empty");
        }
        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");

        restore(STORE + ", at: 2027-01-05T09:10:10Z");
        ground.assertCondition(READY, "SpecWaits", "spec.restore", "delete the KVCluster");
        assertThat(ground.condition(RESTORED).status()).isEqualTo("False");
        assertThat(ground.condition(ConditionType.AVAILABLE).status()).isEqualTo("True");
    }

    @Test
    void aClusterThatAnOlderOperatorHasLetSkipItsRestoreStaysReady() {
        restore(STORE + ", ifNone: Empty");
        ground.change("restore: {" + STORE + ", at: 2027-01-05T09:10:10Z}");
        for (String zone : List.of("a", "b", "c")) {
            ground.editClaim(
                    "demo-zone-" + zone + "-0",
                    claim -> claim.getMetadata().getAnnotations().remove("kvorum.dev/restore"));
        }

        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");
        assertThat(ground.apply("replicas: 3").condition(READY).status()).isEqualTo("True");
    }

    @Test
    void aWorkloadIdentityThatIsSwitchedOnRestartsTheNodesOnce() {
        List<String> before = ground.runUntilIdle().podUids();

        List<String> after = ground.apply("backup: {" + STORE + "}").podUids();
        assertThat(after).hasSize(3).doesNotContainAnyElementsOf(before);
        assertThat(ground.apply("backup: {keep: 3d, " + STORE + "}").podUids()).isEqualTo(after);
    }

    @Test
    void aWorkloadIdentityThatAnOlderOperatorHasAcceptedRestartsNoNode() {
        List<String> before = ground.runUntilIdle().podUids();
        ground.change("backup: {" + STORE + "}");
        String accepted = Serialization.asJson(ground.cluster().getSpec());
        ground.api.edit(ConfigMap.class, "demo-config", map -> map.getData().put("accepted.json", accepted));

        assertThat(ground.runUntilIdle().podUids()).isEqualTo(before);
    }

    private void recordPoints() {
        loads.latest = NEWER;
        loads.points.put(Instant.parse("2027-01-05T09:10:05Z"), List.of("default", USERS_REDIS));
        loads.points.put(Instant.parse("2027-01-05T09:10:10Z"), List.of("default"));
    }

    private void restore(String fields) {
        ground.apply("restore: {" + fields + "}");
    }

    private void assertWaits(ConditionType type, String reason, String message) {
        ground.runUntilIdle();
        assertThat(ground.condition(type).reason() + ": " + ground.message(type))
                .startsWith(reason)
                .contains(message);
        assertThat(ground.nodes.accepted()).isEmpty();
    }

    private void assertFounded(String from) {
        assertThat(ground.runUntilIdle().condition(READY).status()).isEqualTo("True");
        assertThat(ground.nodes.accepted().values())
                .map(document -> Optional.ofNullable(document.origin())
                        .map(origin -> origin.backup() + " at " + origin.restoredAtMs())
                        .orElse("empty"))
                .containsOnly(from);
    }
}
