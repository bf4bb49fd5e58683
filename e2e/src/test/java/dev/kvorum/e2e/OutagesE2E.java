package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Hosts;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.LoadDriver;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Takes DNS and then the API server away from a cluster with TLS, and restarts a node during each outage. */
@Needs({Ability.CONTAINERS, Ability.POD_NETWORK, Ability.HOSTS, Ability.KILL_NODE})
class OutagesE2E {

    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final Duration BEFORE_RESTART = Duration.ofSeconds(30);
    private static final Duration STEP = Duration.ofMillis(100);

    private final Ground ground = Grounds.shared();
    private final SecuredCluster cluster = new SecuredCluster(ground, "outages");

    @AfterEach
    void leaveTheGroundAsItWas() {
        cluster.delete();
        ground.awaitReady("demo", OUTAGE);
    }

    @Test
    void clientsOfOtherNodesGetNoErrorWithoutDnsOrTheApiServer() throws Exception {
        cluster.found();
        ground.declare("KVUser", "outages", "cluster: {name: outages}, redis: true");
        try {
            cluster.awaitClosed();
            SecuredCluster.await()
                    .until(() -> cluster.condition("kvuser/outages", "Ready").startsWith("True"));
            List<Binding> users = List.of(cluster.binding(), cluster.binding("outages"));
            ground.nodes(cluster.name()).forEach(node -> awaitServing(node, users));

            deletePodWithoutDns(users);
            restartContainerWithoutApiServer(users);
        } finally {
            ground.kubectl("delete", "kvuser/outages", "--ignore-not-found");
        }
    }

    private void deletePodWithoutDns(List<Binding> users) {
        List<Node> nodes = ground.nodes(cluster.name());
        Node deleted = nodes.getFirst();
        List<Node> others = nodes.subList(1, nodes.size());
        try (Hosts hosts = ground.hosts()) {
            Stream.of("zone-a", "zone-b", "zone-c")
                    .flatMap(zone -> hosts.inZone(zone).stream())
                    .forEach(hosts::dropDns);
            underLoad(others, users, () -> {
                ground.run("delete", "pod", deleted.name(), "--wait=false");
                Node returned = ground.awaitAnother(cluster.name(), deleted, OUTAGE);
                assertThat(returned.address()).isNotEqualTo(deleted.address());
                awaitServing(returned, users);
            });
            cluster.awaitClosed();
            assertThat(ground.nodes(cluster.name()))
                    .as("nothing else has restarted")
                    .containsAll(others);
            assertThat(ground.run("logs", others.getFirst().name())).contains("DNS fails", "has moved");
        }
    }

    private void restartContainerWithoutApiServer(List<Binding> users) {
        List<Node> nodes = ground.nodes(cluster.name());
        Node restarted = nodes.getLast();
        try (Hosts hosts = ground.hosts()) {
            hosts.freezeControlPlane();
            underLoad(nodes.subList(0, nodes.size() - 1), users, () -> {
                // After a kill, the outcome of a write in flight to a quorum bucket would rightly be unknown.
                ground.askToEnd(restarted);
                Pause.until(
                        "the node stops",
                        OUTAGE,
                        STEP,
                        () -> !RedisTalk.isListening(restarted.address(), RedisTalk.PORT, SecuredCluster.TIMEOUT));
                awaitServing(restarted, users);
            });
        }
        ground.awaitAnother(cluster.name(), restarted, OUTAGE.multipliedBy(2));
    }

    /** Keeps a client of each user on each node, for the time of an outage and until the restart is over. */
    private static void underLoad(List<Node> nodes, List<Binding> users, Runnable restart) {
        Instant end = Instant.now().plus(OUTAGE);
        try (LoadDriver driver = LoadDriver.onPlatformThreads()) {
            nodes.forEach(node -> users.forEach(user -> driver.start(() -> work(node, user, driver))));
            Pause.of(BEFORE_RESTART);
            restart.run();
            Pause.until("the outage ends", OUTAGE, STEP, () -> Instant.now().isAfter(end));
        }
    }

    /** Never retries, so the first error fails the test. */
    private static void work(Node node, Binding user, LoadDriver driver) throws IOException {
        long rounds = 0;
        try (RedisTalk talk = user.logIn(node.address(), SecuredCluster.TIMEOUT)) {
            for (; driver.isRunning(); rounds++) {
                writeAndRead(talk);
                Pause.of(STEP);
            }
        }
        assertThat(rounds).as("rounds of a client").isGreaterThan(OUTAGE.dividedBy(STEP) / 2);
    }

    private static void awaitServing(Node node, List<Binding> users) {
        for (Binding user : users) {
            SecuredCluster.await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
                try (RedisTalk talk = user.logIn(node.address(), SecuredCluster.TIMEOUT)) {
                    for (int key = 0; key < 20; key++) {
                        writeAndRead(talk);
                    }
                }
            });
        }
    }

    private static void writeAndRead(RedisTalk talk) throws IOException {
        String key = UUID.randomUUID().toString();
        talk.call("SET", key, "written");
        assertThat(talk.call("GET", key)).isEqualTo("written");
    }
}
