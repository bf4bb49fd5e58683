package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Http;
import org.junit.jupiter.api.Test;

/**
 * Tests hinted handoff on real nodes. A node that was down must receive the writes and deletes that it missed, without
 * the help of read repair.
 */
class HintsIT extends OnRealNodes {

    private static final int KEYS = 300;

    @Test
    void whatHappenedWhileANodeWasAwayReachesItWithoutARead() throws Exception {
        startCluster();
        for (int key = 0; key < KEYS; key++) {
            set(0, "k" + key, "old");
        }
        nodes.stop(2);
        writeAndDelete();
        nodes.startAgain(2);
        nodes.awaitLinked();
        for (int key = 0; key < KEYS; key++) {
            String name = "k" + key;
            String expected = key % 3 == 0 ? "404" : "200 new" + key;
            LoopbackNodes.awaitTrue(
                    "node 2 shows " + expected + " for " + name,
                    () -> ownReplica(client, nodes.host(2), name).equals(expected));
        }
    }

    private void writeAndDelete() {
        for (int key = 0; key < KEYS; key++) {
            boolean goes = key % 3 == 0;
            String reply = goes ? call(0, "DEL", "k" + key) : call(1, "SET", "k" + key, "new" + key);
            assertThat(reply).isEqualTo(goes ? ":1\r\n" : "+OK\r\n");
        }
    }

    /** Reads with R = 1, so that the node answers from its own replica and repairs nothing. */
    static String ownReplica(Http client, String host, String key) {
        var shown = client.send("GET", "http://" + host + ":8080/v1/buckets/default/keys/" + key + "?r=1", "");
        return shown.statusCode() == 404 ? "404" : shown.statusCode() + " " + shown.body();
    }
}
