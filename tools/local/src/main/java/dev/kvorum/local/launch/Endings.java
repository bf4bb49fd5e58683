package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Conditions;
import dev.kvorum.local.objects.Meta;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects a crash-looping node while {@code ./kvorum up} waits for the cluster. It counts only restarts since this
 * {@code up} began. The pod's {@code restartCount} alone would mislead, because every earlier {@code down} and {@code
 * up} has raised it too.
 */
final class Endings {

    private static final int HOPELESS = 5;

    private final Map<String, Integer> restartsBefore = new HashMap<>();

    /**
     * Returns an error message if the pod's process has restarted five times and is still not ready; otherwise empty.
     * The first call for a pod starts the count.
     */
    Optional<String> hopeless(JsonNode pod) {
        JsonNode container = pod.at("/status/containerStatuses/0");
        int restarts = container.path("restartCount").asInt();
        int before = restartsBefore.computeIfAbsent(Meta.uid(pod), uid -> restarts + firstStart(container));
        return restarts - before < HOPELESS || Conditions.isTrue(pod, "Ready")
                ? Optional.empty()
                : Optional.of(
                        "node " + Meta.name(pod) + " keeps crashing" + cause(container.at("/lastState/terminated")));
    }

    /**
     * Returns 1 if the container ran before this {@code ./kvorum up} and has yet to start again, else 0. That start
     * will raise its restart count, but must not be counted as a crash.
     */
    private static int firstStart(JsonNode container) {
        return container.has("containerID") && !container.path("state").has("running") ? 1 : 0;
    }

    private static String cause(JsonNode end) {
        String words = Json.text(end, "message");
        return (end.has("exitCode") ? " with exit code " + end.path("exitCode").asInt() : "")
                + (words.isEmpty() ? "" : ": " + words);
    }
}
