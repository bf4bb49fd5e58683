package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Dot;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ForwardsTest {

    private static final ClientReply ANSWER =
            ClientReply.Failed.notApplied(ErrorCode.STORAGE_FULL, "the home's own answer");

    private OneOfThree home = new OneOfThree();

    @Test
    void forwardThatComesTwiceIsCarriedOutOnce() {
        home.runUntilIdle();
        Forward forward = deletion();
        home.hear(id(1), forward);
        Dot dot = home.stored().siblings().getFirst().dot();
        home.hear(id(1), forward);
        assertThat(home.stored().siblings().getFirst().dot()).isEqualTo(dot);
        home.acknowledgeWrites();
        assertThat(home.sent(Forwarded.class)).hasSize(1);
    }

    @Test
    void secondCopyOfAForwardIsNotRefusedInPlaceOfTheFirst() {
        home.runUntilIdle();
        Forward forward = deletion();
        home.hear(id(1), forward);
        home.step(new ReplicationInput.StandingChanged(Standing.DRAINING));
        home.hear(id(1), forward);
        assertThat(home.refusals()).containsExactly(Refused.Reason.REPEATED);
    }

    @Test
    void writeWaitsWhileSuspectedReplicasAnswerProbes() {
        home.run(Admission.PATIENCE_MS);
        home.become(2, Loss.NONE, 0);
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>()));
        long write = home.put("value", null);
        home.run(200);
        assertThat(home.replyTo(write)).isNull();
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(1)))));
        assertThat(home.receivers(Forward.class)).containsExactly(id(1));

        home.step(new ReplicationInput.MembersChanged(new TreeSet<>()));
        home.deaf.addAll(List.of(id(1), id(2)));
        long refused = home.put("value", null);
        home.run(Links.SILENT_MS + 200);
        assertThat(home.reply(refused, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.NOT_APPLIED);
    }

    @Test
    void forwardedReadOutlastsTheSuspicionOfOneReplicaAfterTheOther() {
        home.run(Admission.PATIENCE_MS);
        home.become(2, Loss.NONE, 0);
        long read = home.get();
        var other = home.sent(Forward.class).getLast().to().equals(id(1)) ? id(2) : id(1);
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(other))));
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>()));
        home.run(50);
        OneOfThree.Sent<Forward> last = home.sent(Forward.class).getLast();
        home.hear(last.to(), new Forwarded(last.message().id(), ANSWER));
        assertThat(home.replyTo(read)).isEqualTo(ANSWER);
    }

    @Test
    void forwardedWriteWithAnIdOutlastsTheSuspicionOfItsReplicas() {
        home.run(Admission.PATIENCE_MS);
        home.features.add(Feature.LEADERS);
        home.become(2, Loss.NONE, 0);
        long write =
                home.ask(OneOfThree.request(new Operation.Add(1), null).withId(RequestId.parse("", new byte[] {1})));
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>()));
        home.run(ReplicationConfig.standard().holdMs() * 2);
        assertThat(home.replyTo(write)).isNull();
        home.step(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(1), id(2)))));
        assertThat(home.sent(Forward.class)).hasSize(2);
    }

    @Test
    void writeWaitsOnForAHomeThatWasOnlySlow() {
        long write = forwardedWrite();
        home.deaf.add(id(1));
        home.run(Links.SILENT_MS + 100);
        home.deaf.clear();
        home.run(ReplicationConfig.standard().holdMs() * 2);
        assertThat(home.replyTo(write)).isNull();

        Forward sent = home.sent(Forward.class).getFirst().message();
        home.hear(id(1), new Forwarded(sent.id(), ANSWER));
        assertThat(home.replyTo(write)).isEqualTo(ANSWER);
    }

    @Test
    void writeIsUnknownOnlyWhenASilentHomeCanNoLongerApplyIt() {
        long write = forwardedWrite();

        home.deaf.add(id(1));
        home.run(2_000);
        assertThat(home.replyTo(write)).isNull();
        home.run(100);
        assertThat(home.replyTo(write)).isInstanceOf(ClientReply.Failed.class);
    }

    @Test
    void writeWithAnIdLeavesASilentHomeAndStaysUnknownIfTheNextRefusesIt() {
        forwardedWrite();
        home.features.add(Feature.LEADERS);
        home.become(1, Loss.NONE);
        long write =
                home.ask(OneOfThree.request(new Operation.Add(1), null).withId(RequestId.parse("", new byte[] {1})));

        home.deaf.add(id(1));
        home.run(850);
        OneOfThree.Sent<Forward> again = home.sent(Forward.class).getLast();
        assertThat(again.to()).isEqualTo(id(2));
        assertThat(again.message().request().id()).isNotNull();
        home.hear(id(2), new Forwarded(again.message().id(), ANSWER));

        assertThat(home.reply(write, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void writeIsUnknownWhenTheHomeComesBackOverAnotherLink() {
        long write = forwardedWrite();
        home.step(new ReplicationInput.LinkClosed(id(1)));
        home.step(new ReplicationInput.LinkOpened(id(1)));
        home.run(ReplicationConfig.standard().holdMs() + 50);
        assertThat(home.replyTo(write)).isInstanceOf(ClientReply.Failed.class);
    }

    @Test
    void nodeWithoutAReplicaAlsoAsksTheThirdZoneWhatHasBecomeOfAWrite() {
        home.features.addAll(List.of(Feature.LEADERS, Feature.FAILOVER));
        home.buckets = List.of(BucketSettings.led("default"));
        home.leaveShard(2);
        home.run(100);
        home.put("value", null);
        assertThat(home.receivers(Forward.class)).containsExactly(id(1));

        home.step(new ReplicationInput.LinkClosed(id(1)));

        assertThat(home.receivers(Inquiry.class)).containsExactlyInAnyOrder(id(3), id(2));
    }

    /**
     * Submits a write to node 0, which forwards it to node 1, and returns the request's id. Node 0 has only just
     * started, so it leaves the role of the home to node 1, which is steady.
     */
    private long forwardedWrite() {
        home = OneOfThree.justStarted();
        home.peers = Pace.STEADY;
        home.meetPeers();
        home.run(100);
        long write = home.put("value", null);
        assertThat(home.receivers(Forward.class)).containsExactly(id(1));
        return write;
    }

    private Forward deletion() {
        Operation delete = new Operation.Delete(Condition.NONE);
        return new Forward(
                5,
                1234,
                1,
                Detour.NONE,
                OneOfThree.request(delete, home.stored().version()));
    }
}
