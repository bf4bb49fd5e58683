package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.leader.CrossSlotLoad;
import dev.kvorum.e2e.leader.LeaderLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Kills, pauses, adds and removes nodes of {@code examples/leader.yaml} under a {@link LeaderLoad}. A failover is
 * measured as the longest wait of a client's increment around the fault. The short test adds a {@link CrossSlotLoad}.
 */
@Needs({Ability.KILL_NODE, Ability.FREEZE_NODE, Ability.POD_NETWORK})
@Order(Grounds.AFTER_DEMO)
class LeaderE2E {

    private static final String BUCKET = "locks";
    private static final Duration LONG_RUN = Duration.ofSeconds(Integer.getInteger("kvorum.e2e.seconds", 300));
    private static final long MAX_FAILOVER_MS = 3_000;

    /** So many increments take about two seconds, and reach every node's shards. */
    private static final int A_WHILE = 150;

    private final Ground ground = Grounds.empty();
    private final List<Fault> faults = new ArrayList<>();

    private record Fault(String kind, long fromNs, long toNs) {}

    /** Prints the failovers without judging them, because these nodes have only just started. */
    @Test
    void aPauseAndAKillBreakNoPromise() throws IOException {
        try (ScaledCluster cluster = found(16);
                LeaderLoad load = new LeaderLoad(cluster.readyDoors(), BUCKET);
                CrossSlotLoad acrossSlots = new CrossSlotLoad(cluster::nodes, "spread", 1)) {
            load.awaitIncrements(A_WHILE);
            acrossSlots.awaitProgress();
            pause("pause", cluster.nodes().getFirst(), load);
            kill(cluster.nodes().getLast(), load);
            load.endUnharmed();
            acrossSlots.awaitProgress();
            acrossSlots.endUnharmed();
            reportFailovers(load);
        }
    }

    @Test
    @Needs(Ability.SIX_NODES)
    void fiveMinutesOfFaultsAndResizesBreakNoPromise() throws IOException {
        try (ScaledCluster cluster = found(Integer.getInteger("kvorum.e2e.shards", 256));
                LeaderLoad load = new LeaderLoad(cluster.readyDoors(), BUCKET)) {
            load.awaitIncrements(3 * A_WHILE);
            long begunNs = System.nanoTime();
            disturbUntil(begunNs + LONG_RUN.toNanos() / 4, cluster, load);
            resize(6, cluster, load);
            disturbUntil(begunNs + LONG_RUN.toNanos() * 2 / 3, cluster, load);
            resize(3, cluster, load);
            disturbUntil(begunNs + LONG_RUN.toNanos(), cluster, load);
            System.out.println(faults.size() + " faults in " + (int) ScaledCluster.secondsSince(begunNs)
                    + " s; the longest wait in that time was " + load.longestWaitMs(begunNs, System.nanoTime())
                    + " ms");
            assertAll(load::endUnharmed, () -> assertThat(reportFailovers(load)).isLessThanOrEqualTo(MAX_FAILOVER_MS));
        }
    }

    private ScaledCluster found(int shards) throws IOException {
        String example = Files.readString(ground.home().resolve("examples/leader.yaml"));
        String spread = "  - {name: spread, mode: leader, crossSlot: true, scripts: true}\n";
        return ScaledCluster.small(ground, example + spread, shards);
    }

    private void disturbUntil(long endNs, ScaledCluster cluster, LeaderLoad load) {
        do {
            List<Node> nodes = cluster.nodes();
            int turn = faults.size() / 2;
            pause("pause", nodes.get(turn % nodes.size()), load);
            Node victim = nodes.get((turn + 2) % nodes.size());
            kill(victim, load);
            ground.awaitAnother(cluster.name(), victim, ScaledCluster.LIMIT);
            cluster.findNodes();
            await().until(() -> cluster.readyNodes().size() == nodes.size());
            load.awaitIncrements(2 * A_WHILE);
        } while (System.nanoTime() < endNs);
    }

    /** One node is paused while shards move. */
    private void resize(int size, ScaledCluster cluster, LeaderLoad load) {
        long begunNs = System.nanoTime();
        cluster.scale(size);
        await().until(() -> cluster.transitions().path("owners").size() == size);
        pause("pause during a resize", cluster.nodes().getFirst(), load);
        cluster.awaitStable(size);
        await().until(() -> ground.nodes(cluster.name()).size() == size);
        cluster.findNodes();
        System.out.println("resized to " + size + " nodes in " + (int) ScaledCluster.secondsSince(begunNs) + " s");
    }

    /** The node wakes only when others have led its shards for a while, with old requests still in its sockets. */
    private void pause(String kind, Node node, LeaderLoad load) {
        try {
            outlast(kind, () -> ground.freeze(node), load);
        } finally {
            ground.thaw(node);
        }
        load.awaitIncrements(A_WHILE);
    }

    private void kill(Node node, LeaderLoad load) {
        outlast("kill -9", () -> ground.kill(List.of(node)), load);
    }

    private void outlast(String kind, Runnable fault, LeaderLoad load) {
        long fromNs = System.nanoTime();
        fault.run();
        load.awaitIncrements(2 * A_WHILE);
        faults.add(new Fault(kind, fromNs, System.nanoTime()));
    }

    /** Returns the longest, in milliseconds. */
    private long reportFailovers(LeaderLoad load) {
        Map<String, List<Long>> byKind = new TreeMap<>();
        for (Fault fault : faults) {
            byKind.computeIfAbsent(fault.kind, kind -> new ArrayList<>())
                    .add(load.longestWaitMs(fault.fromNs, fault.toNs));
        }
        byKind.forEach((kind, times) -> System.out.println("failover after each " + kind + ", in ms: " + times));
        return byKind.values().stream().mapToLong(Collections::max).max().orElseThrow();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(ScaledCluster.LIMIT);
    }
}
