package dev.kvorum.server.data;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.node.data.LoopInput;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.shard.memory.Charges;
import dev.kvorum.server.memory.Allowance;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that other event loops have passed to one loop. The answers among them are charged, so that lanes compute
 * no more while this loop is behind. Other nodes do not notice that, so far beyond the limit large answers are dropped,
 * and their requests fail. May be used from any thread.
 */
final class HandedInputs {

    private static final int MAX_OVERDRAW_FACTOR = 3;

    private record Handed(LoopInput input, long bytes) {}

    private final Queue<Handed> queue = new ConcurrentLinkedQueue<>();
    private final Allowance work;

    HandedInputs(Allowance work) {
        this.work = work;
    }

    void add(LoopInput input) {
        ClientReply reply = replyIn(input);
        long bytes = reply == null ? 0 : reply.heapBytes();
        if (bytes <= Charges.FREE_BYTES) {
            queue.add(new Handed(input, 0));
        } else if (work.usedBytes() < MAX_OVERDRAW_FACTOR * work.mostBytes()) {
            work.add(bytes);
            queue.add(new Handed(input, bytes));
        } else if (input instanceof LoopInput.Answer answer) {
            // The lane has ended this request, so no time-out would answer its client.
            var lost = ClientReply.Failed.unknown(ErrorCode.OVERLOADED, "this node has no memory for the reply");
            queue.add(new Handed(new LoopInput.Answer(answer.requestId(), lost), 0));
        }
    }

    @Nullable
    LoopInput poll() {
        Handed next = queue.poll();
        if (next == null) {
            return null;
        }
        if (next.bytes > 0) {
            work.add(-next.bytes);
        }
        return next.input;
    }

    private static @Nullable ClientReply replyIn(LoopInput input) {
        if (input instanceof LoopInput.ForLane(ReplicationInput.Received(var _, var message), long _)) {
            return message instanceof ReplicationMessage.Forwarded forwarded
                    ? forwarded.reply()
                    : message instanceof LeaderMessage.Unconfirmed unconfirmed ? unconfirmed.reply() : null;
        }
        return input instanceof LoopInput.Answer answer ? answer.reply() : null;
    }
}
