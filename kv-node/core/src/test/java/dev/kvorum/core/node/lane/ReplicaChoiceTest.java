package dev.kvorum.core.node.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Send;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Fleet;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which replicas an event loop with two lanes asks for quorum reads. Node 3 shares the zone of node 0. */
class ReplicaChoiceTest implements LaneLoop.Shell {

    private static final long NOW_MS = 1_000;

    private final List<Send> sent = new ArrayList<>();
    private final LaneLoop loop = new LaneLoop(
            0,
            new Lanes(2, 1),
            lane -> new LaneMachine(id(0), ReplicationConfig.standard(), new Lane(lane, 2), new SplittableRandom(lane)),
            this);
    private int requests;

    @Test
    void readsOfOneTurnAskOneReplicaForDigests() {
        start(0);

        List<Send> turn = read(20);

        assertThat(turn)
                .hasSize(20)
                .extracting(Send::to)
                .containsOnly(turn.getFirst().to());
        assertThat(turn)
                .extracting(send -> ((ReadReplica) send.message()).detail())
                .containsOnly(Detail.DIGEST);
    }

    @Test
    void allLanesAvoidAReplicaThatHasNotAnsweredThoughItGetsAFrame() {
        start(0);
        NodeId slow = read(1).getFirst().to();

        for (int turn = 0; turn < 5; turn++) {
            hearProbe(slow);
            List<Send> asked = read(20);
            assertThat(asked).hasSize(20).extracting(Send::to).doesNotContain(slow);
            asked.forEach(this::answerRead);
        }
    }

    @Test
    void readsJoinAFrameThatLeavesAnyway() {
        start(0);

        for (int peer : List.of(1, 2, 2, 1)) {
            hearProbe(id(peer));
            List<Send> asked = read(20);
            assertThat(asked).hasSize(20).extracting(Send::to).containsOnly(id(peer));
            asked.forEach(this::answerRead);
        }
    }

    @Test
    void nodeWithoutAReplicaForwardsWithinItsZoneThoughAnotherGetsAFrame() {
        start(3);
        hearProbe(id(1));

        List<Send> turn = read(20);

        assertThat(turn).hasSize(20).extracting(Send::to).containsOnly(id(3));
        assertThat(turn).extracting(Send::message).hasOnlyElementsOfType(Forward.class);
    }

    /** The two shards have this node and nodes 1 and 2 as replicas, in different orders. */
    private void start(int inOwnZone) {
        List<RingNode> nodes = IntStream.range(0, 4)
                .mapToObj(i -> new RingNode(id(i), "n" + i, "z" + i % 3, 1, "h" + i, Fleet.PORTS))
                .toList();
        List<ShardEntry> entries = List.of(
                new ShardEntry(0, 1, List.of(id(1), id(2), id(inOwnZone))),
                new ShardEntry(1, 1, List.of(id(2), id(1), id(inOwnZone))));
        Ring ring = Ring.at("c", 1, 3, nodes, entries);
        List<NodeId> peers = List.of(id(1), id(2), id(3));
        loop.take(NOW_MS, new ReplicationInput.RingChanged(ring, List.of(BucketSettings.named("default"))));
        loop.take(NOW_MS, new ReplicationInput.StandingChanged(Standing.VOTING));
        loop.take(NOW_MS, new ReplicationInput.Tick(NOW_MS));
        loop.take(NOW_MS, new ReplicationInput.MembersChanged(new TreeSet<>(peers)));
        peers.forEach(peer -> loop.take(NOW_MS, new ReplicationInput.LinkOpened(peer)));
        loop.onFlushed();
    }

    /** Ends a turn with reads of different keys, and returns their messages. */
    private List<Send> read(int count) {
        sent.clear();
        for (int i = 0; i < count; i++) {
            Key key = new Key(0, new byte[] {(byte) ++requests});
            loop.ask(NOW_MS, requests, SampleRequests.of(key, new Operation.Read(), 2, 2));
        }
        loop.onFlushed();
        return List.copyOf(sent);
    }

    private void hearProbe(NodeId from) {
        loop.take(NOW_MS, new Received(from, new Probe(1, Standing.VOTING, Pace.STEADY, NOW_MS)));
    }

    private void answerRead(Send asked) {
        var answer = new ReadAnswer(asked.message().id(), 1, KvObject.ABSENT.digest(), null);
        loop.take(NOW_MS, new Received(asked.to(), answer));
    }

    private static NodeId id(int number) {
        return new NodeId(number, 0, number);
    }

    @Override
    public void perform(ReplicationEffect effect) {
        if (effect instanceof Send(NodeId to, Probe probe)) {
            loop.take(NOW_MS, new Received(to, new ProbeAnswer(probe.id(), Standing.VOTING, Pace.STEADY, NOW_MS)));
        } else if (effect instanceof Send send) {
            sent.add(send);
        }
    }

    @Override
    public void answer(long requestId, ClientReply reply) {
        throw new AssertionError("answered without the node's own copy: " + reply);
    }

    @Override
    public void hand(int other, LoopInput input) {
        throw new AssertionError("there is no loop " + other);
    }
}
