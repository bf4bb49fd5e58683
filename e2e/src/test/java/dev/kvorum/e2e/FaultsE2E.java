package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Kills and suspends nodes, and shuts down a whole zone, while clients send requests at a fixed rate. No request may
 * fail if retried once on another node, and no acknowledged write may be lost.
 */
@TestMethodOrder(MethodOrderer.MethodName.class)
class FaultsE2E {

    private static final int KEYS = 5_000;
    private static final int PER_SECOND = 2_000;

    /**
     * Requests per second for the test with six nodes. The shared three-node test cluster runs at the same time, and at
     * a higher rate the nine JVMs would starve for CPU on two cores.
     */
    private static final int PER_SECOND_OF_SIX = 500;

    /** How soon the other nodes must see a node alive after it reports that it is ready. */
    private static final Duration ALIVE_LIMIT = Duration.ofSeconds(5);

    private static final Duration READY_LIMIT = Duration.ofSeconds(90);
    private static final String SIX = "six";
    private static final @Nullable Integer LOOPS = Integer.getInteger("kvorum.e2e.loops");

    private final Ground ground = Grounds.shared();

    /**
     * If {@code -Dkvorum.e2e.loops} is set, restarts the nodes with that many event loops. By default a node with fewer
     * than four cores has a single loop, so a small computer would never test several.
     */
    @BeforeAll
    static void setLoops() {
        if (LOOPS != null) {
            Ground ground = Grounds.shared();
            List<Node> before = ground.nodes("demo");
            ground.patchSpec("demo", "{'config':{'loops':" + LOOPS + "}}");
            before.forEach(node -> ground.awaitSuccessor(node, READY_LIMIT));
            ground.awaitReady("demo", READY_LIMIT);
        }
    }

    @Test
    @Needs(Ability.KILL_NODE)
    void aKilledNodeCostsNothing() throws Exception {
        List<Node> nodes = ground.nodes("demo");
        try (AdminClient admin = new AdminClient(ground, "demo");
                RetryingClient client = new RetryingClient(() -> ground.addresses("demo"));
                OpenLoad load = new OpenLoad(client, "kill-", KEYS, Capacity.share(client, PER_SECOND), 1)) {
            calm();
            Node victim = nodes.get(1);
            ground.kill(List.of(victim));
            Node successor = ground.awaitSuccessor(victim, READY_LIMIT);
            awaitReady(admin, successor);
            long readyMs = System.currentTimeMillis();
            awaitAlive(admin, successor, nodes);
            long aliveMs = System.currentTimeMillis();
            System.out.println("a killed node was ready " + (readyMs - ground.startedMs(successor))
                    + " ms after its start and alive for its peers " + (aliveMs - readyMs) + " ms later");
            calm();
            load.endUnharmed("kill -9 of one node", KEYS);
        }
    }

    @Test
    @Needs(Ability.FREEZE_NODE)
    void aFrozenHomeCostsNothing() throws Exception {
        List<Node> nodes = ground.nodes("demo");
        try (RetryingClient client = new RetryingClient(() -> ground.addresses("demo"));
                OpenLoad load = new OpenLoad(client, "freeze-", KEYS, Capacity.share(client, PER_SECOND), 2)) {
            calm();
            ground.freezeFor(nodes.get(0), Duration.ofSeconds(20));
            Pause.of(Duration.ofSeconds(10));
            load.endUnharmed("SIGSTOP of a home for 20 s", KEYS);
        }
    }

    @Test
    @Needs(Ability.FREEZE_NODE)
    void aThawedNodeServesOnceItSaysSo() throws Exception {
        Node node = ground.nodes("demo").getFirst();
        try (RedisTalk client = new RedisTalk(node.address(), READY_LIMIT)) {
            client.call("PING");
            ground.freezeFor(node, Duration.ofSeconds(3));
            Awaitility.await()
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(READY_LIMIT)
                    .until(() -> String.valueOf(client.call("CLUSTER", "INFO")).contains("cluster_state:ok"));
            assertThat(client.call("SET", "thawed", "yes")).isEqualTo("OK");
        }
    }

    @Test
    @Needs(Ability.KILL_NODE)
    void allNodesKilledAtOnceLoseNothing() throws Exception {
        List<Node> nodes = ground.nodes("demo");
        try (RetryingClient client = new RetryingClient(() -> ground.addresses("demo"));
                OpenLoad load = new OpenLoad(client, "all-", KEYS, PER_SECOND, 3)) {
            Awaitility.await().atMost(READY_LIMIT).until(() -> load.written() > KEYS / 5);
            ground.kill(nodes);
            load.stop();
            for (Node node : nodes) {
                ground.awaitAnother("demo", node, READY_LIMIT);
            }
            assertThat(load.missing()).isEmpty();
        }
    }

    @Test
    @Needs({Ability.SIX_NODES, Ability.ZONE_AWAY})
    void zoneOfSixNodesAwayForHalfAMinuteCostsNothing() throws Exception {
        applySix();
        List<Node> nodes = ground.nodes(SIX);
        assertThat(nodes).hasSize(6);
        List<Node> zone =
                nodes.stream().filter(node -> node.name().contains("zone-a")).toList();
        assertThat(zone).hasSize(2);
        try (RetryingClient client = new RetryingClient(this::addressesOfSix);
                OpenLoad load = new OpenLoad(client, "zone-", KEYS, Capacity.share(client, PER_SECOND_OF_SIX), 4)) {
            awaitSteady(client);
            ground.takeAwayFor("zone-a", Duration.ofSeconds(30));
            for (Node node : zone) {
                ground.awaitAnother(SIX, node, READY_LIMIT);
            }
            calm();
            // The rate is a share of what this machine can serve.
            Awaitility.await().atMost(READY_LIMIT).until(() -> load.succeeded() > KEYS);
            load.endUnharmed("a zone of six nodes away for 30 s", KEYS);
        } finally {
            leaveSix();
        }
    }

    /** The nodes' addresses, ordered so that a retry at the next address goes to another zone. */
    private List<String> addressesOfSix() {
        return ground.addresses(SIX).stream()
                .sorted(Comparator.comparing(address -> address.substring(address.lastIndexOf('.'))))
                .toList();
    }

    private void leaveSix() {
        ground.kubectl("delete", "kvc", SIX, "--wait=false");
        ground.awaitReady("demo", READY_LIMIT);
    }

    private void applySix() {
        String config = LOOPS == null ? "" : "  config: {loops: " + LOOPS + "}\n";
        ground.apply(ground.example(SIX, 6).replace("\nspec:\n", "\nspec:\n" + config));
        ground.awaitReady(SIX, Duration.ofMinutes(2));
    }

    private static void awaitReady(AdminClient admin, Node node) {
        Awaitility.await()
                .atMost(READY_LIMIT)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> admin.isReady(node));
    }

    private static void awaitAlive(AdminClient admin, Node node, List<Node> all) {
        for (Node peer : all) {
            if (!peer.name().equals(node.name())) {
                Awaitility.await("alive for " + peer.name())
                        .atMost(ALIVE_LIMIT)
                        .pollInterval(Duration.ofMillis(100))
                        .until(() -> holdsAlive(admin, peer, node));
            }
        }
    }

    private static boolean holdsAlive(AdminClient admin, Node peer, Node node)
            throws IOException, InterruptedException {
        for (JsonNode member : admin.get(peer, "/admin/v1/members").body().path("members")) {
            if (member.path("name").asText().equals(node.name())) {
                return member.path("state").asText().equals("alive");
            }
        }
        return false;
    }

    /**
     * Waits until the client has gone 5 s without having to retry a request. Freshly started nodes are slow while their
     * JIT compilers run, and a fault injected then could fail requests for the wrong reason.
     */
    private static void awaitSteady(RetryingClient client) {
        long[] before = {-1};
        Awaitility.await("5 s without a second try")
                .atMost(READY_LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> before[0] == (before[0] = client.retries()));
    }

    private static void calm() {
        Pause.of(Duration.ofSeconds(5));
    }
}
