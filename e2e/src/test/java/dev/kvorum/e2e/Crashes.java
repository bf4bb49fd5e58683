package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells a test's own kills from crashes of a cluster's nodes and of the operator. */
final class Crashes {

    private final Ground ground;
    private final String cluster;
    private final Map<String, Integer> killsByPodUid = new HashMap<>();
    private final Set<String> retiredPodUids = new HashSet<>();
    private String operator;

    Crashes(Ground ground, String cluster) {
        this.ground = ground;
        this.cluster = cluster;
        this.operator = ground.operator();
    }

    void expectKills(List<Node> victims) {
        assertNone();
        for (JsonNode pod : pods()) {
            if (victims.stream()
                    .anyMatch(victim -> victim.name().equals(Node.of(pod).name()))) {
                killsByPodUid.merge(uid(pod), 1, Integer::sum);
            }
        }
    }

    void onOperatorReplaced() {
        operator = ground.operator();
    }

    /** Kubernetes counts a restart when a container ends by itself or is killed, but not when its pod is deleted. */
    void assertNone() {
        for (JsonNode pod : pods()) {
            assertThat(pod.at("/status/containerStatuses/0/restartCount").asInt())
                    .as("the restarts of %s, with %s", pod.at("/metadata/name"), pod.at("/status/containerStatuses"))
                    .isLessThanOrEqualTo(killsByPodUid.getOrDefault(uid(pod), 0) + (mayBeRetired(pod) ? 1 : 0));
        }
        assertThat(ground.operator()).as("the operator's process").isEqualTo(operator);
    }

    /**
     * A node that was down when it was retired exits once. Its log shows that only until the next restart, and a
     * scale-down may delete the pod at any moment.
     */
    private boolean mayBeRetired(JsonNode pod) {
        if (pod.at("/status/containerStatuses/0/restartCount").asInt() > killsByPodUid.getOrDefault(uid(pod), 0)) {
            String log = ground.kubectl(
                            "logs", "--previous", pod.at("/metadata/name").asText())
                    .out();
            if (log.contains("the node was retired")
                    || !pods().findValuesAsText("uid").contains(uid(pod))) {
                retiredPodUids.add(uid(pod));
            }
        }
        return retiredPodUids.contains(uid(pod));
    }

    private JsonNode pods() {
        return ground.get("pods", "-l", "kvorum.dev/cluster=" + cluster).path("items");
    }

    private static String uid(JsonNode pod) {
        return pod.at("/metadata/uid").asText();
    }
}
