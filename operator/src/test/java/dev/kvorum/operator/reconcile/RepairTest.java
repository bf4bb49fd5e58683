package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the operator restores objects that somebody has edited or deleted. */
class RepairTest {

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @ParameterizedTest
    @ValueSource(strings = {"demo-kv", "demo-nodes"})
    void deletedServiceComesBack(String name) {
        ground.api.delete(Service.class, name);
        ground.runUntilIdle();

        assertThat(ground.api.has(Service.class, name)).isTrue();
        assertThat(ground.status().journal()).anyMatch(line -> line.contains("Created: Service " + name));
    }

    @Test
    void deletedPodComesBackOnItsVolumeWithoutAnyWordToTheNodes() {
        var documents = ground.nodes.accepted();
        int sent = ground.nodes.sent();

        ground.api.delete(Pod.class, "demo-zone-b-0");
        ground.passOnce();
        assertThat(ground.condition(ConditionType.READY).reason()).isEqualTo("NodesMissing");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.nodes.accepted()).isEqualTo(documents);
        assertThat(ground.nodes.sent()).isEqualTo(sent);
    }

    @Test
    void deletedStatefulSetComesBackWithTheSameRingAndVolumes() {
        var documents = ground.nodes.accepted();

        ground.api.delete(StatefulSet.class, "demo-zone-b");
        ground.runUntilIdle();

        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
        assertThat(ground.nodes.accepted()).isEqualTo(documents);
    }

    @Test
    void deletedStatefulSetComesBackAsItRanAndNotAsTheSpecNowWishes() {
        ground.end("demo-zone-c-0");
        ground.apply("image: kvorum/kv-node:9.9.9");

        ground.api.delete(StatefulSet.class, "demo-zone-b");
        ground.runUntilIdle();

        assertThat(image("demo-zone-b")).isEqualTo("kvorum/kv-node:0.1.0");
    }

    @Test
    void handEditsOfStatefulSetsAreUndone() {
        ground.api.edit(StatefulSet.class, "demo-zone-a", set -> set.getSpec().setReplicas(5));
        ground.editTemplate(
                "demo-zone-c", pod -> pod.getSpec().getContainers().getFirst().setImage("someone/else:1"));
        ground.passOnce();

        assertThat(ground.api.get(StatefulSet.class, "demo-zone-a").getSpec().getReplicas())
                .isEqualTo(1);
        assertThat(image("demo-zone-c")).isEqualTo("kvorum/kv-node:0.1.0");
    }

    @Test
    void handEditsOfServiceAndConfigAreUndone() {
        ground.api.edit(
                Service.class, "demo-nodes", service -> service.getSpec().setPublishNotReadyAddresses(false));
        ground.api.edit(
                ConfigMap.class,
                "demo-config",
                map -> map.getData().replaceAll((key, text) -> key.startsWith("kv-node") ? "loops: 99" : text));
        ground.passOnce();

        assertThat(ground.api.get(Service.class, "demo-nodes").getSpec().getPublishNotReadyAddresses())
                .isTrue();
        assertThat(ground.api.get(ConfigMap.class, "demo-config").getData().values())
                .noneMatch(text -> text.contains("loops"));
    }

    /**
     * Somebody adds a label to the selector of the client Service, which then matches no pod. The operator must remove
     * the label, although it tolerates additions in most other maps.
     */
    @Test
    void keyAddedToASelectorIsTakenAway() {
        Map<String, String> selector =
                ground.api.get(Service.class, "demo-kv").getSpec().getSelector();

        ground.editService(
                service -> service.getSpec().setSelector(Map.of("team", "shop", ClusterRef.CLUSTER, "demo")));
        ground.runUntilIdle();

        assertThat(ground.api.get(Service.class, "demo-kv").getSpec().getSelector())
                .isEqualTo(selector);
        assertThat(ground.status().journal())
                .anyMatch(line -> line.contains("Repaired: Service demo-kv (spec.selector"));
    }

    /**
     * Somebody changes the number of a Service's port. Server-side apply matches ports by number, so it would add the
     * right port beside the changed one. The API server refuses that, because both have the same name.
     */
    @Test
    void portThatWasMovedIsPutBack() {
        ground.editService(service -> service.getSpec().getPorts().getFirst().setPort(80));
        ground.runUntilIdle();

        assertThat(ground.api.get(Service.class, "demo-kv").getSpec().getPorts())
                .extracting(ServicePort::getPort)
                .containsExactly(8080, 6379, 6380);
    }

    @Test
    void whatOthersAddWhereTheServerMergesStays() {
        int calls = ground.calls().count();

        ground.editService(service -> service.getMetadata().getAnnotations().put("team", "shop"));
        ground.runUntilIdle();

        assertThat(ground.calls().count() - calls).isZero();
        assertThat(ground.api.get(Service.class, "demo-kv").getMetadata().getAnnotations())
                .containsEntry("team", "shop");
    }

    @Test
    void tokenIsMadeOnceAndNeverRewritten() {
        String token = token();

        ground.api.edit(
                Secret.class, "demo-admin", secret -> secret.getMetadata().setAnnotations(null));
        ground.letTimePass(now -> now.plusSeconds(30));
        ground.runUntilIdle();

        assertThat(token()).isEqualTo(token);
        assertThat(token).hasSizeGreaterThan(60);
    }

    @Test
    void noPodIsMadeThatWouldUseAnObjectOfAnotherOwner() {
        for (Class<? extends HasMetadata> type : List.of(Secret.class, ConfigMap.class, ServiceAccount.class)) {
            Ground fresh = Ground.ofThree();
            fresh.api.put(foreign(ground.api.all(type).findFirst().orElseThrow()));

            fresh.runUntilIdle();

            assertThat(fresh.api.all(StatefulSet.class)).isEmpty();
            assertThat(fresh.message(ConditionType.DEGRADED)).contains("no StatefulSet is created");
        }
    }

    @Test
    void noTemplateChangesWhileItsServiceAccountIsOfAnotherOwner() {
        ground.api.put(foreign(ground.api.all(ServiceAccount.class).findFirst().orElseThrow()));

        ground.apply("image: other:1");

        assertThat(ground.api.all(StatefulSet.class))
                .noneMatch(set -> set.toString().contains("other:1"));
    }

    private static HasMetadata foreign(HasMetadata object) {
        object.getMetadata().setLabels(Map.of());
        object.getMetadata().setOwnerReferences(List.of());
        return object;
    }

    @Test
    void journalKeepsTheLastTwentyShortLines() {
        for (int round = 0; round < 30; round++) {
            ground.api.delete(Service.class, "demo-kv");
            ground.runUntilIdle();
        }

        assertThat(ground.status().journal())
                .hasSize(20)
                .allMatch(line -> line.getBytes(StandardCharsets.UTF_8).length <= 256);
    }

    private String token() {
        return Objects.requireNonNull(
                ground.api.get(Secret.class, "demo-admin").getData().get("token"));
    }

    private String image(String set) {
        return ground.api
                .get(StatefulSet.class, set)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }
}
