package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.kubelet.Children.Child;
import dev.kvorum.local.objects.Conditions;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.testkit.StallDetector;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** Decides how long {@code ./kvorum up} waits: as long as the start makes progress. */
final class Patience {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final StallDetector progress;

    Patience(LongSupplier clockNs) {
        this.progress = new StallDetector(clockNs);
    }

    /**
     * Waits a moment before the caller looks again.
     *
     * @throws FailedException if the start has stalled
     */
    void pause(Home home) throws InterruptedException {
        for (Child child : home.children().running()) {
            noteProcess(child.name(), child.process().info().totalCpuDuration().orElse(Duration.ZERO));
        }
        if (hasStalled()) {
            throw new FailedException("not ready, and no progress for " + StallDetector.MAX_STALL.toSeconds()
                    + " s. The processes keep running; see ./kvorum status and ./kvorum logs");
        }
        Thread.sleep(BETWEEN_LOOKS);
    }

    /**
     * On a slow machine, a JVM that starts shows nothing but its CPU time. Only each doubling counts, because idle and
     * spinning processes use CPU time too.
     */
    void noteProcess(String name, Duration cpuTime) {
        progress.note("process " + name + " " + Long.highestOneBit(cpuTime.toSeconds()));
    }

    void noteCluster(JsonNode cluster, List<JsonNode> pods) {
        pods.forEach(pod -> progress.note("pod " + Meta.name(pod) + " " + Conditions.isTrue(pod, "Ready")));
        for (JsonNode condition : Json.items(cluster, "status", "conditions")) {
            progress.note("condition " + condition.path("type") + condition.path("status") + condition.path("reason"));
        }
        JsonNode ring = cluster.at("/status/ring");
        progress.note("ring " + ring.path("movesRemaining") + " " + ring.path("bytesRemaining"));
        for (JsonNode rebuild : Json.items(cluster, "status", "rebuilds")) {
            progress.note("rebuild " + rebuild.path("node") + rebuild.path("bytes"));
        }
    }

    boolean hasStalled() {
        return progress.hasStalled();
    }
}
