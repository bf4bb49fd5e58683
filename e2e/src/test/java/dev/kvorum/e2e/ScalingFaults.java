package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.StageTrap.Caught;
import dev.kvorum.e2e.StageTrap.Role;
import dev.kvorum.e2e.ground.Ground;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/**
 * Injects faults into a cluster while a resize moves shards between its nodes. For each fault it prints a table row:
 * how far the resize had got, and how many requests failed or writes were lost.
 */
final class ScalingFaults {
    private static final String SLOW = "{'rebalance':{'maxConcurrentMovesPerNode':1,'bytesPerSecondPerNode':'64Ki'}}";
    private static final String FAST = "{'rebalance':null}";
    private static final String ROW = "| %-30s | %-19s | %-36s | %7s | %6s | %4s |%n";
    private static final Duration ZONE_AWAY = Duration.ofSeconds(10);

    private final Ground ground;
    private final ScaledCluster cluster;
    private final Traffic traffic;
    private final StageTrap trap;
    private int size;
    private long failedBefore;
    private long lostBefore;

    ScalingFaults(Ground ground, ScaledCluster cluster, Traffic traffic) {
        this.ground = ground;
        this.cluster = cluster;
        this.traffic = traffic;
        this.trap = new StageTrap(ground, cluster, traffic);
        System.out.printf(ROW, "fault", "seen then", "what happened", "seconds", "failed", "lost");
    }

    /**
     * Lets the running resize finish at full speed, and waits for it. Until now the test has throttled the copying of
     * shards, to have time to inject faults.
     */
    void finish() {
        cluster.patch(FAST);
        cluster.awaitStable(size);
    }

    void changeMind(String stage) {
        cluster.scale(6);
        cluster.awaitStable(6);
        begin(9);
        Caught caught = trap.spring(stage, Role.AWAITED).orElseThrow();
        long begunNs = System.nanoTime();
        try {
            cluster.scale(4);
            await(() -> cluster.ask(caught.witness(), "/admin/v1/transitions")
                            .path("owners")
                            .size()
                    == 4);
        } finally {
            ground.thaw(caught.frozen());
        }
        cluster.patch(FAST);
        cluster.awaitStable(4);
        assertThat(cluster.changes().reversed().get(1).path("state").asText()).isEqualTo("superseded");
        row("6 -> 9 -> 4", caught.words(), "superseded; stable with 4 nodes", begunNs);
    }

    void loseZone() {
        begin(6);
        long begunNs = System.nanoTime();
        ground.takeAway("zone-c");
        JsonNode left = cluster.transitions().at("/change/movesLeft");
        try {
            traffic.p99MsOfNext(ZONE_AWAY);
        } finally {
            ground.bringBack("zone-c");
        }
        assertThat(left.asInt()).isPositive();
        awaitReadyNodes();
        row("zone-c away for 10 s, 3 -> 6", left + " moves left", "nodes back, " + progress(), begunNs);
    }

    void killNode(String stage, Role role) {
        Caught caught = catchMove(stage, role);
        long begunNs = System.nanoTime();
        ground.kill(List.of(caught.frozen()));
        ground.awaitSuccessor(caught.frozen(), ScaledCluster.LIMIT);
        awaitReadyNodes();
        awaitEndOf(caught);
        row("kill -9 " + role.name().toLowerCase(Locale.ROOT), caught.words(), "move ended, " + progress(), begunNs);
    }

    void killOperator(String stage) {
        Caught caught = catchMove(stage, Role.AWAITED);
        long begunNs = System.nanoTime();
        try {
            ground.killOperator();
        } finally {
            ground.thaw(caught.frozen());
        }
        awaitEndOf(caught);
        long epoch = cluster.ring().path("epoch").asLong();
        await(() -> Long.parseLong(cluster.field(".status.ring.epoch")) >= epoch);
        awaitReadyNodes();
        row("kill -9 operator", caught.words(), "status follows, " + progress(), begunNs);
    }

    /**
     * Waits until some move is in the given stage, such as "copying". Then suspends the node with the given role in
     * that move, such as its source. If the running resize ends first, starts another one (from 3 to 6 nodes or back)
     * and tries again.
     */
    private Caught catchMove(String stage, Role role) {
        return trap.spring(stage, role)
                .or(() -> {
                    cluster.awaitStable(size);
                    begin(size == 3 ? 6 : 3);
                    return trap.spring(stage, role);
                })
                .orElseThrow();
    }

    private void begin(int nodes) {
        size = nodes;
        cluster.patch(SLOW);
        cluster.scale(nodes);
        await(() -> cluster.transitions().path("owners").size() == nodes);
        cluster.findNodes();
    }

    private void awaitEndOf(Caught caught) {
        await(() -> {
            JsonNode row = cluster.ring()
                    .path("table")
                    .path(caught.move().path("shard").asInt());
            return row.has("replicas")
                    && row.path("replicas")
                            .valueStream()
                            .noneMatch(caught.move().path("from")::equals)
                    && !row.at("/move/to").equals(caught.move().path("to"));
        });
    }

    /**
     * Waits until every node of the cluster is ready again. One retry protects a request against only one fault at a
     * time, so the next fault must not begin earlier.
     */
    private void awaitReadyNodes() {
        await(() -> {
            int members = cluster.ring().path("nodes").size();
            List<JsonNode> reports = cluster.nodes().stream()
                    .map(node -> cluster.ask(node, "/admin/v1/node"))
                    .filter(report -> report.hasNonNull("clusterId"))
                    .toList();
            if (reports.size() != members) {
                cluster.findNodes();
            }
            return reports.size() == members
                    && reports.stream()
                            .allMatch(report -> report.path("state").asText().equals("ready"));
        });
    }

    private String progress() {
        return cluster.transitions().at("/change/movesLeft").asInt() + " moves left";
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(ScaledCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    private void row(String fault, String seen, String outcome, long begunNs) {
        long failed = traffic.failed();
        long lost = traffic.lost();
        System.out.printf(
                ROW,
                fault,
                seen,
                outcome,
                Math.round(ScaledCluster.secondsSince(begunNs)),
                failed - failedBefore,
                lost - lostBefore);
        failedBefore = failed;
        lostBefore = lost;
    }
}
