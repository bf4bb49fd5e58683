package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.memory.Allowance;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandedInputsTest {

    private static final NodeId PEER = new NodeId(1, 0, 1);
    private static final ClientReply LARGE =
            new ClientReply.Answered(Answer.bulk("v".repeat(10_000)), List.of(), 0, Achieved.NOTHING);

    private final Allowance work = new Allowance(1_000);
    private final HandedInputs handed = new HandedInputs(work);

    @Test
    void eachReplyBeyondTheLimitBecomesARefusal() {
        handed.add(new LoopInput.Answer(1, LARGE));
        handed.add(new LoopInput.Answer(2, LARGE));
        handed.add(received(new Forwarded(3, LARGE)));
        handed.add(received(new LeaderMessage.Unconfirmed(4, 0, Term.NONE, LARGE)));
        assertThat(work.usedBytes()).isEqualTo(LARGE.heapBytes());

        var lost = ClientReply.Failed.unknown(ErrorCode.OVERLOADED, "this node has no memory for the reply");
        assertThat(handed.poll()).isEqualTo(new LoopInput.Answer(1, LARGE));
        assertThat(handed.poll()).isEqualTo(new LoopInput.Answer(2, lost));
        assertThat(handed.poll()).isEqualTo(received(new Forwarded(3, lost)));
        assertThat(handed.poll()).isEqualTo(received(new Forwarded(4, lost)));
        assertThat(work.usedBytes()).isZero();
    }

    @Test
    void eachReplicaWriteBeyondTheLimitLeavesItsSenderAndId() {
        handed.add(received(write(1)));
        handed.add(received(write(2)));
        handed.add(received(new HashedWrite(write(3), 0, 0, 0)));

        assertThat(handed.poll()).isInstanceOf(LoopInput.ForLane.class);
        assertThat(handed.poll()).isEqualTo(new LoopInput.DroppedWrite(PEER, 2));
        assertThat(handed.poll()).isEqualTo(new LoopInput.DroppedWrite(PEER, 3));
        assertThat(work.usedBytes()).isZero();
    }

    @Test
    void repliesThatHaveRoomAreKeptBeyondTheLimit() {
        var inputs = List.of(
                new LoopInput.Answer(1, LARGE),
                new LoopInput.Answer(2, LARGE, true),
                received(new Forwarded(3, LARGE, true)));
        inputs.forEach(handed::add);
        inputs.forEach(input -> assertThat(handed.poll()).isEqualTo(input));
    }

    private static WriteReplica write(long id) {
        var value = new Sibling(new Dot(1, 1), Kind.BYTES, "", 0, 1, new byte[0], new byte[20_000]);
        return new WriteReplica(
                id, 1, new Key(0, new byte[] {1}), KvObject.ABSENT.overwriteAll(value), Durability.FSYNC, 2_000);
    }

    private static LoopInput received(ReplicationMessage message) {
        return new LoopInput.ForLane(new ReplicationInput.Received(PEER, message), 0);
    }
}
