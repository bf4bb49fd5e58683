package dev.kvorum.benchmarks.demo;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells a cluster that is stuck from one that is only slow. Just a state that is new counts as progress, so a node that
 * keeps crashing and returning does not.
 */
final class Watchdog {

    static final Duration LIMIT = Duration.ofMinutes(2);

    private record State(int replicas, int readyReplicas, long movesRemaining) {}

    private final Set<State> seen = new HashSet<>();
    private Duration lastProgress = Duration.ZERO;

    /** Takes the KVCluster's status at this time, and returns whether it has made no progress for {@link #LIMIT}. */
    boolean isStuck(Duration now, JsonObject status) {
        var state = new State(
                status.getInteger("replicas", 0),
                status.getInteger("readyReplicas", 0),
                status.getJsonObject("ring", new JsonObject()).getLong("movesRemaining", 0L));
        if (seen.add(state)) {
            lastProgress = now;
        }
        return now.minus(lastProgress).compareTo(LIMIT) > 0;
    }
}
