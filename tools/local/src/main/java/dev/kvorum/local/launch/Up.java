package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.kubelet.Children;
import dev.kvorum.local.kubelet.Children.Child;
import dev.kvorum.local.objects.Conditions;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.testkit.Shell;
import dev.kvorum.testkit.StallDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code ./kvorum up}: starts the local cluster if it does not run, creates a KVCluster if there is none, and
 * waits until it is Ready.
 */
final class Up {

    private static final String CLUSTERS = "/apis/kvorum.dev/v1alpha1/kvclusters";

    private final Home home;
    private final @Nullable Manifest given;
    private final ApiClient api;
    private final Progress progress = new Progress();
    private final Patience patience = new Patience(System::nanoTime);
    private final Endings endings = new Endings();

    /** A KVCluster that is Ready, and the report of one of its nodes. */
    private record Ready(JsonNode cluster, JsonNode report) {}

    Up(Home home, @Nullable Manifest given) {
        this.given = given;
        this.home = home;
        this.api = new ApiClient(home, StallDetector.MAX_STALL);
    }

    int run() throws IOException, InterruptedException {
        Builds.find(home);
        Process started = null;
        if (!api.answers() || home.children().running(Status.STAND_IN).isEmpty()) {
            // If an earlier run was killed, its nodes may still be alive and hold their addresses and data directories.
            new Down(home).endAll();
            started = spawn();
        }
        awaitApi(started);
        progress.done("API server at http://127.0.0.1:" + home.port());
        apply();
        Ready ready = awaitReady(started);
        progress.clear();
        Greeting.print(home, ready.cluster, ready.report, addresses(ready.cluster), progress.elapsedText());
        return 0;
    }

    private Process spawn() throws IOException {
        List<String> command = home.children().java(Status.STAND_IN, "127.0.0.1");
        command.addAll(List.of(
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dkvorum.home=" + home.checkout(),
                "-Djava.util.logging.SimpleFormatter.format=%1$tFT%1$tT.%1$tL %4$s %3$s: %5$s%6$s%n",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.kvorum.local.Main",
                "serve"));
        return Children.inBackground(command, home.standInLog())
                .directory(home.checkout().toFile())
                .start();
    }

    private void awaitApi(@Nullable Process started) throws InterruptedException {
        while (!api.answers()) {
            requireAlive(started);
            pause("starting the API server");
        }
    }

    /** Applies the given manifest. Without one, creates the example KVCluster unless some KVCluster exists. */
    private void apply() throws IOException, InterruptedException {
        if (given == null && !api.list(CLUSTERS).isEmpty()) {
            return;
        }
        Manifest manifest = given == null ? Manifest.read(home.example()) : given;
        if (Shell.has("kubectl")) {
            kubectlApply(manifest.file());
        } else {
            manifest.apply(api);
        }
        progress.done("applied " + (given == null ? home.checkout().relativize(manifest.file()) : manifest.file()));
    }

    private void kubectlApply(Path file) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("kubectl", "apply", "-f", file.toString()).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", home.kubeconfig().toString());
        builder.environment()
                .put("KUBECACHEDIR", home.state().resolve("kubectl").toString());
        Process kubectl = builder.start();
        String said = new String(kubectl.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        if (kubectl.waitFor() != 0) {
            throw new FailedException("kubectl apply -f " + file + " failed: " + said.strip());
        }
    }

    private Ready awaitReady(@Nullable Process started) throws IOException, InterruptedException {
        while (true) {
            requireAlive(started);
            List<JsonNode> pods = api.list("/api/v1/pods");
            List<JsonNode> clusters = api.list(CLUSTERS);
            JsonNode cluster = clusters.stream()
                    .filter(candidate ->
                            Meta.name(candidate).equals(given == null ? "demo" : Meta.name(given.cluster())))
                    .findFirst()
                    .orElseGet(clusters::getFirst);
            patience.noteCluster(cluster, pods);
            boolean operatorReady = tellProgress(pods);
            Optional<JsonNode> report =
                    operatorReady && isReady(cluster, pods) ? servingReport(cluster) : Optional.empty();
            if (report.isPresent()) {
                return new Ready(cluster, report.get());
            }
            requireHope(pods, cluster);
            pause("waiting for KVCluster " + Meta.name(cluster) + " to be Ready");
        }
    }

    /** The report of a node, once all serve the buckets of the manifest. */
    private Optional<JsonNode> servingReport(JsonNode cluster) {
        Manifest manifest = given;
        Predicate<Resources> isMeant = each ->
                each.name().equals(Meta.name(cluster)) && each.namespace().equals(Meta.namespace(cluster));
        return NodeReports.of(home, isMeant)
                .filter(reports -> manifest == null || reports.stream().allMatch(manifest::isInForce))
                .flatMap(reports -> reports.stream().findFirst());
    }

    private boolean tellProgress(List<JsonNode> pods) throws InterruptedException {
        Optional<Child> operator = home.children().running(OperatorProcess.NAME);
        boolean ready = operator.isPresent() && api.isReady(operator.get().address());
        if (ready) {
            progress.done("operator, pid " + operator.get().process().pid());
        }
        for (JsonNode pod : pods) {
            if (Conditions.isTrue(pod, "Ready")) {
                progress.done("node " + Meta.name(pod) + " at " + Json.text(pod, "status", "podIP"));
            }
        }
        return ready;
    }

    /**
     * Whether the KVCluster and all its pods are Ready. Its own status is not enough, because that may have been stored
     * before the local cluster was last stopped.
     */
    private static boolean isReady(JsonNode cluster, List<JsonNode> pods) {
        List<JsonNode> own = pods.stream().filter(pod -> isOf(cluster, pod)).toList();
        boolean observed = cluster.at("/metadata/generation").equals(cluster.at("/status/observedGeneration"));
        return observed
                && Conditions.isTrue(cluster, "Ready")
                && !own.isEmpty()
                && own.stream().allMatch(pod -> Conditions.isTrue(pod, "Ready"));
    }

    private static boolean isOf(JsonNode cluster, JsonNode pod) {
        return Meta.namespace(pod).equals(Meta.namespace(cluster))
                && Meta.name(pod).startsWith(Meta.name(cluster) + "-");
    }

    private List<String> addresses(JsonNode cluster) throws IOException, InterruptedException {
        return api.list("/api/v1/pods").stream()
                .filter(pod -> isOf(cluster, pod))
                .map(pod -> Json.text(pod, "status", "podIP"))
                .sorted()
                .toList();
    }

    private void requireAlive(@Nullable Process started) {
        boolean isGone = started != null
                && !started.isAlive()
                && home.children().running(Status.STAND_IN).isEmpty();
        if (isGone) {
            throw new FailedException("the local API server exited; see " + home.standInLog());
        }
    }

    private void requireHope(List<JsonNode> pods, JsonNode cluster) {
        for (JsonNode condition : cluster.at("/status/conditions")) {
            if (Json.text(condition, "reason").equals("KeysElsewhere")
                    && condition.path("observedGeneration").equals(cluster.at("/metadata/generation"))) {
                throw new FailedException(
                        Json.text(condition, "message") + ", or delete all data with ./kvorum down --purge");
            }
        }
        for (JsonNode pod : pods) {
            Optional<String> why = isOf(cluster, pod) ? endings.hopeless(pod) : Optional.empty();
            if (why.isPresent()) {
                throw new FailedException(why.get() + "; see " + home.layout().log(pod));
            }
        }
    }

    private void pause(String what) throws InterruptedException {
        progress.waiting(what);
        patience.pause(home);
    }
}
