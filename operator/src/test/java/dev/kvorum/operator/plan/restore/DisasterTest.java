package dev.kvorum.operator.plan.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is left, and what the status says, after a KVCluster, its volumes, its Secrets or its namespace are lost. */
class DisasterTest {
    private static final String BACKUP =
            "backup: {schedule: '0 * * * *', store: {s3: {bucket: backups, region: eu, workloadIdentity: true}}}";

    private final Ground ground = Ground.ofThree().runUntilIdle();
    private final List<X509Certificate> cas = ground.keys().trusted();

    @Test
    void theStatusLeadsFromLostVolumesToTheLastBackup() {
        ground.api.install(KVBackup.class);
        ground.api.install(KVRestore.class);
        ground.change(BACKUP);
        ground.runUntilIdle().jobs.become("completed", null);
        ground.runUntilIdle();

        ground.api.deleteAll(PersistentVolumeClaim.class);
        ground.stopPods();
        ground.runUntilIdle();

        assertThat(ground.message(ConditionType.DEGRADED))
                .contains("delete the KVCluster", "spec.restore.backup: latest", "job-1");
        assertThat(ground.message(ConditionType.PROGRESSING)).doesNotContain("hold data");

        ground.nodes.loads.latest = "20270105T080000Z-0001";
        ground.change("restore: {backup: latest}");
        deleteAndApplyAgain();
        ground.nodes.loads.finish(1, 1, 1);
        assertThat(ground.runUntilIdle().condition(ConditionType.READY).status())
                .isEqualTo("True");
        assertThat(ground.keys().trusted()).isEqualTo(cas);
        assertThat(ground.events("Normal").map(Event::getMessage))
                .anyMatch(text -> text.startsWith("Restored is True"));
    }

    @Test
    void withAChangeLogTheStatusLeadsToTheNewestPoint() {
        ground.api.install(KVBackup.class);
        ground.api.install(KVRestore.class);
        ground.apply(BACKUP.replace("{schedule", "{continuous: {}, schedule"));
        ground.jobs.become("completed", null);
        ground.nodes.log.archive();
        String point = ground.runAfter(Duration.ofMinutes(5)).continuous().newestPoint();

        ground.api.deleteAll(PersistentVolumeClaim.class);
        ground.stopPods();
        ground.runAfter(Duration.ofMinutes(5));

        assertThat(ground.message(ConditionType.DEGRADED))
                .contains("spec.restore.backup: latest", point + " or later")
                .doesNotContain("job-1");
        assertThat(ground.condition(ConditionType.ARCHIVING).status()).isEqualTo("False");
    }

    @Test
    void aRestoreThatComesTooLatePointsToKvRestore() {
        ground.change(BACKUP + "\nrestore: {backup: latest}");

        assertThat(ground.runUntilIdle().condition(ConditionType.READY).status())
                .isEqualTo("True");
        assertThat(ground.events("Warning").map(Event::getMessage))
                .anyMatch(text -> text.contains("spec.restore") && text.contains("KVRestore"));
    }

    @Test
    void theCaStaysAndGoesWithTheVolumes() {
        ground.apply("storage: {whenDeleted: Delete}");
        assertThat(ca().getMetadata().getOwnerReferences()).hasSize(1);
        // As under 0.2.0, the owner is then no applied field, so no apply removes it.
        Secret created = ca();
        ground.api.delete(Secret.class, "demo-ca");
        ground.api.put(created);

        ground.apply("storage: {whenDeleted: Retain}");
        deleteAndApplyAgain();

        assertThat(ground.keys().trusted()).isEqualTo(cas);
        assertThat(ca().getMetadata().getLabels()).doesNotContainKey("app.kubernetes.io/instance");
        assertThat(ground.events("Warning").map(Event::getMessage)).noneMatch(text -> text.contains("reload"));
    }

    @Test
    void onlyACaThatIsReplacedWithoutOverlapGivesAWarning() {
        ground.annotate("replace-ca", "now");
        ground.runUntilIdle().runAfter(Duration.ofDays(31));
        assertThat(ground.events("Warning").map(Event::getMessage)).noneMatch(text -> text.contains("reload"));

        ground.nodes.keys.allowSplit();
        List.of("demo-ca", "demo-keys").forEach(name -> ground.api.delete(Secret.class, name));
        ground.runAfter(Duration.ofSeconds(30));

        assertThat(ground.events("Warning").map(Event::getMessage))
                .filteredOn(text -> text.contains("applications must reload ca.crt"))
                .hasSize(1);
    }

    @Test
    void aSavedCaSignsForTheNamesOfAnotherNamespace() throws Exception {
        Secret saved = ca();
        saved.setMetadata(new ObjectMetaBuilder()
                .withName("demo-ca")
                .withLabels(saved.getMetadata().getLabels())
                .build());
        Ground elsewhere = Ground.ofThree();
        elsewhere.api.edit(
                KVCluster.class, "demo", cluster -> cluster.getMetadata().setNamespace("rescue"));
        elsewhere.api.put(saved);

        assertThat(elsewhere.runUntilIdle().keys().trusted()).isEqualTo(cas);
        X509Certificate shown =
                Objects.requireNonNull(elsewhere.keys().keys().doors()).leaf();
        shown.verify(cas.getFirst().getPublicKey());
        assertThat(shown.toString()).contains("demo-kv.rescue.svc");
        assertThat(elsewhere.keys().peerCertificates())
                .singleElement()
                .asString()
                .contains("demo-nodes.rescue.svc");
    }

    @Test
    void theSecretOfAClusterWithoutTlsDoesNotMakeANewOneSpeakPlain() {
        Ground former = Ground.inherited("first-release.yaml").runUntilIdle();
        Ground next = Ground.ofThree();
        next.api.put(former.api.get(Secret.class, "demo-ca"));

        assertThat(next.runUntilIdle().keys().policy().accept()).containsExactly(1);
        assertThat(next.keys().trusted()).isEqualTo(former.keys().trusted());
    }

    private void deleteAndApplyAgain() {
        String spec = Serialization.asJson(ground.cluster().getSpec());
        Stream.concat(Observer.OWNED.stream(), Stream.of(Secret.class))
                .forEach(type -> ground.api
                        .all(type)
                        .filter(object ->
                                !object.getMetadata().getOwnerReferences().isEmpty())
                        .forEach(object ->
                                ground.api.delete(type, object.getMetadata().getName())));
        ground.stopPods();
        ground.ask("uid-second", spec);
        ground.runUntilIdle();
    }

    private Secret ca() {
        return ground.api.get(Secret.class, "demo-ca");
    }
}
