package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Hosts;
import dev.kvorum.e2e.ground.Needs;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Writes until the volumes are full and lets them grow, first by the spec and then by {@code autoGrow}. While they are
 * full, writes may be refused for that reason; nothing else may fail.
 */
@Needs(Ability.HOSTS)
class FullVolumesE2E {

    private static final int VALUE_BYTES = 10_000;
    private static final int BATCH = 500;

    private final Ground ground = Grounds.shared();
    private final Hosts hosts = ground.hosts();
    private final SizedVolumes volumes = new SizedVolumes(ground, hosts);
    private final OwnCluster cluster = new OwnCluster(ground, "full");
    private int written;

    @BeforeEach
    void found() throws Exception {
        volumes.provide("full", "512Mi");
        cluster.found(
                "{'storage':{'size':'512Mi','storageClassName':'local'},'resources':{'limits':{'memory':'2Gi'}}}");
        // This annotates the pod template. A StatefulSet that is made anew without it would restart the node.
        Map<String, String> before = cluster.seen().processes();
        ground.run("rollout", "restart", "statefulset/full-zone-a");
        cluster.await("the node has ended", now -> !now.processes().equals(before));
        cluster.awaitWhole(3);
    }

    @AfterEach
    void delete() {
        Assertions.assertAll(cluster::close, volumes::close, hosts::close);
    }

    @Test
    void fullVolumesGrowAndTakeWritesWithoutARestart() throws Exception {
        Map<String, String> processes = cluster.seen().processes();
        try (RetryingClient client = new RetryingClient(cluster::doors);
                OpenLoad load = new OpenLoad(client, "load-", 500, OwnCluster.PER_SECOND, 36)) {
            fillAndGrow(client, load, "{'size':'700Mi'}", "700Mi");
            fillAndGrow(client, load, "{'autoGrow':{'atPercent':50,'byPercent':50,'maxSize':'1Gi'}}", "1Gi");
            load.stop();
            System.out.println("full: " + load.succeeded() + " operations, " + load.refused() + " refused while full, "
                    + load.failedTwice() + " failed; " + written + " large values");
            assertThat(load.failures()).isEmpty();
            assertThat(load.missing()).isEmpty();
        }
        assertThat(new Filling(written, VALUE_BYTES).missing(cluster.doors())).isZero();
        cluster.awaitWhole(3);
        assertThat(cluster.seen().processes()).isEqualTo(processes);
    }

    private void fillAndGrow(RetryingClient client, OpenLoad load, String storage, String size) {
        long refused = load.refused();
        load.expectFullDisks();
        // A node keeps 256Mi free. To write all the rest would take minutes.
        volumes.leaveFree("260Mi");
        cluster.await(
                "the volumes are full",
                now -> !takesBatch(client)
                        && load.refused() > refused
                        && now.says("Available").startsWith("False"));
        long begunNs = System.nanoTime();
        cluster.patch("{'storage':" + storage + "}");
        cluster.await("all nodes see " + size, now -> {
            volumes.follow(now);
            return cluster.ask("/admin/v1/stats").stream()
                            .filter(stats -> stats.at("/disk/volumeBytes").asLong() == SizedVolumes.bytes(size))
                            .count()
                    == 3;
        });
        cluster.awaitWhole(3);
        System.out.printf(Locale.ROOT, "%s: Ready after %.0f s%n", storage, ScaledCluster.secondsSince(begunNs));
        load.expectRoom();
        assertThat(takesBatch(client)).as("writes are taken again").isTrue();
    }

    /** Writes further large values, and returns false as soon as one is refused for a full disk. */
    private boolean takesBatch(RetryingClient client) {
        Filling filling = new Filling(written + BATCH, VALUE_BYTES);
        try {
            for (; written < filling.keys(); written++) {
                client.call(written, "SET", "filled-" + written, filling.value(written));
            }
            return true;
        } catch (IOException failed) {
            assertThat(failed).matches(why -> OpenLoad.isRefusalOfFullDisk(why.getCause()), "a full disk");
            return false;
        }
    }
}
