package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Hosts;
import dev.kvorum.e2e.ground.Needs;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Losses that the replacement of one node does not mend, under load. */
@Needs(Ability.HOSTS)
class LostHostsE2E {

    private static final String LOCAL_DISKS = "'replaceAfter':'10s','storage':{'storageClassName':'local'}";

    private final Ground ground = Grounds.shared();

    @BeforeEach
    void assumeFiveHosts() {
        List.of("zone-a", "zone-b").forEach(ground.hosts()::assumeSpareIn);
    }

    /** The cluster keeps five copies, because with three no request could succeed meanwhile. */
    @Test
    void twoDeadReplicasCauseNoDeletion() throws Exception {
        try (OwnCluster cluster = new OwnCluster(ground, "five")) {
            cluster.found("{'replicas':5,'replication':{'factor':5}," + LOCAL_DISKS + "}");
            List<String> volumes = cluster.volumeIds();
            cluster.underLoad("two-dead", () -> {
                try (Hosts hosts = ground.hosts()) {
                    List<String> gone = Stream.of("five-zone-a-1", "five-zone-b-1")
                            .map(cluster.seen()::hostOf)
                            .toList();
                    gone.forEach(hosts::switchOff);
                    gone.forEach(hosts::forget);
                    cluster.assertHeldUp("other replicas of its shards", Duration.ofSeconds(20));
                }
                cluster.awaitWhole(5);
            });
            assertThat(cluster.volumeIds()).isEqualTo(volumes);
        }
    }

    @Test
    void aZoneThatIsGoneIsExchangedForANewOne() throws Exception {
        try (Hosts hosts = ground.hosts();
                OwnCluster cluster = new OwnCluster(ground, "zones")) {
            cluster.found("{" + LOCAL_DISKS + "}");
            cluster.underLoad("zone-gone", () -> {
                List<String> gone = hosts.inZone("zone-c");
                gone.forEach(hosts::switchOff);
                hosts.wipe(cluster.seen().volumeOf("zones-zone-c-0"));
                gone.forEach(hosts::forget);
                cluster.patch(withNewZoneOn(spare(hosts, cluster.seen())));
                cluster.await(
                        "the zone's claim is gone",
                        now -> now.volumeOf("zones-zone-c-0").isEmpty());
                cluster.awaitWhole(3);
            });
            assertThat(cluster.shardsByNode()).hasSize(3).containsEntry("zones-zone-d-0", OwnCluster.SHARDS);
        }
    }

    private static String spare(Hosts hosts, ClusterObjects cluster) {
        return hosts.inZone("zone-a").stream()
                .filter(host -> !host.equals(cluster.hostOf("zones-zone-a-0")))
                .findFirst()
                .orElseThrow();
    }

    private static String withNewZoneOn(String host) {
        return """
                {'zones':[{'name':'zone-a'},{'name':'zone-b'},
                  {'name':'zone-d','nodeSelector':{'kubernetes.io/hostname':'%s'}}]}
                """.formatted(host);
    }
}
