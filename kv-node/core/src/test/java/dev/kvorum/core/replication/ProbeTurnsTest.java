package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.lane.state.Pulse;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the eight lanes of four nodes. Node 1 shares shards with nodes 0 and 2, and none with node 3. */
class ProbeTurnsTest {

    private static final int NODES = 4;
    private static final int LANES = 8;
    private static final int SHARDS = 32;
    private static final int SELF = 1;
    private static final int STRANGER = 3;

    /** The latest moment at which a lane that probes in every round finds a node silent. */
    private static final int NOTICED_MS = Links.SILENT_MS + 110;

    private record Due(int node, int lane, ReplicationInput input) {}

    private final LaneMachine[][] lanes = new LaneMachine[NODES][LANES];
    private final ArrayDeque<Due> due = new ArrayDeque<>();
    private final int[][] probes = new int[NODES][NODES];
    private final long[] wallOffsetsMs = new long[NODES];
    private BiPredicate<Integer, Integer> isStalled = (_, _) -> false;
    private long nowMs = 1_000;

    @Test
    void idleNodesExchangeOneProbeInEachBeat() {
        meet(Feature.KNOWN_LEVEL);
        run(8_000);
        assertThat(probes[SELF]).containsExactly(0, 0, 80, 80);
        assertThat(probes[0][SELF]).isEqualTo(80);
        assertThat(probes[STRANGER]).containsOnly(0);
    }

    @Test
    void besideAnOlderReleaseAllLanesProbeTheirNeighbours() {
        meet(Feature.QUIET_LINKS.level() - 1);
        run(8_000);
        assertThat(probes[SELF]).containsExactly(80 * LANES, 0, 80 * LANES, 80);
    }

    @Test
    void aNodeWithAFullDiskIsProbedByAllLanes() {
        meet(Feature.KNOWN_LEVEL);
        tell(0, new ReplicationInput.DiskFull(ReplicationInput.Room.RESERVE));
        run(8_000);
        assertThat(probes[SELF][0]).isGreaterThanOrEqualTo(79 * LANES);
    }

    @Test
    void aNodeWhoseClockHasJumpedProbesFromAllLanes() {
        meet(Feature.KNOWN_LEVEL);
        wallOffsetsMs[SELF] = 3_600_000;
        run(8_000);
        assertThat(probes[SELF][0]).isGreaterThanOrEqualTo(79 * LANES);
    }

    @ParameterizedTest
    @ValueSource(ints = {30_000, -30_000})
    void allLanesFollowClocksThatAreSetWithinTwoRounds(int byMs) {
        meet(Feature.KNOWN_LEVEL);
        Arrays.fill(wallOffsetsMs, byMs);
        run(220);
        assertThat(lanes[SELF])
                .extracting(lane -> lane.clocks().clusterMs(nowMs))
                .allSatisfy(clusterMs -> assertThat(clusterMs).isBetween(nowMs + byMs - 20, nowMs + byMs + 20));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, STRANGER})
    void allLanesFindANodeSilentAsSoonAsWithProbesOfTheirOwnAndHearItAgain(int peer) {
        meet(Feature.KNOWN_LEVEL);
        for (int phase = 0; phase < 10; phase++) {
            isStalled = (node, _) -> node == peer;
            run(Links.SILENT_MS - 10);
            assertThat(lanesThatMissAReplica()).isEmpty();
            run(NOTICED_MS - Links.SILENT_MS + 10);
            assertThat(lanesThatMissAReplica()).hasSize(LANES);
            isStalled = (_, _) -> false;
            run(120);
            assertThat(lanesThatMissAReplica()).isEmpty();
            run(10_000);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void lanesThatStallAloneAreFoundAsSoon(int peer) {
        meet(Feature.KNOWN_LEVEL);
        for (int phase = 0; phase < 10; phase++) {
            isStalled = (node, lane) -> node == peer && (lane == 0 || lane == 3 || lane == 7);
            run(Links.SILENT_MS - 10);
            assertThat(lanesThatMissAReplica()).isEmpty();
            run(NOTICED_MS - Links.SILENT_MS + 10);
            assertThat(lanesThatMissAReplica()).containsExactly(0, 3, 7);
            isStalled = (_, _) -> false;
            run(10_120);
        }
    }

    @Test
    void aNodeThatHasPausedBlamesNoPeer() {
        meet(Feature.KNOWN_LEVEL);
        isStalled = (_, _) -> true;
        run(5_000);
        isStalled = (node, _) -> node != SELF;
        run(Links.SILENT_MS - 10);
        assertThat(lanesThatMissAReplica()).isEmpty();
    }

    private List<Integer> lanesThatMissAReplica() {
        return IntStream.range(0, SHARDS)
                .filter(shard -> lanes[SELF][shard % LANES].outlook().liveReplicas(shard) < 3)
                .mapToObj(shard -> shard % LANES)
                .distinct()
                .sorted()
                .toList();
    }

    private void meet(int featureLevel) {
        List<RingNode> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> new RingNode(id(i), "n" + i, "z" + i, 1, "h" + i, new Ports(1, 2, 3, 4, 5)))
                .toList();
        List<ShardEntry> shards = IntStream.range(0, SHARDS)
                .mapToObj(shard -> new ShardEntry(
                        shard, 1, List.of(id((shard + shard / LANES) % 2 == 0 ? SELF : STRANGER), id(0), id(2))))
                .toList();
        var plain = new RingChanged(Ring.at("c", 1, 3, nodes, shards), List.of(OneOfThree.bucket("default", 2)));
        var ring = new RingChanged(
                plain.ring(), plain.buckets(), plain.rows(), plain.unsettled(), Feature.upTo(featureLevel));
        for (int node = 0; node < NODES; node++) {
            var pulse = new Pulse(LANES);
            for (int lane = 0; lane < LANES; lane++) {
                var random = new SplittableRandom(node * LANES + lane);
                lanes[node][lane] =
                        new LaneMachine(id(node), ReplicationConfig.standard(), new Lane(lane, LANES), random);
                lanes[node][lane].share(pulse);
            }
            tell(node, ring);
            tell(node, new ReplicationInput.StandingChanged(Standing.VOTING));
        }
        for (int node = 0; node < NODES; node++) {
            var others = new TreeSet<>(nodes.stream().map(RingNode::id).toList());
            others.remove(id(node));
            tell(node, new ReplicationInput.MembersChanged(others));
            for (NodeId other : others) {
                tell(node, new ReplicationInput.LinkOpened(other));
            }
        }
        run(15_000);
        Arrays.stream(probes).forEach(ofNode -> Arrays.fill(ofNode, 0));
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += 10) {
            nowMs += 10;
            for (int node = 0; node < NODES; node++) {
                tell(node, new ReplicationInput.Tick(nowMs + wallOffsetsMs[node]));
            }
        }
    }

    private void tell(int node, ReplicationInput input) {
        IntStream.range(0, LANES).forEach(lane -> due.add(new Due(node, lane, input)));
        while (!due.isEmpty()) {
            Due next = due.remove();
            if (!isStalled.test(next.node, next.lane)) {
                lanes[next.node][next.lane].step(nowMs, next.input, effect -> perform(next.node, effect));
            }
        }
    }

    private void perform(int node, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.Send(NodeId to, var message)) {
            probes[node][to.low()] += message instanceof Probe ? 1 : 0;
            due.add(new Due(to.low(), Lane.of(message.id(), LANES), new ReplicationInput.Received(id(node), message)));
        }
    }
}
