package dev.kvorum.e2e.ground;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A ground is the Kubernetes cluster on which end-to-end tests run. It has the operator. All methods block. Those that
 * need an {@link Ability} throw if the ground lacks it.
 */
public interface Ground extends AutoCloseable {

    ObjectMapper JSON = new ObjectMapper();
    Duration LOOK_AGAIN = Duration.ofMillis(200);

    /** The root directory of this checkout. */
    Path home();

    Shell.Result kubectl(String... arguments);

    /** Runs the command {@code kvorum} of this checkout against this cluster. */
    Shell.Result kvorum(String... arguments);

    /** Runs kubectl, which must succeed, and returns its standard output. */
    default String run(String... arguments) {
        return kubectl(arguments).outOrFail();
    }

    /** What {@code kubectl get} finds, as JSON. */
    default JsonNode get(String... arguments) {
        return json(getAs("json", arguments).outOrFail());
    }

    /** What the JSONPath template selects from the result of {@code kubectl get}. */
    default String read(String template, String... arguments) {
        return getAs("jsonpath=" + template, arguments).outOrFail();
    }

    /** Like {@link #read}, but does not fail if kubectl does, as for an object that is not there yet. */
    default String peek(String template, String... arguments) {
        return getAs("jsonpath=" + template, arguments).out();
    }

    private Shell.Result getAs(String format, String... arguments) {
        return kubectl(Stream.of(List.of("get"), List.of(arguments), List.of("-o", format))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    /** Applies a JSON merge patch to the spec of a KVCluster. The JSON may use single quotes instead of double ones. */
    default void patchSpec(String cluster, String spec, String... options) {
        String patch = ("{'spec':" + spec + "}").replace('\'', '"');
        run(Stream.concat(Stream.of("patch", "kvc/" + cluster, "--type=merge", "-p", patch), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Applies one operation of a JSON Patch, which may also use single quotes. */
    default void edit(String object, String operation) {
        run("patch", object, "--type=json", "-p", "[" + operation.replace('\'', '"') + "]");
    }

    /** Runs helm against this cluster. Needs {@link Ability#CHART}. */
    default Shell.Result helm(String... arguments) {
        throw lacks(Ability.CHART);
    }

    /** Upgrades the operator's Helm release to the chart of a checkout, and waits for it. */
    default void upgradeOperator(Path checkout, String option) {
        String chart = checkout.resolve("charts/kvorum-operator").toString();
        helm("upgrade", Delivery.RELEASE, chart, "-n", Delivery.NAMESPACE, option, "--wait")
                .mustSucceed();
    }

    /** Puts the image of this archive onto all hosts. Needs {@link Ability#LOAD_IMAGES}. */
    default void load(Path archive) {
        throw lacks(Ability.LOAD_IMAGES);
    }

    /** The {@link #plainExample} as most tests need it: open to anonymous clients, and with a quorum bucket. */
    default String example(String cluster, int replicas) {
        return opened(plainExample(cluster, replicas));
    }

    /** The example KVCluster manifest that suits this ground, with this name and size, and without any security. */
    default String plainExample(String cluster, int replicas) {
        try {
            return Files.readString(home().resolve("examples").resolve(exampleFile()))
                    .replace("name: demo", "name: " + cluster)
                    .replaceFirst("replicas: 3", "replicas: " + replicas)
                    .replaceFirst("  security: .*\n", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives the KVCluster of a manifest anonymous clients and a quorum bucket, unless it says otherwise. */
    static String opened(String manifest) {
        String security = manifest.contains("\n  security:") ? "" : "  security: {tls: Optional, anonymous: true}\n";
        String buckets = manifest.contains("\n  buckets:") ? "" : "  buckets:\n  - name: default\n";
        return manifest.replaceFirst("(?m)^spec:\n", "$0" + security + buckets);
    }

    /** The name of that example. Most grounds have hosts in three zones. */
    default String exampleFile() {
        return "kvcluster.yaml";
    }

    default void apply(String manifest, String... options) {
        try {
            Path file = Files.createTempFile("kvorum-e2e-", ".yaml");
            Files.writeString(file, manifest);
            run(Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                    .toArray(String[]::new));
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies one of Kvorum's custom resources. The spec is the inside of a YAML flow mapping. */
    default void declare(String kind, String name, String spec, String... options) {
        apply("""
                apiVersion: kvorum.dev/v1alpha1
                kind: %s
                metadata: {name: %s}
                spec: {%s}
                """.formatted(kind, name, spec), options);
    }

    /**
     * Deletes a namespace if it exists, and waits until it is gone. Kubernetes looks at a namespace with pods again
     * only after half their grace period, or when the namespace changes. So this method keeps changing it.
     */
    default void deleteNamespace(String name) {
        run("delete", "namespace", name, "--ignore-not-found", "--wait=false");
        Awaitility.await("namespace " + name + " is gone")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> kubectl("annotate", "namespace", name, "--overwrite", "polled=" + System.nanoTime())
                        .err()
                        .contains("NotFound"));
    }

    /**
     * Forwards the HTTP and Redis ports of a pod or Service to a loopback address, with {@code kubectl port-forward}.
     * Needs {@link Ability#CONTAINERS}.
     */
    default PortForward forward(String namespace, String target) {
        throw lacks(Ability.CONTAINERS);
    }

    /** Follows a pod's log from its beginning. Needs {@link Ability#CONTAINERS}. */
    default PodLog follow(String namespace, String pod) {
        throw lacks(Ability.CONTAINERS);
    }

    /** The store's nodes that are running now in the KVCluster of this name, sorted by pod name. */
    List<Node> nodes(String cluster);

    /** The node after a restart: the same pod name with a new process. Empty if it has not restarted yet. */
    Optional<Node> successor(Node former);

    /** When the node's process started, in milliseconds since 1970. */
    long startedMs(Node node);

    /** Sends a signal to the processes of all these nodes at once. Needs {@link Ability#KILL_NODE}. */
    default void signal(String name, List<Node> nodes) {
        throw lacks(Ability.KILL_NODE);
    }

    /** Kills all these nodes at once. Needs {@link Ability#KILL_NODE}. */
    default void kill(List<Node> nodes) {
        signal("KILL", nodes);
    }

    /** Sends SIGTERM to the node. Needs {@link Ability#KILL_NODE}. */
    default void askToEnd(Node node) {
        signal("TERM", List.of(node));
    }

    /** Suspends the node's process until {@link #thaw}. Needs {@link Ability#FREEZE_NODE}. */
    default void freeze(Node node) {
        signal("STOP", List.of(node));
    }

    default void thaw(Node node) {
        signal("CONT", List.of(node));
    }

    default void freezeFor(Node node, Duration time) {
        freeze(node);
        try {
            Pause.of(time);
        } finally {
            thaw(node);
        }
    }

    /** Kills everything in the zone, and keeps it down until {@link #bringBack}. Needs {@link Ability#ZONE_AWAY}. */
    default void takeAway(String zone) {
        throw lacks(Ability.ZONE_AWAY);
    }

    default void bringBack(String zone) {
        throw lacks(Ability.ZONE_AWAY);
    }

    default void takeAwayFor(String zone, Duration time) {
        takeAway(zone);
        try {
            Pause.of(time);
        } finally {
            bringBack(zone);
        }
    }

    /**
     * Cuts the zone off from other zones and the control plane, but not from the test. Needs {@link Ability#PARTITION}.
     */
    default void cutOff(String zone) {
        throw lacks(Ability.PARTITION);
    }

    /** Restores the network between all zones after {@link #cutOff}. */
    default void heal() {
        throw lacks(Ability.PARTITION);
    }

    /** Restarts every kubelet in the zone. Needs {@link Ability#RESTART_KUBELET}. */
    default void restartKubelet(String zone) {
        throw lacks(Ability.RESTART_KUBELET);
    }

    /** The Kubernetes nodes, for faults that last until the result is closed. Needs {@link Ability#HOSTS}. */
    default Hosts hosts() {
        throw lacks(Ability.HOSTS);
    }

    /** Identifies the pod or process of the leading operator; empty while none leads. */
    String operator();

    /**
     * Restarts the operators with these changes to their environment, each {@code NAME=VALUE} or {@code NAME-}. Needs
     * {@link Ability#CONTAINERS}.
     */
    default void configureOperator(String... variables) {
        throw lacks(Ability.CONTAINERS);
    }

    /** Kills the leading operator without letting it shut down. Needs {@link Ability#KILL_OPERATOR}. */
    void killOperator();

    @Override
    void close();

    default List<String> addresses(String cluster) {
        return nodes(cluster).stream().map(Node::address).toList();
    }

    /** The addresses at which test clients should reach the KVCluster; they stay valid when its pods are replaced. */
    default List<String> doors(String cluster) {
        return addresses(cluster);
    }

    /** Waits until the KVCluster has the condition Ready for the current generation of its spec. */
    default void awaitReady(String cluster, Duration limit) {
        run("wait", "--for=condition=Ready", "kvc/" + cluster, "--timeout=" + limit.toSeconds() + "s");
    }

    /**
     * Waits until the node has restarted, and its pod and the cluster are ready. The cluster's status alone would not
     * do: it is stale right after a node ends.
     */
    default Node awaitAnother(String cluster, Node former, Duration limit) {
        Node another = awaitSuccessor(former, limit);
        run("wait", "--for=condition=Ready", "pod/" + former.name(), "--timeout=" + limit.toSeconds() + "s");
        awaitReady(cluster, limit);
        // A port-forward ends if it is used before the node listens. Looking the node up again reopens it.
        return successor(former).orElse(another);
    }

    /** Waits until another operator than this one leads. */
    default void awaitOperatorAfter(String former, Duration limit) {
        Awaitility.await().atMost(limit).until(this::operator, now -> !now.isEmpty() && !now.equals(former));
    }

    default void awaitObject(String object, Duration limit) {
        Awaitility.await().atMost(limit).until(() -> kubectl("get", object).code() == 0);
    }

    default Node awaitSuccessor(Node former, Duration limit) {
        return Awaitility.await()
                .atMost(limit)
                .pollInterval(LOOK_AGAIN)
                .until(() -> successor(former), Optional::isPresent)
                .orElseThrow();
    }

    private static UnsupportedOperationException lacks(Ability ability) {
        return new UnsupportedOperationException("this ground cannot do that: " + ability.absence());
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException malformed) {
            throw new AssertionError("not JSON: " + text, malformed);
        }
    }
}
