package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the eight lanes of node 0, which shares shards with nodes 1 and 2, and none with node 3. */
class ProbeTurnsTest {

    private static final int LANES = 8;
    private static final int SHARDS = 32;
    private static final NodeId STRANGER = id(3);

    private record Due(int lane, ReplicationInput input) {}

    private final List<LaneMachine> lanes = IntStream.range(0, LANES)
            .mapToObj(lane -> new LaneMachine(
                    id(0), ReplicationConfig.standard(), new Lane(lane, LANES), new SplittableRandom(lane)))
            .toList();
    private final ArrayDeque<Due> due = new ArrayDeque<>();
    private final List<NodeId> probed = new ArrayList<>();
    private long nowMs = 1_000;
    private boolean isStrangerDeaf;

    @BeforeEach
    void meet() {
        List<RingNode> nodes = IntStream.range(0, 4)
                .mapToObj(i -> new RingNode(id(i), "n" + i, "z" + i, 1, "h" + i, new Ports(1, 2, 3, 4, 5)))
                .toList();
        List<ShardEntry> shards = IntStream.range(0, SHARDS)
                .mapToObj(shard -> new ShardEntry(
                        shard, 1, List.of((shard + shard / LANES) % 2 == 0 ? id(0) : STRANGER, id(1), id(2))))
                .toList();
        toAll(new ReplicationInput.RingChanged(
                Ring.at("c", 1, 3, nodes, shards), List.of(OneOfThree.bucket("default", 2))));
        toAll(new ReplicationInput.StandingChanged(Standing.VOTING));
        toAll(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(1), id(2), STRANGER))));
        IntStream.rangeClosed(1, 3).forEach(peer -> toAll(new ReplicationInput.LinkOpened(id(peer))));
        run(2_000);
        probed.clear();
    }

    @Test
    void eachRoundProbesANeighbourFromAllLanesAndAnotherNodeFromOne() {
        run(8_000);
        assertThat(Collections.frequency(probed, id(1))).isEqualTo(80 * LANES);
        assertThat(Collections.frequency(probed, STRANGER)).isEqualTo(80);
    }

    @Test
    void allLanesFindANodeSilentAsSoonAsANeighbourWouldAndHearItAgain() {
        assertThat(lanes).allMatch(ProbeTurnsTest::seesStranger);
        isStrangerDeaf = true;
        run(Links.SILENT_MS + 120);
        assertThat(lanes).noneMatch(ProbeTurnsTest::seesStranger);
        isStrangerDeaf = false;
        run(120);
        assertThat(lanes).allMatch(ProbeTurnsTest::seesStranger);
    }

    private static boolean seesStranger(LaneMachine lane) {
        return IntStream.range(0, SHARDS)
                .filter(shard -> lane.outlook().home(shard) != null)
                .allMatch(shard -> lane.outlook().liveReplicas(shard) == 3);
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += 10) {
            nowMs += 10;
            toAll(new ReplicationInput.Tick(nowMs));
        }
    }

    private void toAll(ReplicationInput input) {
        IntStream.range(0, LANES).forEach(lane -> due.add(new Due(lane, input)));
        while (!due.isEmpty()) {
            Due next = due.remove();
            lanes.get(next.lane).step(nowMs, next.input, effect -> perform(next.lane, effect));
        }
    }

    private void perform(int lane, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.ToAllLanes(ReplicationInput input)) {
            IntStream.range(0, LANES).forEach(other -> due.add(new Due(other, input)));
        } else if (effect instanceof ReplicationEffect.Send(NodeId to, Probe probe)) {
            probed.add(to);
            if (!(isStrangerDeaf && to.equals(STRANGER))) {
                var answer = new ProbeAnswer(probe.id(), Standing.VOTING, Pace.STEADY, nowMs);
                due.add(new Due(lane, new ReplicationInput.Received(to, answer)));
            }
        }
    }
}
