package dev.kvorum.server.node;

import static dev.kvorum.server.node.HarmedCluster.HARMED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.node.discard.OtherReplicas;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Level;
import dev.kvorum.server.door.LoggedLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a node does when its file check finds a damaged file. The node may discard its data and copy them anew
 * only when the other replicas are up and hold every write.
 */
class VolumeWatchIT {
    @TempDir
    Path directory;

    @Test
    void damagedVolumeIsKeptUntilTheOtherNodesAreBack() throws Exception {
        try (HarmedCluster cluster = new HarmedCluster(directory);
                LoggedLines log = new LoggedLines()) {
            cluster.age();
            String volume = cluster.volumeId();
            cluster.nodes.stop(0);
            NodeProcess node = cluster.nodes.server(HARMED).process();
            LoopbackNodes.awaitTrue("the node misses the other one", () -> node.liveReplicas(0) < 3);

            // RocksDB keeps the deleted SST file open, so reads still work and only the file check notices.
            cluster.harm(FileKind.TABLE, FileHarm.DELETED);
            LoopbackNodes.awaitTrue("five rounds find it", () -> log.count("the file check found damage") >= 5);
            assertThat(cluster.state()).isEqualTo(State.READY);

            cluster.nodes.startAgain(0);
            cluster.awaitWhole(() -> !cluster.volumeId().equals(volume));
            assertThat(cluster.missing()).isZero();
            assertThat(cluster.nodes.volume(HARMED).resolve("store.former")).exists();
        }
    }

    @Test
    void othersCannotStandInWhereAWriteMayBeOnOneReplicaOnly() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            VolumesIT.founded(nodes);
            NodeProcess node = nodes.server(0).process();
            LoopbackNodes.awaitTrue(
                    "the others can stand in", () -> others(nodes).canStandIn(liveReplicas(node)));

            var weak = new BucketSettings(
                    "weak", BucketSettings.Mode.QUORUM, BucketSettings.Conflict.SIBLINGS, Level.ONE, Level.ONE, false);
            LoopbackNodes.await(node.ownCluster().decide(0, new Command.DeclareBucket(weak)));

            LoopbackNodes.awaitTrue(
                    "the others may lack a write", () -> !others(nodes).holdEverything());
            assertThat(others(nodes).canStandIn(liveReplicas(node))).isFalse();
        }
    }

    private static OtherReplicas others(LoopbackNodes nodes) {
        NodeProcess node = nodes.server(0).process();
        return new OtherReplicas(
                Objects.requireNonNull(node.founded()).state(),
                Objects.requireNonNull(node.identity()).id(),
                VolumeId.parse(VolumesIT.volumeId(nodes, 0)));
    }

    private static List<Integer> liveReplicas(NodeProcess node) {
        return IntStream.range(0, Objects.requireNonNull(node.founded()).ring().shards())
                .mapToObj(node::liveReplicas)
                .toList();
    }
}
