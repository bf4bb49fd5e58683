package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Hosts;
import dev.kvorum.e2e.ground.Needs;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One node of three on local disks is away, under load. Its zone has a spare host, to which it could be moved. */
@Needs(Ability.HOSTS)
class ReplaceE2E {

    private static final String ZONE = "zone-b";
    private static final String POD = "disks-zone-b-0";
    private static final Duration WATCHED = Duration.ofSeconds(25);

    private static final Ground ground = Grounds.shared();
    private static final OwnCluster cluster = new OwnCluster(ground, "disks");

    @BeforeAll
    static void found() throws Exception {
        ground.hosts().assumeSpareIn(ZONE);
        cluster.found("{'replaceAfter':'20s','storage':{'storageClassName':'local'}}");
    }

    @BeforeEach
    void beginWhole() {
        cluster.patch("{'replaceWhen':null}");
        cluster.awaitWhole(3);
    }

    @AfterAll
    static void delete() {
        cluster.close();
    }

    @Test
    void aNodeWhoseMachineAndDiskVanishIsReplaced() throws Exception {
        String host = cluster.seen().hostOf(POD);
        String volume = cluster.seen().volumeOf(POD);
        try (Hosts hosts = ground.hosts()) {
            cluster.underLoad("vanished", () -> {
                hosts.switchOff(host);
                hosts.wipe(volume);
                hosts.forget(host);
                cluster.awaitNewVolume(POD, volume);
                cluster.awaitWhole(3);
            });
            assertThat(cluster.seen().hostOf(POD)).isIn(hosts.inZone(ZONE)).isNotEqualTo(host);
            assertThat(cluster.shardsByNode()).hasSize(3).containsEntry(POD, OwnCluster.SHARDS);
        }
    }

    @Test
    void aCordonedHostCausesNoDeletion() throws Exception {
        assertVolumesOutlast("cordoned", "its host is not proven gone", hosts -> {
            hosts.cordon(cluster.seen().hostOf(POD));
            ground.run("delete", "pod", POD, "--wait=false");
        });
    }

    /** With {@code Unreachable} the operator needs no proof, so only the rule about the zone holds it back. */
    @Test
    void aCutOffZoneCausesNoDeletion() throws Exception {
        cluster.patch("{'replaceWhen':'Unreachable'}");
        assertVolumesOutlast("cut-off", "no ready, schedulable host", hosts -> hosts.cutOff(ZONE));
    }

    private void assertVolumesOutlast(String title, String rule, Consumer<Hosts> fault) throws Exception {
        List<String> volumes = cluster.volumeIds();
        cluster.underLoad(title, () -> {
            try (Hosts hosts = ground.hosts()) {
                fault.accept(hosts);
                cluster.assertHeldUp(rule, WATCHED);
            }
            cluster.awaitWhole(3);
        });
        assertThat(cluster.volumeIds()).isEqualTo(volumes);
    }
}
