package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.lane.state.Claims;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.lane.state.WarmUp;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how the role of a shard's home passes from one node to another. Node 0 is under test, and the test plays the
 * other replicas.
 */
class ClaimsTest {

    private final OneOfThree node = new OneOfThree();

    /**
     * Tells node 0 that it was paused. Another node may have become the shard's home meanwhile, so node 0 must ask the
     * other replicas to back it again. They do not answer until the test makes them.
     */
    private void becomeHomeAnew() {
        node.yielding = false;
        node.step(new ReplicationInput.WasAway());
    }

    private void isBackedBy(int from) {
        Yield claim = node.sent(Yield.class).getLast().message();
        node.hear(id(from), new Yielded(claim.id(), 0));
    }

    /**
     * Makes node 0 regard node 1 as the shard's home. Node 0 is told that it was paused, and a node that has just
     * paused leaves that role to a steady one.
     */
    private void leaveTheHomeToNode1() {
        node.peers = Pace.STEADY;
        node.run(WarmUp.SHORTEST_MS);
        node.step(new ReplicationInput.WasAway());
        node.effects.clear();
    }

    private long put() {
        return node.put("value", Version.EMPTY);
    }

    private long increment() {
        return node.ask(OneOfThree.request(new Operation.Add(1), null));
    }

    /**
     * Increments the test's counter key once. A new home must first read a key from the other replicas, so the test's
     * own increments then need no such read.
     */
    private void beginCounting() {
        increment();
        node.answerReads(KvObject.ABSENT);
        node.acknowledgeWrites();
        node.effects.clear();
    }

    // ---- a node that asks to be the home

    @Test
    void newHomeWritesNothingBeforeAMajorityBacksIt() {
        becomeHomeAnew();
        put();
        assertThat(node.receivers(Yield.class)).containsExactly(id(1), id(2));
        assertThat(node.sent(WriteReplica.class)).isEmpty();
        node.run(2 * Claims.MAX_WAIT_MS - 100);
        assertThat(node.sent(WriteReplica.class)).isEmpty();
        isBackedBy(2);
        assertThat(node.sent(WriteReplica.class)).hasSize(2);
    }

    @Test
    void answerToAnEarlierClaimDoesNotCount() {
        becomeHomeAnew();
        Yield earlier = node.sent(Yield.class).getFirst().message();
        becomeHomeAnew();
        put();
        node.hear(id(1), new Yielded(earlier.id(), 0));
        assertThat(node.sent(WriteReplica.class)).isEmpty();
    }

    @Test
    void nodeThatReachesNoMajorityBeginsAloneAndAsksAnewWhenItMeetsAReplica() {
        node.step(new ReplicationInput.LinkClosed(id(1)));
        node.step(new ReplicationInput.LinkClosed(id(2)));
        becomeHomeAnew();
        node.effects.clear();
        node.run(Claims.MAX_WAIT_MS + 20);
        assertThat(node.effects).contains(new ReplicationEffect.Trace(ReplicationEffect.Event.TOOK_OVER, 0));
        node.effects.clear();
        node.step(new ReplicationInput.LinkOpened(id(1)));
        put();
        assertThat(node.sent(Yield.class)).isNotEmpty();
        assertThat(node.sent(WriteReplica.class)).isEmpty();
    }

    @Test
    void writeGoesThroughTheReplicaThatReachesTheHomeIfThisNodeDoesNot() {
        node.step(new ReplicationInput.LinkClosed(id(1)));
        becomeHomeAnew();
        Yield claim = node.sent(Yield.class).getLast().message();
        node.hear(id(2), new NotHome(claim.id(), id(1)));
        put();
        assertThat(node.sent(Forward.class)).singleElement().satisfies(sent -> {
            assertThat(sent.to()).isEqualTo(id(2));
            assertThat(sent.message().detour()).isEqualTo(Detour.ALLOWED);
        });
    }

    // ---- the home

    @Test
    void formerHomeResignsFromTheNewHalvesOfItsShard() {
        leaveTheHomeToNode1();
        splitInto(4, OneOfThree.ring(1).entry(0).replicas());
        assertThat(node.sent(Yielded.class))
                .filteredOn(sent -> sent.to().equals(id(2)))
                .extracting(sent -> sent.message().shard())
                .containsExactly(1, 2, 3);
    }

    @Test
    void homeThatKeepsOneHalfAsksToBeBackedThereAndResignsFromTheOther() {
        node.peers = Pace.STEADY;
        node.run(WarmUp.SHORTEST_MS);
        node.effects.clear();
        node.yielding = false;
        splitInto(2, List.of(id(1), id(2), id(0)));
        assertThat(node.sent(Yield.class))
                .extracting(sent -> sent.message().shard())
                .containsExactly(0, 0);
        assertThat(node.sent(Yielded.class))
                .extracting(sent -> sent.message().shard())
                .contains(1);
    }

    /** Shard 0 keeps its replicas, and the new shards get these. */
    private void splitInto(int shards, List<NodeId> replicas) {
        Ring whole = OneOfThree.ring(1);
        List<ShardEntry> halves = IntStream.range(0, shards)
                .mapToObj(shard ->
                        new ShardEntry(shard, 2, shard == 0 ? whole.entry(0).replicas() : replicas))
                .toList();
        node.step(new ReplicationInput.RingChanged(Ring.at("c", 2, 3, whole.nodes(), halves), node.buckets));
    }

    @Test
    void incrementIsNotAcknowledgedByAReplicaThatBacksAnotherHome() {
        beginCounting();
        long asked = increment();
        WriteReplica sent = node.sent(WriteReplica.class).getLast().message();
        Yield claim = node.claim();
        node.hear(id(2), new NotHome(claim.id(), id(1)));
        node.hear(id(2), new WriteAck(sent.id(), node.epoch));
        assertThat(node.replyTo(asked)).isNull();
        node.hear(id(1), new WriteAck(sent.id(), node.epoch));
        assertThat(node.replyTo(asked)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void replicaThatBacksTheHomeLateCountsOnlyForIncrementsThatAreReadAfterwards() {
        node.step(new ReplicationInput.LinkClosed(id(2)));
        beginCounting();
        node.yielding = false;
        node.step(new ReplicationInput.LinkOpened(id(2)));
        long early = increment();
        node.answerReads(KvObject.ABSENT);
        WriteReplica sent = node.sent(WriteReplica.class).getLast().message();
        isBackedBy(2);
        node.hear(id(2), new WriteAck(sent.id(), node.epoch));
        assertThat(node.replyTo(early)).isNull();

        long late = increment();
        assertThat(node.sent(WriteReplica.class).getLast().message()).isEqualTo(sent);
        node.answerReads(KvObject.ABSENT);
        WriteReplica next = node.sent(WriteReplica.class).getLast().message();
        node.hear(id(2), new WriteAck(next.id(), node.epoch));
        assertThat(node.replyTo(late)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void homeThatIsLeftByItsBackersWritesNothingMore() {
        node.runUntilIdle();
        Yield claim = node.claim();
        node.yielding = false;
        node.hear(id(1), new NotHome(claim.id(), id(1)));
        put();
        assertThat(node.sent(WriteReplica.class)).hasSize(2);
        node.hear(id(2), new NotHome(claim.id(), id(1)));
        put();
        assertThat(node.sent(WriteReplica.class)).hasSize(2);
    }

    @Test
    void incrementWaitsUntilAHomeThatDisappearedMustHaveStopped() {
        leaveTheHomeToNode1();
        node.hear(id(1), new Yield(77, 1, 0));
        node.peers = Pace.WARMING_UP;
        node.saysPace(2, Pace.WARMING_UP);
        node.step(new ReplicationInput.LinkClosed(id(1)));
        node.put("5", Version.EMPTY);
        assertThat(node.sent(WriteReplica.class)).hasSize(2);
        node.acknowledgeWrites();
        long asked = increment();
        node.run(Claims.MAX_WAIT_MS - 20);
        assertThat(node.sent(WriteReplica.class)).hasSize(2);
        node.run(40);
        node.answerReads(KvObject.ABSENT);
        node.acknowledgeWrites();
        assertThat(node.replyTo(asked)).isInstanceOf(ClientReply.Written.class);
    }

    // ---- a replica

    @Test
    void replicaBacksOnlyTheNodeThatItConsidersTheHome() {
        node.peers = Pace.STEADY;
        node.run(WarmUp.SHORTEST_MS);
        node.hear(id(1), new Yield(77, 1, 0));
        assertThat(node.sent(Yielded.class)).isEmpty();
        assertThat(node.sent(NotHome.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.message()).isEqualTo(new NotHome(77, id(0))));
        node.step(new ReplicationInput.WasAway());
        assertThat(node.sent(Yielded.class))
                .extracting(OneOfThree.Sent::message)
                .contains(new Yielded(77, 0));
    }

    @Test
    void replicaBacksTheNextHomeOnceTheFormerOneHasStopped() {
        leaveTheHomeToNode1();
        node.hear(id(1), new Yield(77, 1, 0));
        node.effects.clear();
        node.saysPace(1, Pace.WARMING_UP);
        node.hear(id(2), new Yield(88, 1, 0));
        assertThat(node.sent(Yielded.class)).isEmpty();
        node.hear(id(1), new Yielded(77, 0));
        assertThat(node.receivers(Yielded.class)).containsExactly(id(2));
        assertThat(node.sent(NotHome.class)).isEmpty();
    }

    @Test
    void shardsThatDoNotExistAreIgnored() {
        for (int shard : new int[] {-1, 1, Integer.MAX_VALUE}) {
            node.hear(id(1), new Yield(77, 1, shard));
            node.hear(id(1), new Yielded(77, shard));
        }
        node.run(100);
        assertThat(node.sent(Yielded.class)).isEmpty();
    }

    @Test
    void silentHomeIsToldThatItIsNotBackedAnyMoreBeforeTheNextOneIs() {
        leaveTheHomeToNode1();
        node.hear(id(1), new Yield(77, 1, 0));
        node.effects.clear();
        node.deaf.add(id(1));
        node.run(Links.SILENT_MS + 200);
        node.hear(id(2), new Yield(88, 1, 0));
        assertThat(node.sent(NotHome.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent).isEqualTo(new OneOfThree.Sent<>(id(1), new NotHome(77, id(2)))));
        assertThat(node.receivers(Yielded.class)).containsExactly(id(2));
    }

    @Test
    void writeThatWaitsForItsTurnWhileTheHomeMovesIsMadeByTheNewHome() {
        node.peers = Pace.STEADY;
        node.run(WarmUp.SHORTEST_MS);
        node.readsWait = true;
        put();
        leaveTheHomeToNode1();
        node.finishOne();
        node.run(10);
        assertThat(node.sent(WriteReplica.class)).isEmpty();
        assertThat(node.sent(Forward.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.to()).isEqualTo(id(1)));
        assertThat(node.stored().isAbsent()).isTrue();
    }

    // ---- forwarded writes

    private Forward forwarded(Detour detour) {
        return new Forward(5, 1234, 1, detour, OneOfThree.request(new Operation.Delete(Condition.NONE), Version.EMPTY));
    }

    @Test
    void peerThatTakesANodeForTheHomeIsToldWhoIs() {
        leaveTheHomeToNode1();
        node.hear(id(2), forwarded(Detour.NONE));
        assertThat(node.sent(NotHome.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.message()).isEqualTo(new NotHome(5, id(1))));
        assertThat(node.sent(Forward.class)).isEmpty();
    }

    @Test
    void peerIsSentToTheReplicaThatStillReachesTheHomeAfterHalfASecond() {
        leaveTheHomeToNode1();
        node.peers = Pace.WARMING_UP;
        node.yielding = false;
        node.step(new ReplicationInput.LinkClosed(id(1)));
        node.run(200);
        node.hear(id(2), new NotHome(node.claim().id(), id(1)));
        node.hear(id(3), forwarded(Detour.NONE));
        assertThat(node.sent(NotHome.class)).isEmpty();

        node.run(500);
        assertThat(node.sent(NotHome.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.message()).isEqualTo(new NotHome(5, id(2))));
    }

    @Test
    void writeWithAnIdIsRepeatedThroughTheReplicaThatStillReachesTheHome() {
        node.features.add(Feature.LEADERS);
        node.become(1, Loss.NONE);
        leaveTheHomeToNode1();
        node.ask(OneOfThree.request(new Operation.Add(1), null).withId(RequestId.parse("", new byte[] {1})));
        node.peers = Pace.WARMING_UP;
        node.yielding = false;
        node.run(200);
        node.step(new ReplicationInput.LinkClosed(id(1)));
        node.hear(id(2), new NotHome(node.claim().id(), id(1)));
        node.run(1_000);

        assertThat(node.receivers(Forward.class)).containsExactly(id(1), id(2));
    }

    @Test
    void writeOfAPeerThatCannotReachTheHomeIsPassedOn() {
        leaveTheHomeToNode1();
        node.hear(id(2), forwarded(Detour.ALLOWED));
        var passedOn = node.sent(Forward.class).getFirst();
        assertThat(passedOn.to()).isEqualTo(id(1));
        assertThat(passedOn.message().detour()).isEqualTo(Detour.NONE);
        var reply = ClientReply.Failed.unknown(dev.kvorum.core.request.ErrorCode.TIMEOUT, "as the home says");
        node.hear(id(1), new Forwarded(passedOn.message().id(), reply));
        assertThat(node.sent(Forwarded.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.message()).isEqualTo(new Forwarded(5, reply)));
    }

    @Test
    void writeGoesToTheHomeThatItWasToldOrBackWhereThatCannotBeReached() {
        leaveTheHomeToNode1();
        put();
        long write = node.sent(Forward.class).getFirst().message().id();
        node.hear(id(1), new NotHome(write, id(2)));
        var redirected = node.sent(Forward.class).getLast();
        assertThat(redirected.to()).isEqualTo(id(2));

        node.hear(id(2), new NotHome(redirected.message().id(), id(9)));
        var back = node.sent(Forward.class).getLast();
        assertThat(back.to()).isEqualTo(id(2));
        assertThat(back.message().detour()).isEqualTo(Detour.ALLOWED);
        assertThat(node.stored()).isEqualTo(KvObject.ABSENT);
    }

    @Test
    void lateCopyOfAnAnswerDoesNotCountForTheSecondVisit() {
        leaveTheHomeToNode1();
        put();
        long first = node.sent(Forward.class).getFirst().message().id();
        node.hear(id(1), new NotHome(first, id(2)));
        node.hear(
                id(2), new NotHome(node.sent(Forward.class).getLast().message().id(), id(1)));
        int sent = node.sent(Forward.class).size();
        assertThat(node.sent(Forward.class).getLast().to()).isEqualTo(id(1));
        node.hear(id(1), new NotHome(first, id(2)));
        assertThat(node.sent(Forward.class)).hasSize(sent);
    }
}
