package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.Ring;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests sloppy quorums on five real nodes. Two of a key's three replicas are down, and the other two nodes keep hints
 * for them.
 */
class SloppyIT extends OnRealNodes {

    @Test
    void hintCountsOnlyInASloppyBucketAndReachesItsReplicaWithoutTheHome() throws Exception {
        start(Map.of(), 5);
        List<Integer> preference = found();
        int home = preference.get(0);
        assertThat(sloppyHeader(home, "carts/keys/before")).contains("false");
        nodes.stop(preference.get(1));
        nodes.stop(preference.get(2));

        assertThat(nodes.http(home, "PUT", "default/keys/k").statusCode()).isEqualTo(503);
        assertThat(nodes.http(home, "PUT", "carts/keys/k", "If-None-Match", "*").statusCode())
                .isEqualTo(503);
        assertThat(sloppyHeader(home, "carts/keys/k")).contains("true");

        swapHomeForReplicas(preference);
        LoopbackNodes.awaitTrue(
                "the replicas have the write",
                () -> nodes.http(preference.get(1), "GET", "carts/keys/k?r=1")
                        .body()
                        .equals("value"));
    }

    /**
     * Bootstraps the cluster with a sloppy bucket. Returns the node numbers in the preference list of the key "k": its
     * three replicas, then the fallbacks.
     */
    private List<Integer> found() throws Exception {
        nodes.buckets.add(new BucketSettings(
                "carts",
                BucketSettings.Mode.QUORUM,
                BucketSettings.Conflict.SIBLINGS,
                Level.QUORUM,
                Level.QUORUM,
                true));
        RepairIT.found(nodes);
        nodes.awaitFirstHomes();
        Ring ring = nodes.ring(0);
        return ring.preferenceList(ring.shardOf(new byte[] {'k'})).stream()
                .map(id -> Objects.requireNonNull(ring.node(id)).name())
                .map(name -> Integer.parseInt(name.substring("node-".length())))
                .toList();
    }

    private Optional<String> sloppyHeader(int node, String path) {
        HttpResponse<String> answer = nodes.http(node, "PUT", path);
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
        return answer.headers().firstValue("Kvorum-Sloppy");
    }

    private void swapHomeForReplicas(List<Integer> preference) throws Exception {
        nodes.stop(preference.get(0));
        nodes.restart(preference.get(3));
        nodes.restart(preference.get(4));
        nodes.startAgain(preference.get(1));
        nodes.startAgain(preference.get(2));
    }
}
