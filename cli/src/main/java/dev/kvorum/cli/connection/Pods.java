package dev.kvorum.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.kube.Tunnel;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The way through Kubernetes: a tunnel to each pod that is asked, with credentials from the cluster's Secrets. */
final class Pods implements Route {

    private static final long LIST_LIFE_NS = 3_000_000_000L;
    private static final List<Integer> PORTS =
            Stream.of(Port.values()).map(port -> port.number).toList();

    private final Resources resources;
    private final Given given;
    private final Map<String, Line> lines = new ConcurrentHashMap<>();
    private volatile Secrets secrets;
    private List<JsonNode> pods = List.of();
    private long listedNs;

    Pods(Resources resources, Given given) {
        this.resources = resources;
        this.given = given;
        this.secrets = new Secrets(resources, given);
    }

    /** The tunnel to one pod. It has its own lock, so that a silent pod holds up no other. */
    private final class Line {
        private @Nullable Tunnel tunnel;

        synchronized int localPort(String pod, Port port) throws IOException {
            if (tunnel == null || !tunnel.isOpen()) {
                close();
                tunnel = resources.api().forward(resources.namespace(), pod, PORTS);
            }
            return tunnel.localPort(port.number);
        }

        synchronized void close() {
            if (tunnel != null) {
                tunnel.close();
            }
        }
    }

    @Override
    public Optional<Resources> resources() {
        return Optional.of(resources);
    }

    private synchronized List<JsonNode> pods() {
        if (pods.isEmpty()) {
            pods = resources.list(Kind.PODS);
            listedNs = System.nanoTime();
        }
        return pods;
    }

    private synchronized List<JsonNode> recentPods() {
        if (System.nanoTime() - listedNs > LIST_LIFE_NS) {
            pods = List.of();
        }
        return pods();
    }

    @Override
    public List<String> entries(Port port) {
        List<String> entries = pods().stream()
                .filter(pod -> !Json.text(pod, "status", "podIP").isEmpty())
                .sorted(Comparator.comparing((JsonNode pod) -> !Resources.isReady(pod))
                        .thenComparing(Resources::nameOf))
                .map(Resources::nameOf)
                .toList();
        if (entries.isEmpty()) {
            forget();
            String why = Json.text(Resources.condition(resources.cluster(), "Ready"), "message");
            throw new FailedException(("no node is running. " + why).strip());
        }
        return entries;
    }

    @Override
    public List<String> nodes(Connection connection) {
        List<String> names =
                recentPods().stream().map(Resources::nameOf).sorted().toList();
        lines.keySet().stream().filter(name -> !names.contains(name)).forEach(this::hangUp);
        return names;
    }

    @Override
    public Endpoint endpoint(String node, Port port) throws IOException {
        String address = address(pods(), node)
                .or(() -> address(recentPods(), node))
                .orElseThrow(() -> new IOException("its pod is not running"));
        String name = node + "." + resources.name() + "-nodes." + resources.namespace() + ".svc";
        Optional<Tls> tls = secrets.tls(port);
        // Only the stand-in gives its pods such addresses, and it cannot forward ports.
        return address.startsWith("127.")
                ? new Endpoint(address, port.number, tls, name)
                : new Endpoint(
                        "127.0.0.1",
                        lines.computeIfAbsent(node, _ -> new Line()).localPort(node, port),
                        tls,
                        name);
    }

    private static Optional<String> address(List<JsonNode> pods, String node) {
        return pods.stream()
                .filter(pod -> Resources.nameOf(pod).equals(node))
                .map(pod -> Json.text(pod, "status", "podIP"))
                .filter(address -> !address.isEmpty())
                .findFirst();
    }

    @Override
    public Login login() {
        return secrets.login();
    }

    @Override
    public boolean hasCertificate() {
        return given.hasCertificate();
    }

    @Override
    public boolean presumesUser() {
        return secrets.presumesUser();
    }

    @Override
    public String authorization(Port port) {
        String bearer = port == Port.ADMIN ? secrets.bearer() : "";
        // The first user has no admin role, and its refusal would hide that the token is missing.
        return bearer.isEmpty() && !(port == Port.ADMIN && presumesUser()) ? login().authorization() : bearer;
    }

    @Override
    public String loginAdvice(Port port) {
        return secrets.advice(port);
    }

    @Override
    public synchronized void forget() {
        pods = List.of();
        secrets = new Secrets(resources, given);
    }

    @Override
    public void hangUp(String node) {
        Optional.ofNullable(lines.get(node)).ifPresent(Line::close);
    }

    @Override
    public void close() {
        lines.values().forEach(Line::close);
    }
}
