package dev.kvorum.e2e;

import static dev.kvorum.e2e.SecuredCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Closes a running cluster as an administrator would, and then replaces each of its secrets. Meanwhile no request
 * may fail, not even at its first attempt.
 */
final class Closing {

    /** Long enough for the clients to get the new CA or password. */
    static final Duration OVERLAP = Duration.ofSeconds(20);

    private final SecuredCluster cluster;
    private final Ground ground;
    private final List<RetryingClient> clients;
    private final Consumer<String> report;
    private final List<Long> retriesBefore;

    Closing(SecuredCluster cluster, List<RetryingClient> clients, Consumer<String> report) {
        this.cluster = cluster;
        this.ground = cluster.ground();
        this.clients = clients;
        this.report = report;
        this.retriesBefore = retries();
    }

    void carryOut() throws IOException {
        List<Node> nodes = ground.nodes(cluster.name());
        cluster.awaitNodes(node -> assertThat(node.at("/keys/use").asText()).isEqualTo("plain"));
        addUser();
        awaitOnlyPeerKey("1");
        moveClients();
        closeDoors();
        annotate("replace-peer-key");
        awaitOnlyPeerKey("2");
        renewCertificate();
        replaceCa();
        rotatePassword();
        assertThat(ground.nodes(cluster.name())).as("nothing restarts").isEqualTo(nodes);
    }

    /** The first user raises the feature level, for which the peer key waits. */
    private void addUser() {
        String password = "password: {overlap: " + OVERLAP.toSeconds() + "s}";
        ground.declare(
                "KVUser", "shop", "cluster: {name: " + cluster.name() + "}, defaultBucket: default, " + password);
        cluster.awaitUser();
        done("the first user is ready");
    }

    private void awaitOnlyPeerKey(String number) {
        cluster.awaitNodes(node ->
                assertThat(node.at("/keys/accept")).map(JsonNode::asText).containsExactly(number));
        done("nodes accept only peer key " + number);
    }

    private void moveClients() {
        use(cluster.binding());
        cluster.awaitNodes(
                node -> assertThat(node.path("clients")).isEqualTo(Ground.json("{\"plain\":0,\"anonymous\":0}")));
        done("no client is plain or anonymous");
    }

    private void closeDoors() {
        ground.patchSpec(cluster.name(), "{'security':{'tls':'Required','anonymous':false}}");
        cluster.awaitClosed();
        assertThat(ground.addresses(cluster.name())).allSatisfy(address -> {
            try (var plain = new RedisTalk(address, SecuredCluster.TIMEOUT)) {
                assertThatThrownBy(() -> plain.call("GET", "value-0")).hasMessageContaining("tls_required");
            }
        });
        done("the doors are closed");
    }

    private void renewCertificate() throws IOException {
        Binding binding = cluster.binding();
        List<X509Certificate> former = cluster.certificates(binding);
        annotate("renew-certificate");
        await().untilAsserted(() -> assertThat(cluster.certificates(binding)).doesNotContainAnyElementsOf(former));
        done("nodes show another certificate");
    }

    private void replaceCa() {
        Binding former = cluster.binding();
        annotate("replace-ca");
        use(await().until(cluster::binding, now -> !now.ca().equals(former.ca())));
        awaitUseless(former, "PKIX");
        await().until(() -> !cluster.binding().ca().contains(former.ca()));
        use(cluster.binding());
        done("the former CA is gone");
    }

    private void rotatePassword() throws IOException {
        Binding former = cluster.binding();
        use(cluster.rotatePassword());
        for (String address : ground.addresses(cluster.name())) {
            logIn(address, former);
        }
        awaitUseless(former, "WRONGPASS");
        done("the former password has ended");
    }

    private void awaitUseless(Binding former, String reason) {
        for (String address : ground.addresses(cluster.name())) {
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> logIn(address, former)).hasMessageContaining(reason));
        }
    }

    private static void logIn(String address, Binding binding) throws IOException {
        binding.logIn(address, SecuredCluster.TIMEOUT).close();
    }

    private void use(Binding binding) {
        clients.forEach(client -> client.use(binding));
    }

    private void annotate(String wish) {
        ground.run("annotate", "kvc/" + cluster.name(), "kvorum.dev/" + wish + "=1");
    }

    private void done(String step) {
        report.accept(step + "; failed attempts so far: " + retries());
    }

    private List<Long> retries() {
        return clients.stream().map(RetryingClient::retries).toList();
    }

    void assertNoAttemptFailed() {
        assertThat(retries())
                .as(
                        "failed first attempts, the last of them: %s",
                        clients.stream().map(RetryingClient::lastFailure).toList())
                .isEqualTo(retriesBefore);
    }
}
