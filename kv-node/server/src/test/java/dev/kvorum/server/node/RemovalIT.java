package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.removal.Obstacle;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.storage.Count;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests on real nodes that deleted and expired keys are eventually purged from all disks, and do not come back. */
class RemovalIT extends OnRealNodes {
    private static final int KEYS = 90;

    @Test
    void deadKeysStayWhileAReplicaIsAwayAndLeaveAllDisksWhenItIsBack() throws Exception {
        start(Map.of("KVORUM_REMOVE_AFTER_MS", "1000"));
        RepairIT.found(nodes);
        for (int key = 0; key < KEYS; key++) {
            set(0, "k" + key, "old");
        }
        awaitObjects(KEYS);
        nodes.stop(2);
        deleteAndExpire();
        LoopbackNodes.awaitTrue(
                "node 0 says why it removes nothing",
                () -> nodes.machines(0)
                        .anyMatch(machine -> machine.removalObstacles().contains(Obstacle.REPLICA_AWAY)));
        assertThat(objects(0)).isEqualTo(KEYS);

        nodes.startAgain(2);

        awaitObjects(KEYS / 3);
        for (int key = 0; key < KEYS; key++) {
            assertThat(call(2, "EXISTS", "k" + key)).isEqualTo(key % 3 == 2 ? ":1\r\n" : ":0\r\n");
        }
    }

    @Test
    void contextFromBeforeTheRemovalStaysGoodOverARestart() throws Exception {
        start(Map.of("KVORUM_REMOVE_AFTER_MS", "1000"));
        RepairIT.found(nodes);
        String key = "default/keys/k";
        assertThat(nodes.http(0, "PUT", key + "?w=all").statusCode()).isBetween(200, 204);
        String context = nodes.http(0, "DELETE", key)
                .headers()
                .firstValue("Kvorum-Context")
                .orElseThrow();
        awaitObjects(0);

        nodes.restart(0);
        nodes.awaitLinked();

        assertThat(nodes.http(0, "GET", key, "Kvorum-Context", context).statusCode())
                .isEqualTo(404);
        assertThat(nodes.http(0, "PUT", key, "Kvorum-Context", context).statusCode())
                .isBetween(200, 204);
        assertThat(nodes.http(1, "GET", key).body()).isEqualTo("value");
    }

    private void awaitObjects(int count) {
        LoopbackNodes.awaitTrue(
                "each disk has " + count + " objects",
                () -> IntStream.range(0, 3).allMatch(node -> objects(node) == count));
    }

    private long objects(int node) {
        return ((Count.Counted) nodes.server(node).process().store().count(0, Slots.COUNT)).keys();
    }

    private void deleteAndExpire() {
        for (int key = 0; key < KEYS; key += 3) {
            assertThat(call(0, "DEL", "k" + key)).isEqualTo(":1\r\n");
            assertThat(call(1, "PEXPIRE", "k" + (key + 1), "100")).isEqualTo(":1\r\n");
        }
    }
}
