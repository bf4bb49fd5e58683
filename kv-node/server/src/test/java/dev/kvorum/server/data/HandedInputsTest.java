package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.node.data.LoopInput;
import dev.kvorum.core.redis.Answer;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.memory.Allowance;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandedInputsTest {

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

    private static LoopInput received(ReplicationMessage message) {
        return new LoopInput.ForLane(new ReplicationInput.Received(new NodeId(1, 0, 1), message), 0);
    }
}
