package dev.kvorum.e2e.ground;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Installs this checkout's operator on a Kubernetes cluster, and looks up the pods of the operator and of the store's
 * nodes with kubectl.
 */
final class Installation {

    private static final String FORWARDED = "127.3.1.1";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Kubectl kubectl;
    private final Delivery delivery;
    private final Function<Node, String> door;

    /**
     * Prepares the installation; nothing is installed before {@link #install}.
     *
     * @param door gives the address at which tests can reach a node
     */
    Installation(Kubectl kubectl, Delivery delivery, Function<Node, String> door) {
        this.kubectl = kubectl;
        this.delivery = delivery;
        this.door = door;
    }

    /** The image archives that tests need: node, operator and, if busybox is installed, a client. */
    static List<Path> images(Path home) {
        List<Path> images = new ArrayList<>(Release.at(home).images());
        if (ClientImage.busybox().isPresent()) {
            images.add(ClientImage.make(home.resolve("e2e/target/client-image")));
        }
        return images;
    }

    void install() {
        if (!kubectl.run("get", "kvclusters", "--all-namespaces", "-o", "name")
                .out()
                .isBlank()) {
            throw new AssertionError("this cluster has KVClusters already; the tests want one of their own");
        }
        delivery.install();
        System.out.println("the operator came with " + delivery);
    }

    /**
     * Deletes the KVClusters with their volume claims, and uninstalls the operator. It does not wait, so Kubernetes may
     * finish the deletion after this JVM has ended.
     */
    void remove() {
        kubectl.run("delete", "kvclusters", "--all", "--wait=false");
        kubectl.run("delete", "pvc,secret", "-l", "app.kubernetes.io/name=kvorum", "--wait=false");
        delivery.remove();
    }

    Shell.Result kubectl(String... arguments) {
        return kubectl.run(arguments);
    }

    PortForward forward(String namespace, String target) {
        return PortForward.open(kubectl, FORWARDED, List.of("-n", namespace, target, "8080", "6379"));
    }

    PodLog follow(String namespace, String pod) {
        return PodLog.follow(kubectl, namespace, pod);
    }

    List<Node> nodes(String cluster) {
        List<Node> nodes = new ArrayList<>();
        String pods = kubectl.run(
                        "get",
                        "pods",
                        "-l",
                        "app.kubernetes.io/name=kvorum,kvorum.dev/cluster=" + cluster,
                        "-o",
                        "json")
                .mustSucceed()
                .out();
        for (JsonNode pod : Ground.json(pods).get("items")) {
            node(pod).ifPresent(nodes::add);
        }
        nodes.sort(Comparator.comparing(Node::name));
        return nodes;
    }

    /** The node that runs in the pod of this name now, if any. */
    Optional<Node> node(String name) {
        Shell.Result found = kubectl.run("get", "pod", name, "-o", "json");
        return found.code() == 0 ? node(Ground.json(found.out())) : Optional.empty();
    }

    private Optional<Node> node(JsonNode pod) {
        JsonNode container = pod.at("/status/containerStatuses/0");
        String address = pod.at("/status/podIP").asText();
        if (!container.path("state").has("running") || address.isEmpty()) {
            return Optional.empty();
        }
        Node node = new Node(
                pod.at("/metadata/name").asText(), container.path("containerID").asText(), address);
        return Optional.of(new Node(node.name(), node.process(), door.apply(node)));
    }

    long startedMs(Node node) {
        String at = kubectl.run(
                        "get",
                        "pod",
                        node.name(),
                        "-o",
                        "jsonpath={.status.containerStatuses[0].state.running.startedAt}")
                .mustSucceed()
                .out();
        return Instant.parse(at).toEpochMilli();
    }

    /** The name of the operator pod that holds the leader Lease, or "" if no existing pod holds it. */
    String leader() {
        String holder = kubectl.run(
                        "get",
                        "lease",
                        Delivery.RELEASE,
                        "-n",
                        Delivery.NAMESPACE,
                        "-o",
                        "jsonpath={.spec.holderIdentity}")
                .out()
                .strip();
        boolean there = !holder.isEmpty()
                && kubectl.run("get", "pod", holder, "-n", Delivery.NAMESPACE).code() == 0;
        return there ? holder : "";
    }

    void configure(String... variables) {
        String deployment = "deployment/" + Delivery.RELEASE;
        Stream<String> command = Stream.of("set", "env", deployment, "-n", Delivery.NAMESPACE);
        kubectl.run(Stream.concat(command, Stream.of(variables)).toArray(String[]::new))
                .mustSucceed();
        kubectl.run("rollout", "status", deployment, "-n", Delivery.NAMESPACE, "--timeout=120s")
                .mustSucceed();
    }

    void killLeader() {
        String leader = Awaitility.await().atMost(LIMIT).until(this::leader, name -> !name.isEmpty());
        kubectl.run("delete", "pod", leader, "-n", Delivery.NAMESPACE, "--grace-period=0", "--force", "--wait=false")
                .mustSucceed();
    }
}
