package dev.kvorum.e2e.ground;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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

    /** Runs helm against this cluster. Needs {@link Ability#CHART}. */
    default Shell.Result helm(String... arguments) {
        throw lacks(Ability.CHART);
    }

    /** Puts the image of this archive onto all hosts. Needs {@link Ability#LOAD_IMAGES}. */
    default void load(Path archive) {
        throw lacks(Ability.LOAD_IMAGES);
    }

    /** The example KVCluster manifest that suits this ground, changed to the given name and size. */
    String example(String cluster, int replicas);

    default void apply(String manifest, String... options) {
        try {
            Path file = Files.createTempFile("kvorum-e2e-", ".yaml");
            Files.writeString(file, manifest);
            kubectl(Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                            .toArray(String[]::new))
                    .mustSucceed();
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Deletes a namespace if it exists, and waits until it is gone. Kubernetes looks at a namespace with pods again
     * only after half their grace period, or when the namespace changes. So this method keeps changing it.
     */
    default void deleteNamespace(String name) {
        kubectl("delete", "namespace", name, "--ignore-not-found", "--wait=false")
                .mustSucceed();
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

    /** Kills all these nodes at once. Needs {@link Ability#KILL_NODE}. */
    default void kill(List<Node> nodes) {
        throw lacks(Ability.KILL_NODE);
    }

    /** Sends SIGTERM to the node. Needs {@link Ability#KILL_NODE}. */
    default void askToEnd(Node node) {
        throw lacks(Ability.KILL_NODE);
    }

    /** Suspends the node's process until {@link #thaw}. Needs {@link Ability#FREEZE_NODE}. */
    default void freeze(Node node) {
        throw lacks(Ability.FREEZE_NODE);
    }

    default void thaw(Node node) {
        throw lacks(Ability.FREEZE_NODE);
    }

    /** Kills everything in the zone, and keeps it down until {@link #bringBack}. Needs {@link Ability#ZONE_AWAY}. */
    default void takeAway(String zone) {
        throw lacks(Ability.ZONE_AWAY);
    }

    default void bringBack(String zone) {
        throw lacks(Ability.ZONE_AWAY);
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
        kubectl("wait", "--for=condition=Ready", "kvc/" + cluster, "--timeout=" + limit.toSeconds() + "s")
                .mustSucceed();
    }

    /**
     * Waits until the node has restarted, and its pod and the cluster are ready. The cluster's status alone would not
     * do: it is stale right after a node ends.
     */
    default Node awaitAnother(String cluster, Node former, Duration limit) {
        Node another = awaitSuccessor(former, limit);
        kubectl("wait", "--for=condition=Ready", "pod/" + former.name(), "--timeout=" + limit.toSeconds() + "s")
                .mustSucceed();
        awaitReady(cluster, limit);
        return another;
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
