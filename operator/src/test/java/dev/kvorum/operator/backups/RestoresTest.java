package dev.kvorum.operator.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.backups.plan.JobRequest;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a KVRestore reports, and when it does not run. The notes are those of nodes of 0.4.0. */
class RestoresTest {

    private static final String KEPT = "NOT all data is back: 2 keys exist already, and were kept, and 2 of them differ"
            + " from the backup, for example 'secret:1', 'secret:2'... in database 3; restore --into a new bucket";
    private static final String NONE =
            "no key was restored, because the backup has no key with the prefix secret; 1 in bucket orders";

    private final BackupGround demo = BackupGround.ofOne().backUpTo(BackupGround.S3, "");
    private final Ground ground = demo.ground();

    @ParameterizedTest
    @ValueSource(strings = {KEPT, NONE, "1 function library was not restored, for example 'secret' (it is refused)"})
    void aRestoreThatLeavesDataOutIsNotCompleteAndNamesNoKey(String note) {
        ground.jobs.note = note;
        run("");

        assertThat(demo.restore()).isEqualTo("PARTIAL RestorePartial");
        assertThat(conditions())
                .filteredOn(condition -> condition.status().equals("True"))
                .extracting(Condition::type)
                .containsExactly("Stalled", "Finished");
        assertThat(message()).contains(note.substring(0, 20));
        assertThat(published()).contains("[restore job-1 is partial").doesNotContain("secret");
    }

    @Test
    void aMergeAcceptsKeptKeysAndNothingElse() {
        ground.jobs.note = KEPT;
        run("merge: true");
        assertThat(demo.restore()).isEqualTo("COMPLETED RestoreCompleted");
        assertThat(published()).doesNotContain("secret");

        ground.jobs.note = NONE;
        run("merge: true, prefix: other");
        assertThat(demo.restore()).isEqualTo("PARTIAL RestorePartial");
    }

    @Test
    void namesThatAnOlderOperatorHasPublishedAreRemoved() {
        ground.api.put(Serialization.unmarshal("""
                metadata: {name: undo}
                spec: {cluster: demo, bucket: orders}
                status:
                  phase: Completed
                  conditions: [{type: Complete, status: 'True', reason: RestoreCompleted, message: "%s"}]
                """.formatted(KEPT), KVRestore.class));

        ground.runUntilIdle();

        assertThat(message()).contains("2 of them differ").doesNotContain("secret");
        assertThat(ground.jobs.accepted()).isEmpty();
    }

    @Test
    void theSameManifestDoesNotRunAgainButAChangedOneDoes() {
        run("existing: Overwrite");
        run("existing: Overwrite");
        assertThat(demo.restore()).isEqualTo("FAILED RestoreRepeated");
        assertThat(ground.jobs.accepted()).hasSize(1);

        run("existing: Overwrite, prefix: a");
        assertThat(demo.restore()).isEqualTo("COMPLETED RestoreCompleted");
    }

    @Test
    void theNodesLearnThatANameWasGenerated() {
        demo.askRestore("");
        KVRestore restore = ground.api.get(KVRestore.class, "undo");
        restore.getMetadata().setGenerateName("undo-");
        assertThat(Serialization.asJson(JobRequest.of(restore).order())).doesNotContain("generated");

        restore.getMetadata().setName("undo-x7k2p");
        assertThat(Serialization.asJson(JobRequest.of(restore).order())).contains(":generated\"");
    }

    @Test
    void aRepetitionThatTheNodesFindInTheStoreHasTheSameReason() {
        demo.askRestore("");
        demo.end("failed", "restore_repeated");

        assertThat(demo.restore()).isEqualTo("FAILED RestoreRepeated");
    }

    @Test
    void aRestoreThatNeverBeganMayBeTriedAgain() {
        ground.jobs.isQueuing = true;
        demo.askRestore("");
        demo.end("failed", "store_denied");

        run("");

        assertThat(demo.restore()).isEqualTo("COMPLETED RestoreCompleted");
    }

    @Test
    void aSavedCopyOfAGeneratedNameDoesNotRun() {
        run("existing: Overwrite");
        KVRestore copy = ground.api.get(KVRestore.class, "undo");
        copy.setStatus(null);
        copy.setMetadata(new ObjectMetaBuilder()
                .withName("undo")
                .addToAnnotations("kvorum.dev/job", "kvrestore/undo/former-uid:generated")
                .build());
        ground.jobs.forgetAll();

        ground.api.put(copy);
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED RestoreRepeated");
    }

    @Test
    void aSavedCopyDoesNotRunInAClusterThatHasForgottenTheJob() {
        run("existing: Overwrite");
        KVRestore copy = ground.api.get(KVRestore.class, "undo");
        copy.setStatus(null);
        copy.setMetadata(new ObjectMetaBuilder()
                .withName("undo")
                .withAnnotations(copy.getMetadata().getAnnotations())
                .build());
        ground.jobs.forgetAll();

        ground.api.put(copy);
        ground.runUntilIdle();

        assertThat(demo.restore()).isEqualTo("FAILED RestoreRepeated");
        assertThat(ground.jobs.accepted()).hasSize(1);
    }

    @Test
    void aManifestThatCameWithARecoveredClusterDoesNotRun() {
        Ground recovered = Ground.ofThree();
        recovered.api.install(KVRestore.class);
        recovered.nodes.loads.latest = "20270105T090000Z-3f9a";
        var site = new BackupGround(recovered);
        site.askRestore("existing: Overwrite");
        String store = "store: {s3: {bucket: backups, region: eu, workloadIdentity: true}}";
        recovered.apply("restore: {" + store + "}\nbackup: {" + store + "}");
        long laterMs = 4_102_444_800_000L;
        recovered.nodes.loads.finish(laterMs, laterMs, laterMs);
        recovered.runUntilIdle();

        assertThat(site.restore()).isEqualTo("FAILED RestoreRepeated");
        assertThat(recovered.jobs.accepted()).isEmpty();
    }

    @Test
    void aWaitingRestoreNamesTheJobBeforeIt() {
        demo.askBackup("long");
        ground.runUntilIdle().jobs.isQueuing = true;
        demo.askRestore("");
        ground.runUntilIdle();

        assertThat(message()).contains("behind backup job-1", "kvorum backup cancel job-1");
    }

    @Test
    void theNodesAreAskedForTheDatabase() {
        run("database: 3");

        assertThat(Serialization.asJson(ground.jobs.accepted().getFirst())).contains("\"database\":3");
        assertThat(published()).contains("\"database\":3");
    }

    @Test
    void nodesThatDoNotKnowDatabasesRestoreNothing() {
        ground.jobs.refuseField("database");
        run("database: 3");

        assertThat(demo.restore()).isEqualTo("FAILED NodesTooOld");
    }

    @Test
    void noConditionOfTheClusterNamesADamagedKey() {
        String said = "demo-0 refuses to serve: the object 7/2/736563726574 does not match its checksum";

        assertThat(new Finding(ConditionType.DEGRADED, Reason.NODE_FENCED, said).message())
                .isEqualTo("demo-0 refuses to serve: the object 7/2 does not match its checksum");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis: true, crossSlot: true",
                "redis: true, crossSlot: true, pipelineOrder: key, maxBytes: 1Gi, evictionPolicy: volatile-lru",
                "redis: true",
                "mode: leader, oneSlot: true, scripts: true, maxPairBytes: 20000",
                "conflict: lww, read: 1, write: all, splitTransactions: true"
            })
    void theTargetOfARestoreIsOfferedForListingAndNotForDeletion(String settings) {
        ground.apply("buckets: [{name: default}, {name: copy, " + settings + "}]");
        var held = List.copyOf(ground.nodes.authority().buckets());
        ground.apply("buckets: [{name: default}]");
        demo.askRestore("into: copy");
        String advice = ground.runUntilIdle().message(ConditionType.UPDATE_AVAILABLE);
        assertThat(advice).doesNotContain("delete").contains("patch kvc/demo --type json -p '");

        JsonNode patch = Serialization.unmarshal(advice.split("'", -1)[1], JsonNode.class);
        assertThat(patch.at("/0/path").asText()).isEqualTo("/spec/buckets/-");
        ground.apply("buckets: [{name: default}, " + patch.at("/0/value") + "]");
        assertThat(ground.nodes.authority().buckets()).containsExactlyElementsOf(held);
        assertThat(ground.condition(ConditionType.UPDATE_AVAILABLE).status()).isEqualTo("False");
    }

    private void run(String fields) {
        demo.askRestore(fields);
        demo.end("completed", null);
    }

    private List<Condition> conditions() {
        return ground.api.get(KVRestore.class, "undo").getStatus().conditions();
    }

    private String message() {
        return conditions().getFirst().message();
    }

    private String published() {
        return Serialization.asJson(ground.api.get(KVRestore.class, "undo").getStatus())
                + ground.api
                        .all(Event.class)
                        .filter(event -> "undo".equals(event.getInvolvedObject().getName()))
                        .map(Event::getMessage)
                        .toList();
    }
}
