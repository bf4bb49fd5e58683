package dev.kvorum.core.node.lane;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.NodeId;

/**
 * A message from one event loop of a node to another. Each shard is served by one loop, so requests that arrive
 * elsewhere are passed to it, and their answers are passed back.
 */
public sealed interface LoopInput {

    /**
     * A request, message or storage result that arrived at one event loop, and is passed to the loop that serves its
     * shard.
     *
     * @param handedMs when it was passed on, so that its time in the queue can be subtracted from its timeout
     */
    record ForLane(ReplicationInput input, long handedMs) implements LoopInput {

        /**
         * The request or message that another event loop passed to this one, with its timeout reduced by the time that
         * it waited in this loop's queue.
         */
        public ReplicationInput aged(long nowMs) {
            long ageMs = nowMs - handedMs;
            if (ageMs > 0 && input instanceof Submit(long tag, ClientRequest request)) {
                return new Submit(tag, request.withTimeoutMs((int) Math.max(0, request.timeoutMs() - ageMs)));
            }
            return ageMs > 0 && input instanceof Received(var from, var message)
                    ? new Received(from, message.aged(ageMs))
                    : input;
        }
    }

    /**
     * The answer to a client request, on its way back to the event loop that has the client's connection.
     *
     * @param hasRoom whether that loop has kept memory for it, so that it must not be dropped
     */
    record Answer(long requestId, ClientReply reply, boolean hasRoom) implements LoopInput {

        public Answer(long requestId, ClientReply reply) {
            this(requestId, reply, false);
        }
    }

    /** The deadline of a client request has moved, so the event loop that has its connection must wait longer. */
    record Prolonged(long requestId, int moreMs) implements LoopInput {}

    /** Stands for a replica write that was dropped on its way to this loop, for lack of memory. */
    record DroppedWrite(NodeId from, long id) implements LoopInput {}
}
