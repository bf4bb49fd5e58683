package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.e2e.soak.Measure;
import dev.kvorum.e2e.soak.RecoveryPoints;
import dev.kvorum.e2e.soak.RecoveryPoints.Excuse;
import dev.kvorum.e2e.soak.RecoveryPoints.Point;
import dev.kvorum.e2e.soak.SoakLoad;
import dev.kvorum.e2e.soak.Timeline;
import dev.kvorum.testkit.LoadDriver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Follows the recovery points of a {@link SoakCluster}. Every few minutes it restores the sharded Redis, as it was
 * during or just after a fault, into the bucket {@code past}. The restore runs under the next faults.
 */
final class SoakChangeLog implements AutoCloseable {

    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration BETWEEN_RESTORES = Duration.ofMinutes(3);
    private static final String COPY = "past";

    private final Ground ground;
    private final SoakCluster cluster;
    private final SoakLoad load;
    private final Timeline timeline;
    private final SplittableRandom random;
    private final RecoveryPoints points = new RecoveryPoints();
    private final LoadDriver watcher = LoadDriver.onVirtualThreads();
    private List<String> judgedNodes;
    private Instant restoreBegun = Instant.EPOCH;
    private @Nullable Point restoring;
    private int restored;

    SoakChangeLog(Ground ground, SoakCluster cluster, SoakLoad load, Timeline timeline, long seed) {
        this.ground = ground;
        this.cluster = cluster;
        this.load = load;
        this.timeline = timeline;
        this.random = new SplittableRandom(seed);
        this.judgedNodes = nodeNames();
        Node survivor = cluster.findNodes().getFirst();
        watcher.repeat(1, LOOK, (_, _) -> look(survivor));
    }

    private void look(Node node) {
        JsonNode log = cluster.changeLog(node);
        if (log.hasNonNull("newestPoint")) {
            points.onReported(
                    Instant.parse(log.path("newestPoint").asText()),
                    log.path("gaps").asInt());
            timeline.add(
                    Measure.POINT_AGE, node.name(), log.path("newestPointAgeMs").asLong() / 1e3);
        }
    }

    /** Waits for a point that was begun after this time, and returns the newest. The first later one may be older. */
    Instant awaitPointAfter(Instant time) {
        SoakCluster.await("there are two recovery points after " + time, () -> {
            assertThat(watcher.failures()).isEmpty();
            load.assertRight();
            return points.countAfter(time) >= 2;
        });
        return points.newest();
    }

    /**
     * Waits until points have resumed after a fault, and returns what was wrong with them. A scale-down excuses a gap,
     * because the operator does not wait for points that a fault holds up.
     */
    Optional<String> judge(SoakFaults.Injected fault) {
        awaitPointAfter(fault.recovered());
        List<String> nodes = nodeNames();
        boolean haveSeveralEnded = fault.healthy().isEmpty() || !nodes.containsAll(judgedNodes);
        judgedNodes = nodes;
        return points.judge(haveSeveralEnded ? Excuse.SEVERAL_NODES_ENDED : Excuse.NONE);
    }

    /**
     * Checks a restore that has ended, and begins another if that is due. None begins while the cluster has grown,
     * because a resize leaves too little CPU time for it. Call it after {@link #judge}.
     */
    void restoreAround(SoakFaults.Injected fault) {
        boolean hasGrown = judgedNodes.size() > SoakCluster.ZONES.size();
        if (isIdle() && !hasGrown && Instant.now().isAfter(restoreBegun.plus(BETWEEN_RESTORES))) {
            Point point = points.anyAfter(fault.begun(), random);
            String spec =
                    "cluster: %s, bucket: redis, into: %s, at: '%s'".formatted(cluster.name(), COPY, point.time());
            ground.declare("KVRestore", COPY + "-" + restored, spec);
            restoring = point;
            restoreBegun = Instant.now();
        }
    }

    void finishRestore() {
        SoakCluster.await("the restore has ended", this::isIdle);
    }

    private boolean isIdle() {
        Point point = restoring;
        if (point == null) {
            return true;
        }
        String restore = "kvrestore/" + COPY + "-" + restored;
        JsonNode status = ground.get(restore).path("status");
        if (!List.of("Completed", "Partial", "Failed")
                .contains(status.path("phase").asText())) {
            assertThat(Instant.now()).as("%s", status).isBefore(restoreBegun.plus(SoakCluster.LIMIT.multipliedBy(2)));
            return false;
        }
        assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Completed");
        assertThat(Instant.parse(status.path("point").asText())).isBetween(point.before(), point.time());
        try (RoamingClient copy = cluster.client(COPY)) {
            System.out.printf("%5.0f s: restored %s: %s%n", timeline.now(), point.time(), load.verifyCopy(copy, point));
            copy.untilAnswered(SoakCluster.LIMIT, () -> copy.call("FLUSHALL"));
        }
        ground.run("delete", restore);
        restored++;
        restoring = null;
        return true;
    }

    String summary() {
        return points.summary() + " " + restored + " points were restored under load, and were right.";
    }

    private List<String> nodeNames() {
        return cluster.findNodes().stream().map(Node::name).toList();
    }

    @Override
    public void close() {
        watcher.stop();
    }
}
