package dev.kvorum.core.node.lane;

import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.ReplyLimit;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;

/**
 * Keeps memory for the replies to the writes that arrive at one event loop. Each write names the size of reply for
 * which this node has room. If its reply is larger, the home does not apply it, and says what it needs. That much is
 * then reserved, and the write is sent again. The reservation ends when the client's connection has charged the reply.
 */
final class ReplyRoom {

    /** The first try of a write gets this fraction of the credit that is left. */
    private static final int CREDIT_SHARES = 16;

    /** This is enough for another try, because the home prolongs a long run. */
    private static final int LEAST_TRY_MS = 500;

    private static final Failed DROPPED = Failed.unknown(
            ErrorCode.OVERLOADED,
            "the command has run, but this node has no memory for its reply, which only feature level 18 reserves");

    private static final class Write {
        final long id;
        final ClientRequest request;
        long deadlineMs;
        long roomBytes;
        long creditBytes;
        long reservedBytes;

        Write(long id, ClientRequest request, long nowMs) {
            this.id = id;
            this.request = request;
            this.deadlineMs = nowMs + request.timeoutMs();
        }
    }

    private final SharedReads.Submitter lanes;
    private final LaneLoop.Shell shell;
    private final int loops;
    private final BiConsumer<ClientRequest, ClientReply> answered;
    private final LongMap<Write> sent = new LongMap<>();
    private final ArrayDeque<Write> waiting = new ArrayDeque<>();
    private NodeMemory memory = NodeMemory.UNLIMITED;
    private long lentBytes;

    /** @param answered is told each write with the reply of its last try */
    ReplyRoom(
            SharedReads.Submitter lanes,
            LaneLoop.Shell shell,
            int loops,
            BiConsumer<ClientRequest, ClientReply> answered) {
        this.lanes = lanes;
        this.shell = shell;
        this.loops = loops;
        this.answered = answered;
    }

    void limitTo(NodeMemory shared) {
        memory = shared;
    }

    int waiting() {
        return waiting.size();
    }

    /** A reply may always take the place of its request. */
    void ask(long nowMs, long requestId, ClientRequest request) {
        var write = new Write(requestId, request, nowMs);
        write.creditBytes = Math.max(0, memory.replyCreditBytes() / loops - lentBytes) / CREDIT_SHARES;
        lentBytes += write.creditBytes;
        write.roomBytes = write.creditBytes
                + Charges.FREE_BYTES
                + request.operation().sizeBytes()
                + 2L * ReplyLimit.STEP_BYTES * request.operation().weight();
        send(write, request);
    }

    private void send(Write write, ClientRequest request) {
        sent.put(write.id, write);
        lanes.submit(write.id, request.withReplyBytes(write.roomBytes));
    }

    void prolong(long requestId, int moreMs) {
        Write write = sent.get(requestId);
        if (write != null) {
            write.deadlineMs += moreMs;
        }
    }

    /** Returns false if the request is not one of these writes. */
    boolean onReply(long nowMs, long requestId, ClientReply reply) {
        Write write = sent.size() == 0 ? null : sent.remove(requestId);
        if (write == null) {
            return false;
        }
        lentBytes -= write.creditBytes;
        write.creditBytes = 0;
        if (reply instanceof Failed failed && failed.neededBytes() > 0) {
            // A list may grow between the tries, so a second miss at least doubles the room.
            write.roomBytes = Math.max(failed.neededBytes() / 8 * 9, 2 * write.reservedBytes);
            waiting.add(write);
        } else {
            // Below feature level 18, another node's home is not told of the room.
            boolean isTooMuch = memory.isOverdrawn() && ReplyLimit.bytesOf(reply) > write.roomBytes;
            answered.accept(write.request, reply);
            shell.answer(requestId, isTooMuch ? DROPPED : reply);
        }
        if (write.reservedBytes > 0) {
            memory.releaseReply(write.reservedBytes);
            write.reservedBytes = 0;
        }
        resume(nowMs);
        return true;
    }

    /** A write waits for at most half of its time. One that ran just before its deadline would end as unknown. */
    void onTick(long nowMs) {
        for (int left = waiting.size(); left > 0 && !waiting.isEmpty(); left--) {
            Write write = waiting.remove();
            if (write.deadlineMs - nowMs > write.request.timeoutMs() / 2) {
                waiting.add(write);
            } else {
                shell.answer(write.id, ReplyLimit.NO_ROOM);
            }
        }
        resume(nowMs);
    }

    private void resume(long nowMs) {
        while (!waiting.isEmpty()) {
            Write write = waiting.element();
            int leftMs = (int) (write.deadlineMs - nowMs);
            if (leftMs <= Math.min(LEAST_TRY_MS, write.request.timeoutMs() / 4)) {
                shell.answer(waiting.remove().id, ReplyLimit.NO_ROOM);
            } else if (memory.takeForReply(write.roomBytes)) {
                write.reservedBytes = write.roomBytes;
                send(waiting.remove(), write.request.withTimeoutMs(leftMs));
            } else {
                return;
            }
        }
    }
}
