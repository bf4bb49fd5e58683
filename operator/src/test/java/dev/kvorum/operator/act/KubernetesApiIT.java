package dev.kvorum.operator.act;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.fake.SmallServer;
import dev.kvorum.operator.fake.SmallServer.Reply;
import dev.kvorum.operator.fake.SmallServer.Request;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the HTTP requests that the operator sends to the Kubernetes API. */
class KubernetesApiIT {

    private static final String LIVE = "uid-of-the-successor";

    /** Answers a deletion like a real server: without a uid precondition, it deletes whichever object has the name. */
    private static Reply delete(Request request) {
        JsonNode options = Serialization.unmarshal(request.body(), JsonNode.class);
        String meant = options.at("/preconditions/uid").asText(LIVE);
        return meant.equals(LIVE)
                ? new Reply(200, "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"status\": \"Success\"}")
                : new Reply(409, "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": 409}");
    }

    @Test
    void deletionNamesTheUidSoThatASuccessorOfTheSameNameStays() throws IOException {
        HasMetadata former = new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("demo-zone-a-0")
                .withUid("uid-of-the-former")
                .withDeletionGracePeriodSeconds(0L)
                .endMetadata()
                .build();
        try (SmallServer server = SmallServer.answering(KubernetesApiIT::delete);
                KubernetesClient client = server.client()) {
            var api = new KubernetesApi(client, new SimpleMeterRegistry(), Fence.OPEN);

            assertThatThrownBy(() -> api.remove(former, new Preconditions(null, "uid-of-the-former")))
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            refusal -> assertThat(refusal.getCode()).isEqualTo(409));
            assertThat(server.heard()).singleElement().satisfies(request -> {
                assertThat(request.method()).isEqualTo("DELETE");
                assertThat(request.path()).isEqualTo("/api/v1/namespaces/shop/pods/demo-zone-a-0");
                assertThat(request.body()).contains("\"propagationPolicy\":\"Background\"", "\"gracePeriodSeconds\":0");
            });
        }
    }

    @Test
    void objectOfANamedGroupIsDeletedThereToo() throws IOException {
        HasMetadata budget = new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("demo")
                .withUid(LIVE)
                .endMetadata()
                .build();
        try (SmallServer server = SmallServer.answering(KubernetesApiIT::delete);
                KubernetesClient client = server.client()) {
            new KubernetesApi(client, new SimpleMeterRegistry(), Fence.OPEN)
                    .remove(budget, new Preconditions(null, LIVE));

            assertThat(server.heard())
                    .extracting(Request::path)
                    .containsExactly("/apis/policy/v1/namespaces/shop/poddisruptionbudgets/demo");
        }
    }

    @Test
    void patchOfASecretNamesItsVersionAndRemovesFormerKeys() throws IOException {
        Secret live = ClusterSecrets.named(new ClusterRef("shop", "demo", "uid"), "demo-keys");
        live.getMetadata().setResourceVersion("7");
        live.setData(Map.of("peer-1.key", "AAAA"));

        try (SmallServer server = SmallServer.answering(_ -> new Reply(200, Serialization.asJson(live)));
                KubernetesClient client = server.client()) {
            new KubernetesApi(client, new SimpleMeterRegistry(), Fence.OPEN)
                    .overwrite(ClusterSecrets.patch(live, Map.of("peer-2.key", "BBBB")));

            assertThat(server.heard())
                    .extracting(Request::body)
                    .singleElement()
                    .asString()
                    .contains("\"resourceVersion\":\"7\"", "\"peer-1.key\":null", "\"peer-2.key\":\"BBBB\"");
        }
    }
}
