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
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A ground on which the tests install this checkout's operator. It looks up the pods of the operator and of the
 * store's nodes with kubectl.
 */
interface InstalledGround extends Ground {

    String FORWARDED = "127.3.1.1";
    Duration LEADER_LIMIT = Duration.ofMinutes(3);

    Kubectl cli();

    /** The address at which tests can reach a node. */
    String door(Node node);

    /** The image archives that tests need: node, operator and, if busybox is installed, a client. */
    static List<Path> images(Path home) {
        List<Path> images = new ArrayList<>(Release.at(home).images());
        if (ClientImage.busybox().isPresent()) {
            images.add(ClientImage.make(home.resolve("e2e/target/client-image")));
        }
        return images;
    }

    default void install(Delivery delivery) {
        if (!kubectl("get", "kvclusters", "--all-namespaces", "-o", "name")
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
    default void remove(Delivery delivery) {
        kubectl("delete", "kvclusters", "--all", "--wait=false");
        kubectl("delete", "pvc,secret", "-l", "app.kubernetes.io/name=kvorum", "--wait=false");
        delivery.remove();
    }

    @Override
    default Shell.Result kubectl(String... arguments) {
        return cli().run(arguments);
    }

    /** The first call may have to build the command. */
    @Override
    default Shell.Result kvorum(String... arguments) {
        return Shell.of(home().resolve("kvorum").toString())
                .arguments(arguments)
                .arguments("--kubeconfig", cli().kubeconfig().toString())
                .runWithin(Duration.ofMinutes(5));
    }

    @Override
    default PortForward forward(String namespace, String target) {
        return PortForward.open(cli(), FORWARDED, List.of("-n", namespace, target, "8080", "6379"));
    }

    @Override
    default PodLog follow(String namespace, String pod) {
        return PodLog.follow(cli(), namespace, pod);
    }

    @Override
    default List<Node> nodes(String cluster) {
        List<Node> nodes = new ArrayList<>();
        String selector = "app.kubernetes.io/name=kvorum,kvorum.dev/cluster=" + cluster;
        for (JsonNode pod : get("pods", "-l", selector).get("items")) {
            node(pod).ifPresent(nodes::add);
        }
        nodes.sort(Comparator.comparing(Node::name));
        return nodes;
    }

    @Override
    default Optional<Node> successor(Node former) {
        Shell.Result found = kubectl("get", "pod", former.name(), "-o", "json");
        Optional<Node> now = found.code() == 0 ? node(Ground.json(found.out())) : Optional.empty();
        return now.filter(node -> !node.process().equals(former.process()));
    }

    private Optional<Node> node(JsonNode pod) {
        Node node = Node.of(pod);
        boolean isRunning = pod.at("/status/containerStatuses/0/state").has("running")
                && !node.address().isEmpty();
        return isRunning ? Optional.of(new Node(node.name(), node.process(), door(node))) : Optional.empty();
    }

    @Override
    default long startedMs(Node node) {
        String at = read("{.status.containerStatuses[0].state.running.startedAt}", "pod", node.name());
        return Instant.parse(at).toEpochMilli();
    }

    /** The name of the operator pod that holds the leader Lease, or "" if no existing pod holds it. */
    @Override
    default String operator() {
        String holder = peek("{.spec.holderIdentity}", "lease", Delivery.RELEASE, "-n", Delivery.NAMESPACE)
                .strip();
        boolean there = !holder.isEmpty()
                && kubectl("get", "pod", holder, "-n", Delivery.NAMESPACE).code() == 0;
        return there ? holder : "";
    }

    @Override
    default void configureOperator(String... variables) {
        String deployment = "deployment/" + Delivery.RELEASE;
        Stream<String> command = Stream.of("set", "env", deployment, "-n", Delivery.NAMESPACE);
        run(Stream.concat(command, Stream.of(variables)).toArray(String[]::new));
        run("rollout", "status", deployment, "-n", Delivery.NAMESPACE, "--timeout=120s");
    }

    @Override
    default void killOperator() {
        String leader = Awaitility.await().atMost(LEADER_LIMIT).until(this::operator, name -> !name.isEmpty());
        run("delete", "pod", leader, "-n", Delivery.NAMESPACE, "--grace-period=0", "--force", "--wait=false");
    }
}
