package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.peer.LostReplies;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that other event loops have passed to one loop. Their values are charged, so that lanes compute no more
 * while this loop is behind. Other nodes do not notice that at once, so far beyond the limit a read's reply is replaced
 * by an error, and a replica write is refused. Other messages between replicas are lost, as on a full link. May be used
 * from any thread.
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
        ReplicationMessage message =
                input instanceof LoopInput.ForLane(Received received, long _) ? received.message() : null;
        long bytes = input instanceof LoopInput.Answer answer
                ? answer.reply().heapBytes()
                : message == null ? 0 : message.valueBytes();
        boolean hasRoom = input instanceof LoopInput.Answer answer
                ? answer.hasRoom()
                : message instanceof Forwarded reply && reply.mustArrive();
        if (bytes <= Charges.FREE_BYTES) {
            queue.add(new Handed(input, 0));
        } else if (work.usedBytes() < MAX_OVERDRAW_FACTOR * work.mostBytes() || message instanceof Forward || hasRoom) {
            // Only its lane can refuse a forwarded request. Its sender holds further ones back while probes are late.
            work.add(bytes);
            queue.add(new Handed(input, bytes));
        } else if (input instanceof LoopInput.Answer answer) {
            queue.add(new Handed(new LoopInput.Answer(answer.requestId(), LostReplies.ERROR), 0));
        } else if (input instanceof LoopInput.ForLane(Received received, long handedMs)
                && LostReplies.inPlaceOf(received.message()) instanceof Forwarded refusal) {
            var failed = new Received(received.from(), refusal);
            queue.add(new Handed(new LoopInput.ForLane(failed, handedMs), 0));
        } else if (input instanceof LoopInput.ForLane(Received received, long _)
                && (message instanceof WriteReplica || message instanceof HashedWrite)) {
            queue.add(new Handed(
                    new LoopInput.DroppedWrite(
                            received.from(), received.message().id()),
                    0));
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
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
}
