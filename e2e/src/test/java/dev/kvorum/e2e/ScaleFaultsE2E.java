package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.StageTrap.Caught;
import dev.kvorum.e2e.StageTrap.Role;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Faults in each stage of a move, under load. Prints a row for each, with the stage that was seen at the fault. */
@Needs({Ability.SIX_NODES, Ability.KILL_NODE, Ability.FREEZE_NODE, Ability.KILL_OPERATOR, Ability.ZONE_AWAY})
class ScaleFaultsE2E {
    private static final List<String> STAGES = List.of("copying", "switching", "cleaning");
    private static final Filling FILLING = new Filling(10_000, 1_000);
    private static final String SLOW = "{'rebalance':{'maxConcurrentMovesPerNode':1,'bytesPerSecondPerNode':'64Ki'}}";
    private static final String FAST = "{'rebalance':{'maxConcurrentMovesPerNode':8,'bytesPerSecondPerNode':'50Mi'}}";
    private static final String ROW = "| %-30s | %-19s | %-36s | %7s | %6s | %4s |%n";
    private static final Duration ZONE_AWAY = Duration.ofSeconds(10);

    private final Ground ground = Grounds.shared();
    private final ScaledCluster cluster = new ScaledCluster(ground, "demo");
    private final StageTrap trap = new StageTrap(ground, cluster);
    private int size = 3;
    private long failedBefore;
    private long lostBefore;

    @BeforeEach
    void fill() throws Exception {
        FILLING.write(cluster.readyDoors());
        System.out.printf(ROW, "fault", "seen then", "what happened", "seconds", "failed", "lost");
    }

    @AfterEach
    void allKeysAreThere() throws Exception {
        try (cluster) {
            cluster.restore();
            assertThat(FILLING.missing(cluster.readyDoors())).isZero();
        }
    }

    @Test
    void changeGoesOnAfterEveryKill() throws Exception {
        try (Traffic traffic = new Traffic(cluster, "kills", 100)) {
            cluster.patch(SLOW);
            begin(6);
            loseZone(traffic);
            for (String stage : STAGES) {
                for (Role role : List.of(Role.SOURCE, Role.TARGET, Role.LEADER)) {
                    killNode(traffic, stage, role);
                }
                killOperator(traffic, stage);
            }
            cluster.patch(FAST);
            cluster.awaitStable(size);
            traffic.endUnharmed();
        }
    }

    @Test
    void changedMindIsFollowedFromEveryStage() throws Exception {
        try (Traffic traffic = new Traffic(cluster, "minds", 100)) {
            cluster.patch(FAST);
            for (String stage : STAGES) {
                cluster.scale(6);
                cluster.awaitStable(6);
                cluster.patch(SLOW);
                begin(9);
                changeMind(traffic, stage);
            }
            traffic.endUnharmed();
        }
    }

    private void changeMind(Traffic traffic, String stage) {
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
        row(traffic, "6 -> 9 -> 4", caught.words(), "superseded; stable with 4 nodes", begunNs);
    }

    private void loseZone(Traffic traffic) {
        long begunNs = System.nanoTime();
        ground.takeAway("zone-c");
        JsonNode left = cluster.transitions().at("/change/movesLeft");
        try {
            traffic.p99MsOfNext(ZONE_AWAY);
        } finally {
            ground.bringBack("zone-c");
        }
        assertThat(left.asInt()).isPositive();
        awaitSteadyNodes();
        row(traffic, "zone-c away for 10 s, 3 -> 6", left + " moves left", "nodes back, " + progress(), begunNs);
    }

    private void killNode(Traffic traffic, String stage, Role role) {
        Caught caught = catchMove(stage, role);
        long begunNs = System.nanoTime();
        ground.kill(List.of(caught.frozen()));
        ground.awaitSuccessor(caught.frozen(), ScaledCluster.LIMIT);
        awaitSteadyNodes();
        awaitEndOf(caught);
        row(
                traffic,
                "kill -9 " + role.name().toLowerCase(Locale.ROOT),
                caught.words(),
                "move ended, " + progress(),
                begunNs);
    }

    private void killOperator(Traffic traffic, String stage) {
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
        awaitSteadyNodes();
        row(traffic, "kill -9 operator", caught.words(), "status follows, " + progress(), begunNs);
    }

    /** When one change is used up, the next goes the other way. */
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
        cluster.scale(nodes);
        await(() -> cluster.transitions().path("owners").size() == nodes);
        awaitSteadyNodes();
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

    /** The promise covers one fault at a time, so the next waits until every member has recovered. */
    private void awaitSteadyNodes() {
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
                            .allMatch(report -> report.path("steady").asBoolean()
                                    && report.path("state").asText().equals("ready"));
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

    private void row(Traffic traffic, String fault, String seen, String outcome, long begunNs) {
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
