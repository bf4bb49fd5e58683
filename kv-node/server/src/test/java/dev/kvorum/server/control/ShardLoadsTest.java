package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.LoadMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardLoadsTest {

    private final Map<NodeId, ShardLoads> nodes = new HashMap<>();
    private final List<Runnable> timers = new ArrayList<>();

    @Test
    void theRequestsOfAllNodesAreAddedUp() {
        ShardLoads planner = node(0, 0L, 1L);
        node(1, 50L, 2L);
        node(2, 7L, 0L);

        assertThat(planner.collect(2, List.of(id(1), id(2))).result()).containsExactly(57, 3);
    }

    @Test
    void aSilentNodeAndOneWithOtherShardsAreLeftOut() {
        ShardLoads planner = node(0, 0L, 1L);
        node(1, 50L, 2L);
        node(2, 9L);
        Future<long[]> sum = planner.collect(2, List.of(id(1), id(2), id(3)));
        assertThat(sum.isComplete()).isFalse();

        timers.forEach(Runnable::run);
        planner.onMessage(id(3), new LoadMessage.Requests(1, List.of(5L, 5L)));
        assertThat(sum.result()).containsExactly(50, 3);
    }

    private ShardLoads node(int number, Long... requests) {
        ShardLoads loads =
                new ShardLoads((ms, task) -> timers.add(task), (to, message) -> deliver(id(number), to, message));
        loads.countBy(() -> List.of(requests));
        nodes.put(id(number), loads);
        return loads;
    }

    private void deliver(NodeId from, NodeId to, LoadMessage message) {
        WireWriter out = new WireWriter();
        new ControlMessage.Load(message).write(out);
        ShardLoads receiver = nodes.get(to);
        if (receiver != null) {
            receiver.onMessage(
                    from, ((ControlMessage.Load) ControlMessage.read(new WireReader(out.toBytes()))).message());
        }
    }

    private static NodeId id(int number) {
        return new NodeId(0, 0, number);
    }
}
