package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.leader.CrossSlotLoad;
import dev.kvorum.testkit.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Partitions, kills, adds and removes nodes under a {@link CrossSlotLoad} in database 3 of a sharded Redis. Backups
 * begin together with faults and during resizes, and each is restored into a second sharded Redis.
 */
@Needs({Ability.LOOPBACK_FILTER, Ability.KILL_NODE, Ability.SIX_NODES})
@Order(Grounds.AFTER_DEMO)
class CrossSlotE2E {

    private static final Duration RUN = Duration.ofSeconds(Integer.getInteger("kvorum.e2e.seconds", 600));
    private static final Duration PARTIAL_CUT = Duration.ofSeconds(5);

    private final Ground ground = Grounds.empty();
    private final Map<String, Integer> events = new TreeMap<>();
    private final List<List<Long>> restored = new ArrayList<>();
    private ScaledCluster cluster;
    private CrossSlotLoad load;
    private long begunNs;
    private int round;

    @BeforeEach
    void start() throws IOException {
        // The stand-in would redirect a value that begins with /tmp into the pod's volume.
        String libraries = ":" + LoopbackFilter.buildLibrary(ground.home());
        ground.apply(Files.readString(ground.home().resolve("e2e/src/test/resources/cross-slot.yaml"))
                .replace("$LIBRARY", libraries));
        cluster = new ScaledCluster(ground, "small");
        load = new CrossSlotLoad(cluster::nodes, "redis:3", 2);
    }

    @AfterEach
    void clearUp() {
        try (var _ = cluster;
                var _ = load) {
            System.out.println(events);
        }
        ground.run("delete", "pvc/small-backups");
    }

    @Test
    void tenMinutesOfFaultsAndResizesTearNoTransaction() {
        assertAll(this::disturbAndResize, load::endUnharmed);
    }

    private void disturbAndResize() {
        load.awaitProgress();
        begunNs = System.nanoTime();
        disturbUntil(RUN.dividedBy(3));
        resize(6);
        disturbUntil(RUN.multipliedBy(2).dividedBy(3));
        resize(3);
        disturbUntil(RUN);
    }

    /** The zone changes with each round. Every other backup meets the partition, and the rest meet the kill. */
    private void disturbUntil(Duration end) {
        do {
            if (round % 2 == 0) {
                duringABackup(this::isolateAZone);
                kill("kill of a zone", zone(round + 1));
            } else {
                separateTwoZones();
                recoverFrom("partition between two zones");
                duringABackup(() -> kill("kill of a node", List.of(zone(round).getLast())));
            }
            if (round % 4 == 2) {
                kill("kill of all nodes", cluster.nodes());
            }
            round++;
        } while (System.nanoTime() - begunNs < end.toNanos());
    }

    /** The other zones must go on, while clients keep trying this one too. */
    private void isolateAZone() {
        List<Node> inside = zone(round);
        List<Node> outside =
                cluster.nodes().stream().filter(node -> !inside.contains(node)).toList();
        Node unseen = (inside.contains(cluster.nodes().getFirst()) ? outside : inside).getFirst();
        try (var _ = new LoopbackFilter(inside, outside)) {
            await("the nodes notice the partition", () -> cluster.isDead(unseen));
            load.awaitProgress();
        }
        recoverFrom("isolation of a zone");
    }

    /** Both still reach the third zone, so their leaders stay in office but cannot talk to each other. */
    private void separateTwoZones() {
        try (var _ = new LoopbackFilter(zone(round), zone(round + 1))) {
            Pause.of(PARTIAL_CUT);
        }
    }

    private void kill(String event, List<Node> victims) {
        ground.kill(victims);
        victims.forEach(victim -> ground.awaitSuccessor(victim, ScaledCluster.LIMIT));
        recoverFrom(event);
        cluster.findNodes();
    }

    private void resize(int size) {
        cluster.scale(size);
        await("shards move", () -> cluster.transitions().path("owners").size() == size);
        duringABackup(() -> {
            separateTwoZones();
            cluster.awaitStable(size);
        });
        await(size + " nodes run", () -> ground.nodes(cluster.name()).size() == size);
        cluster.findNodes();
        recoverFrom("resize to " + size + " with a partition");
    }

    private void recoverFrom(String event) {
        await("all nodes are ready", () -> cluster.nodes().stream().allMatch(cluster::isReady));
        load.awaitProgress();
        record(event);
    }

    private void duringABackup(Runnable fault) {
        String name = "number-" + restored.size();
        ground.declare("KVBackup", name, "cluster: small, full: " + (restored.size() % 3 == 0));
        fault.run();
        String id = complete("kvbackup/" + name).path("backup").asText();
        ground.declare(
                "KVRestore", name, "cluster: small, bucket: redis, prefix: account, into: restored, backup: " + id);
        complete("kvrestore/" + name);
        List<Long> balances = load.auditAndDelete("restored:3");
        assertThat(restored.contains(balances))
                .as("%s has the balances of an earlier backup", id)
                .isFalse();
        restored.add(balances);
        record("restored backup with the right sum");
    }

    private JsonNode complete(String job) {
        await(
                job + " has ended",
                () -> ground.get(job).at("/status/phase").asText().matches("Completed|Partial|Failed"));
        JsonNode status = ground.get(job).path("status");
        assertThat(status.path("phase").asText()).as("%s: %s", job, status).isEqualTo("Completed");
        ground.run("delete", job, "--wait=false");
        return status;
    }

    private List<Node> zone(int number) {
        return cluster.nodes().stream()
                .filter(node -> node.zone().equals("zone-" + "abc".charAt(number % 3)))
                .toList();
    }

    private void record(String event) {
        events.merge(event, 1, Integer::sum);
        System.out.println((int) ScaledCluster.secondsSince(begunNs) + " s: " + event);
    }

    private static void await(String what, BooleanSupplier condition) {
        Pause.until(what, ScaledCluster.LIMIT, Duration.ofMillis(500), condition);
    }
}
