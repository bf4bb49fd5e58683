package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Changes a cluster that has two nodes in its first zone, under load. */
@Needs(Ability.HOSTS)
class PoolsE2E {

    private static final OwnCluster cluster = new OwnCluster(Grounds.shared(), "pools");

    @BeforeAll
    static void found() throws Exception {
        cluster.found("{'replicas':4}");
    }

    @AfterAll
    static void delete() {
        cluster.close();
    }

    @Test
    void aPoolIsExchangedForOneOfAnotherStorageClass() throws Exception {
        assertThat(cluster.seen().claims("/spec/storageClassName")).doesNotContainValue("local");
        cluster.underLoad("exchange", () -> {
            cluster.patch("""
                    {'zones':[{'name':'zone-a'},{'name':'zone-b'},
                      {'name':'zone-c-local','inZone':'zone-c','storage':{'storageClassName':'local'}}]}
                    """);
            cluster.await(
                    "the former pool is gone",
                    now -> now.volumeOf("pools-zone-c-0").isEmpty()
                            && !now.statefulSets("/metadata/uid").containsKey("pools-zone-c"));
            cluster.awaitWhole(4);
        });
        assertThat(cluster.shardsByNode()).hasSize(4).containsEntry("pools-zone-c-local-0", OwnCluster.SHARDS);
        assertThat(cluster.seen().claims("/spec/storageClassName")).containsEntry("data-pools-zone-c-local-0", "local");
    }

    @Test
    void onlyNodesOfOneZoneRestartTogether() throws Exception {
        Map<String, String> before = cluster.seen().processes();
        Set<Set<String>> awayTogether = new HashSet<>();
        cluster.underLoad("roll", () -> {
            cluster.patch("{'rolling':{'maxUnavailable':2},'pod':{'annotations':{'restarted':'once'}}}");
            cluster.await("all nodes have restarted", now -> {
                Set<String> away = new HashSet<>(before.keySet());
                now.readyNodes().forEach(node -> away.remove(node.name()));
                awayTogether.add(away);
                return away.isEmpty() && Collections.disjoint(now.processes().values(), before.values());
            });
            cluster.awaitWhole(4);
        });
        assertThat(awayTogether)
                .filteredOn(away -> away.size() > 1)
                .containsExactly(Set.of("pools-zone-a-0", "pools-zone-a-1"));
    }
}
