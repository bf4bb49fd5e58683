package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The tasks of an administrator that break no host, on one cluster. */
@Needs({Ability.CONTAINERS, Ability.POD_NETWORK})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(Grounds.AFTER_DEMO)
class DayTwoE2E {

    private static final String SIZE = "/spec/resources/requests/storage";

    private static final Ground ground = Grounds.empty();
    private static final OwnCluster cluster = new OwnCluster(ground, "daily");

    @BeforeAll
    static void found() throws Exception {
        cluster.found("{}");
    }

    @AfterAll
    static void delete() {
        cluster.close();
    }

    @Test
    @Order(1)
    void volumesGrowWithoutARestart() throws Exception {
        String name = ground.read("{.spec.storageClassName}", "pvc/data-daily-zone-a-0");
        assumeTrue(
                ground.get("storageclass", name).path("allowVolumeExpansion").asBoolean(),
                "the storage class " + name + " does not allow volume expansion");
        Map<String, String> processes = cluster.seen().processes();
        List<String> grown = Collections.nCopies(3, "2Gi");
        cluster.underLoad("growth", () -> {
            cluster.patch("{'storage':{'size':'2Gi'}}");
            cluster.await(
                    "claims and templates have the size",
                    now -> List.copyOf(now.claims("/status/capacity/storage").values())
                                    .equals(grown)
                            && List.copyOf(now.statefulSets("/spec/volumeClaimTemplates/0" + SIZE)
                                            .values())
                                    .equals(grown));
            cluster.awaitWhole(3);
        });
        assertThat(cluster.seen().processes()).isEqualTo(processes);
    }

    @Test
    @Order(2)
    void oneAnnotationReplacesTheLeadingNode() throws Exception {
        String pod = cluster.seen().cluster().requiredAt("/status/ring/leader").asText();
        ClusterObjects before = cluster.seen();
        cluster.underLoad("annotation", () -> {
            ground.run("annotate", "pvc", "data-" + pod, "kvorum.dev/replace=true");
            cluster.awaitNewVolume(pod, before.volumeOf(pod));
            cluster.awaitWhole(3);
        });
        assertThat(cluster.seen().claims(SIZE)).isEqualTo(before.claims(SIZE));
        assertThat(cluster.seen()
                        .claims("/metadata/annotations/kvorum.dev~1replace")
                        .values())
                .containsOnly("");
    }

    @Test
    @Order(3)
    void aClusterSleepsAndWakesWithItsData() throws Exception {
        List<String> volumes = cluster.volumeIds();
        cluster.patch("{'asleep':true}");
        cluster.await(
                "it sleeps",
                now -> now.processes().isEmpty() && now.says("Asleep").startsWith("True Asleep"));
        cluster.patch("{'asleep':false}");
        cluster.awaitWhole(3);
        assertThat(cluster.volumeIds()).isEqualTo(volumes);
        cluster.assertHasItsData();
    }

    /** Comes last, because the pool stays. */
    @Test
    @Order(4)
    void shardsFollowTheWeightsOfPools() throws Exception {
        Map<String, String> processes = cluster.seen().processes();
        cluster.underLoad("weights", () -> {
            cluster.patch("""
                    {'replicas':4,'zones':[{'name':'zone-a'},{'name':'zone-b'},{'name':'zone-c'},
                      {'name':'large','inZone':'zone-a','nodeWeight':2,
                       'resources':{'limits':{'memory':'1536Mi'}},'storage':{'size':'4Gi'}}]}
                    """);
            cluster.awaitWhole(4);
        });
        Map<String, Integer> shards = cluster.shardsByNode();
        System.out.println("shards: " + shards);
        int small = shards.getOrDefault("daily-zone-a-0", 0);
        assertThat((double) small).isCloseTo(OwnCluster.SHARDS / 3.0, within(1.0));
        assertThat(shards).containsEntry("daily-large-0", OwnCluster.SHARDS - small);
        ClusterObjects after = cluster.seen();
        assertThat(after.claims(SIZE)).containsEntry("data-daily-large-0", "4Gi");
        assertThat(after.pods("/spec/containers/0/resources/limits/memory")).containsEntry("daily-large-0", "1536Mi");
        assertThat(after.processes()).containsAllEntriesOf(processes);
    }
}
