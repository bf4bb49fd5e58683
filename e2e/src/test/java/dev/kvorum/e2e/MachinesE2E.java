package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Pause;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Breaks hosts and networks and deletes Kubernetes objects, under load. No request may fail if retried once on another
 * node, and no acknowledged write may be lost.
 */
@TestMethodOrder(MethodOrderer.MethodName.class)
class MachinesE2E {

    private static final int KEYS = 2_000;
    private static final int PER_SECOND = 300;
    private static final int FEWEST = 10 * PER_SECOND;
    private static final Duration READY_LIMIT = Duration.ofMinutes(2);
    private static final String ZONE = "zone-b";

    private final Ground ground = Grounds.shared();

    @Test
    @Needs({Ability.ZONE_AWAY, Ability.CONTAINERS})
    void aMachineWithoutPowerForHalfAMinuteCostsNothing() throws Exception {
        Node there = inZone();
        underLoad("power", 11, _ -> {
            ground.takeAwayFor(ZONE, Duration.ofSeconds(30));
            ground.awaitAnother("demo", there, READY_LIMIT);
        });
    }

    @Test
    @Needs(Ability.PARTITION)
    void aZoneCutOffForHalfAMinuteCostsNothing() throws Exception {
        underLoad("cut", 12, _ -> {
            ground.cutOff(ZONE);
            try {
                Pause.of(Duration.ofSeconds(30));
            } finally {
                ground.heal();
            }
            ground.awaitReady("demo", READY_LIMIT);
        });
    }

    @Test
    @Needs(Ability.RESTART_KUBELET)
    void restartedKubeletsRestartNothing() throws Exception {
        List<Node> before = ground.nodes("demo");
        underLoad("kubelet", 13, _ -> {
            for (Node node : before) {
                ground.restartKubelet(node.zone());
                Pause.of(Duration.ofSeconds(5));
            }
            Pause.of(Duration.ofSeconds(5));
        });
        assertThat(ground.nodes("demo")).isEqualTo(before);
    }

    @Test
    void whatAPersonDeletesCostsNothing() throws Exception {
        Node first = ground.nodes("demo").getFirst();
        Node second = inZone();
        underLoad("deleted", 14, client -> {
            ground.run("delete", "service", "demo-kv");
            ground.run("delete", "pod", first.name(), "--wait=false");
            ground.awaitAnother("demo", first, READY_LIMIT);
            // The new pod has another address. Without it, the client would lose two nodes of three.
            client.follow(ground.addresses("demo"));
            Pause.of(Duration.ofSeconds(5));
            ground.run("delete", "statefulset", "demo-" + ZONE);
            ground.awaitAnother("demo", second, READY_LIMIT);
            ground.run("get", "service", "demo-kv");
            Pause.of(Duration.ofSeconds(5));
        });
    }

    private interface Fault {
        void happen(RetryingClient client) throws Exception;
    }

    private void underLoad(String name, long seed, Fault fault) throws Exception {
        Awaitility.await().atMost(READY_LIMIT).until(() -> ground.nodes("demo").size() == 3);
        ground.awaitReady("demo", READY_LIMIT);
        try (RetryingClient client = new RetryingClient(() -> ground.addresses("demo"));
                OpenLoad load = new OpenLoad(client, name + "-", KEYS, PER_SECOND, seed)) {
            Pause.of(Duration.ofSeconds(5));
            fault.happen(client);
            client.reconnect();
            Pause.of(Duration.ofSeconds(5));
            load.endUnharmed(name, FEWEST);
        }
    }

    private Node inZone() {
        return ground.nodes("demo").stream()
                .filter(node -> node.zone().equals(ZONE))
                .findFirst()
                .orElseThrow();
    }
}
