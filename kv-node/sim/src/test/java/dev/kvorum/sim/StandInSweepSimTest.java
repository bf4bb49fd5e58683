package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In a cluster with a leader bucket, only a shard's leader can sweep it. */
@Tag("slow")
class StandInSweepSimTest {
    private final IdleCluster cluster = new IdleCluster(1, 3, 1);
    private final Node slow = cluster.victim;

    @Test
    void tombstonesGoWhileTheFirstReplicaHasSteppedBack() {
        Key key = IntStream.range(0, 100)
                .mapToObj(i -> new Key(1, ("k" + i).getBytes(StandardCharsets.UTF_8)))
                .filter(each -> slow.id().equals(slow.home(slow.ring().shardOf(each.slot()))))
                .findFirst()
                .orElseThrow();
        slow.assume(Speed.SLOW);
        cluster.msUntilReplaced();

        write(key, new Operation.Put(Kind.BYTES, "", new byte[8], Expiry.NEVER, Condition.NONE));
        write(key, new Operation.Delete(Condition.NONE));
        assertThat(cluster.world.nodes())
                .noneMatch(node -> node.disk().newest(key).isAbsent());

        cluster.pass((int) RepairLimits.STANDARD.removeAfterMs() + 60_000);
        assertThat(slow.home(slow.ring().shardOf(key.slot()))).isNotEqualTo(slow.id());
        assertThat(cluster.world.nodes())
                .allMatch(node -> node.disk().newest(key).isAbsent());
    }

    private void write(Key key, Operation operation) {
        cluster.others().getFirst().submit(new LeaderRequests(key, 3, 1_000).of(key, operation), reply -> {});
        cluster.pass(2_000);
    }
}
