package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.soak.Timeline;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Injects one fault at a time, and tells its own kills from crashes. Every kind occurs once before any occurs again.
 * The seed fixes their order, and what is drawn for each.
 */
final class SoakFaults {

    private enum Kind {
        KILL("kill -9 of a node"),
        KILL_MANY("kill -9 of two zones"),
        KILL_OPERATOR("kill -9 of the operator"),
        PAUSE("pause"),
        ISOLATION("isolation of a zone"),
        PARTITION("partition between two zones"),
        FULL_DISK("full disk"),
        ROLLING_RESTART("rolling restart");

        private final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    private final Ground ground;
    private final SoakCluster cluster;
    private final Timeline timeline;
    private final SplittableRandom seeds;
    private final List<Kind> due = new ArrayList<>();
    private final Map<String, Integer> killsByPodUid = new HashMap<>();
    private final Set<String> retiredPodUids = new HashSet<>();
    private String operator;
    private int count;

    SoakFaults(Ground ground, SoakCluster cluster, Timeline timeline, long seed) {
        this.ground = ground;
        this.cluster = cluster;
        this.timeline = timeline;
        this.seeds = new SplittableRandom(seed);
        this.operator = ground.operator();
    }

    int count() {
        return count;
    }

    /** Returns when the fault has ended, and all nodes are ready again. */
    void injectNext() {
        if (due.isEmpty()) {
            due.addAll(List.of(Kind.values()));
            Collections.shuffle(due, seeds);
        }
        Kind kind = due.removeLast();
        double from = timeline.now();
        System.out.printf("%5.0f s: %s, at %s%n", from, kind.title, Instant.now());
        String detail = "did not end";
        try {
            detail = inject(kind, seeds.split());
        } finally {
            timeline.addFault(from, kind.title, detail);
            System.out.printf("%5.0f s:   %s%n", timeline.now(), detail);
        }
        count++;
        SoakCluster.await(
                "all nodes are ready", () -> cluster.findNodes().stream().allMatch(cluster::isReady));
        SoakCluster.await("all nodes serve", () -> cluster.findNodes().stream().allMatch(cluster::serves));
        assertNoCrash();
    }

    /** Kubernetes counts a restart when a container ends by itself or is killed, but not when its pod is deleted. */
    void assertNoCrash() {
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

    private String inject(Kind kind, SplittableRandom random) {
        List<Node> all = cluster.findNodes();
        List<Node> mortal = all.stream()
                .filter(node -> !node.name().equals(cluster.survivor()))
                .toList();
        List<String> zones = new ArrayList<>(SoakCluster.ZONES);
        Collections.shuffle(zones, random);
        Duration time = Duration.ofMillis(random.nextLong(500, 20_000));
        return switch (kind) {
            case KILL -> kill(List.of(mortal.get(random.nextInt(mortal.size()))));
            case KILL_MANY -> kill(in(all, SoakCluster.ZONES.subList(1, 3)));
            case KILL_OPERATOR -> killOperator();
            case PAUSE -> pause(all.get(random.nextInt(all.size())), time);
            case ISOLATION -> separate(in(all, zones.subList(0, 1)), in(all, zones.subList(1, 3)), time);
            case PARTITION -> separate(in(all, zones.subList(0, 1)), in(all, zones.subList(1, 2)), time);
            case FULL_DISK ->
                fill(cluster.firstNodeOf(zones.getFirst()), random.nextInt(3) * 60L, time.plusSeconds(10));
            case ROLLING_RESTART -> restartInTurn(mortal);
        };
    }

    private String kill(List<Node> victims) {
        assertNoCrash();
        for (JsonNode pod : pods()) {
            if (victims.stream()
                    .anyMatch(victim -> victim.name().equals(Node.of(pod).name()))) {
                killsByPodUid.merge(uid(pod), 1, Integer::sum);
            }
        }
        victims.forEach(victim -> process(victim).ifPresent(ProcessHandle::destroyForcibly));
        victims.forEach(this::awaitReplaced);
        return names(victims);
    }

    private String killOperator() {
        ground.killOperator();
        ground.awaitOperatorAfter(operator, SoakCluster.LIMIT);
        operator = ground.operator();
        return "the operator";
    }

    /** A node that is leaving the cluster may end at any moment, so a signal may find no process. */
    private String pause(Node node, Duration time) {
        Shell.run("kill", "-STOP", node.process());
        try {
            Pause.of(time);
        } finally {
            Shell.run("kill", "-CONT", node.process());
        }
        return node.name() + " for " + time.toMillis() + " ms";
    }

    private String separate(List<Node> oneSide, List<Node> otherSide, Duration time) {
        try (var _ = new LoopbackFilter(oneSide, otherSide)) {
            Pause.of(time);
        }
        return names(oneSide) + " from " + names(otherSide) + " for " + time.toMillis() + " ms";
    }

    private String fill(String node, long freeMib, Duration time) {
        LoopVolume volume = Objects.requireNonNull(cluster.volumes().get(node));
        try {
            volume.leaveFree(freeMib << 20);
            Pause.of(time);
        } finally {
            volume.free();
        }
        return node + " with " + freeMib + " MiB free for " + time.toMillis() + " ms";
    }

    /** The operator's own rolling restart would not spare the survivor. */
    private String restartInTurn(List<Node> nodes) {
        for (Node node : nodes) {
            assertNoCrash();
            ground.run("delete", "pod/" + node.name(), "--wait=false", "--ignore-not-found");
            awaitReplaced(node);
        }
        return names(nodes);
    }

    /** Waits until the node is ready in another process, or a scale-down has removed its pod. */
    private void awaitReplaced(Node former) {
        SoakCluster.await(former.name() + " is back", () -> {
            var successor = cluster.findNodes().stream()
                    .filter(node -> node.name().equals(former.name()))
                    .findFirst();
            return successor.isPresent()
                    ? !successor.get().equals(former) && cluster.isReady(successor.get())
                    : isScaledAway(former);
        });
    }

    private boolean isScaledAway(Node node) {
        int dash = node.name().lastIndexOf('-');
        return ground.get("statefulset/" + node.name().substring(0, dash))
                        .at("/spec/replicas")
                        .asInt()
                <= Integer.parseInt(node.name().substring(dash + 1));
    }

    private JsonNode pods() {
        return ground.get("pods", "-l", "kvorum.dev/cluster=" + cluster.name()).path("items");
    }

    private static Optional<ProcessHandle> process(Node node) {
        return ProcessHandle.of(Long.parseLong(node.process()));
    }

    private static String uid(JsonNode pod) {
        return pod.at("/metadata/uid").asText();
    }

    private static List<Node> in(List<Node> nodes, List<String> zones) {
        return nodes.stream().filter(node -> zones.contains(node.zone())).toList();
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).collect(Collectors.joining(", "));
    }
}
