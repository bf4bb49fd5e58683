package dev.kvorum.e2e.ground;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Runs tests on the stand-in, the small replacement for Kubernetes that {@code ./kvorum up} starts. Pods are processes,
 * and each zone is one host.
 */
public final class StandInGround implements Ground {

    /**
     * The address of the first node of the KVCluster {@code demo} that {@code ./kvorum up} starts. It is the same on
     * every computer.
     */
    public static final String FIRST_NODE = "127.1.1.1";

    private static final Pattern PROCESS =
            Pattern.compile(" -Dkvorum.local.home=(.*) -Dkvorum.local.name=(\\S+) -Dkvorum.local.address=(\\S+) ");
    private static final Duration UP_LIMIT = Duration.ofMinutes(3);
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(2);

    private final Path home;
    private final String upOutput;
    private final Duration upTook;

    StandInGround(Path home) {
        this.home = home;
        launcher("down", "--purge").mustSucceed();
        long beganNs = System.nanoTime();
        this.upOutput = command("up").runWithin(UP_LIMIT).mustSucceed().both();
        this.upTook = Duration.ofNanos(System.nanoTime() - beganNs);
    }

    @Override
    public Path home() {
        return home;
    }

    public String upOutput() {
        return upOutput;
    }

    public Duration upTook() {
        return upTook;
    }

    public Shell.Result launcher(String... arguments) {
        return command(arguments).runWithin(COMMAND_LIMIT);
    }

    @Override
    public Shell.Result kubectl(String... arguments) {
        return new Kubectl(home.resolve(".kvorum/kubeconfig")).run(arguments);
    }

    @Override
    public Shell.Result kvorum(String... arguments) {
        return launcher(arguments);
    }

    private Shell command(String... arguments) {
        return Shell.of(home + "/kvorum").arguments(arguments).environment(Map.of("NO_COLOR", "1"));
    }

    /**
     * The operator and node processes that {@code ./kvorum status} lists, ready or not. The list is missing when the
     * local API server is too busy to answer, so the command is repeated until it is there.
     */
    private JsonNode processes() {
        return Awaitility.await("status tells of the processes")
                .atMost(Duration.ofSeconds(30))
                .until(() -> status().get("processes"), Objects::nonNull);
    }

    private JsonNode status() {
        return Ground.json(launcher("status", "--output", "json").out());
    }

    @Override
    public List<Node> nodes(String cluster) {
        return started(name -> name.startsWith(cluster + "-zone-"));
    }

    private List<Node> started(Predicate<String> hasName) {
        List<Node> nodes = new ArrayList<>();
        for (JsonNode process : processes()) {
            String name = process.get("name").asText();
            if (hasName.test(name) && process.path("pid").asLong() > 0) {
                nodes.add(new Node(
                        name,
                        process.get("pid").asText(),
                        process.get("address").asText()));
            }
        }
        nodes.sort(Comparator.comparing(Node::name));
        return nodes;
    }

    @Override
    public Optional<Node> successor(Node former) {
        return running(former.name()).stream()
                .filter(node -> node.name().equals(former.name()) && pid(node) != pid(former))
                .findFirst();
    }

    /**
     * Finds the nodes whose names have this prefix in this machine's process list. Polling {@code ./kvorum status}
     * would take CPU from them.
     */
    public List<Node> running(String prefix) {
        List<Node> nodes = new ArrayList<>();
        ProcessHandle.allProcesses().forEach(process -> {
            Matcher line = PROCESS.matcher(process.info().commandLine().orElse(""));
            if (line.find()
                    && line.group(1).equals(home + "/.kvorum")
                    && line.group(2).startsWith(prefix)) {
                nodes.add(new Node(line.group(2), Long.toString(process.pid()), line.group(3)));
            }
        });
        nodes.sort(Comparator.comparing(Node::name));
        return nodes;
    }

    @Override
    public long startedMs(Node node) {
        return ProcessHandle.of(pid(node))
                .flatMap(handle -> handle.info().startInstant())
                .orElseThrow()
                .toEpochMilli();
    }

    @Override
    public void signal(String name, List<Node> nodes) {
        Shell.signal(name, nodes.stream().map(StandInGround::pid).toList());
    }

    @Override
    public void takeAway(String zone) {
        run("cordon", zone);
        kill(started(name -> name.contains("-" + zone + "-")));
    }

    @Override
    public void bringBack(String zone) {
        run("uncordon", zone);
    }

    @Override
    public String operator() {
        return running("operator").stream()
                .filter(process -> process.name().equals("operator"))
                .map(Node::process)
                .findFirst()
                .orElse("");
    }

    @Override
    public void killOperator() {
        Shell.signal("KILL", Long.parseLong(operator()));
    }

    private static long pid(Node node) {
        return Long.parseLong(node.process());
    }

    @Override
    public void close() {
        launcher("down", "--purge");
    }
}
