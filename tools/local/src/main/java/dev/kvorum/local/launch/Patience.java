package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.kubelet.Children.Child;
import dev.kvorum.local.objects.Conditions;
import dev.kvorum.local.objects.Meta;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides how long {@code ./kvorum up} waits: as long as the start makes progress. Progress is a state that has not
 * been seen before, so a crash loop or a flapping condition does not count.
 */
final class Patience {

    static final Duration MAX_STALL = Duration.ofMinutes(2);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final LongSupplier clockNs;
    private final Set<String> seen = new HashSet<>();
    private long progressNs;

    Patience(LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.progressNs = clockNs.getAsLong();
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
            throw new FailedException("not ready, and no progress for " + MAX_STALL.toSeconds()
                    + " s. The processes keep running; see ./kvorum status and ./kvorum logs");
        }
        Thread.sleep(BETWEEN_LOOKS);
    }

    /**
     * On a slow machine, a JVM that starts shows nothing but its CPU time. Only each doubling counts, because idle and
     * spinning processes use CPU time too.
     */
    void noteProcess(String name, Duration cpuTime) {
        note("process " + name + " " + Long.highestOneBit(cpuTime.toSeconds()));
    }

    void noteCluster(JsonNode cluster, List<JsonNode> pods) {
        pods.forEach(pod -> note("pod " + Meta.name(pod) + " " + Conditions.isTrue(pod, "Ready")));
        for (JsonNode condition : Json.items(cluster, "status", "conditions")) {
            note("condition " + condition.path("type") + condition.path("status") + condition.path("reason"));
        }
        JsonNode ring = cluster.at("/status/ring");
        note("ring " + ring.path("movesRemaining") + " " + ring.path("bytesRemaining"));
        for (JsonNode rebuild : Json.items(cluster, "status", "rebuilds")) {
            note("rebuild " + rebuild.path("node") + rebuild.path("bytes"));
        }
    }

    boolean hasStalled() {
        return clockNs.getAsLong() - progressNs > MAX_STALL.toNanos();
    }

    private void note(String state) {
        if (seen.add(state)) {
            progressNs = clockNs.getAsLong();
        }
    }
}
