package dev.kvorum.core.replication;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;

/** A client request that this node is working on. It is answered exactly once. */
abstract sealed class ClientOperation permits WriteOperation, ReadOperation, ForwardOperation, LedOperation {

    final long id;
    final Origin origin;
    final ClientRequest request;
    final int shard;
    long deadlineMs;
    private boolean answered;

    /** When the timer of a prolonged deadline fires. */
    private long prolongedTimerMs;

    ClientOperation(long id, Origin origin, ClientRequest request, int shard, long deadlineMs) {
        this.id = id;
        this.origin = origin;
        this.request = request;
        this.shard = shard;
        this.deadlineMs = deadlineMs;
    }

    boolean isAnswered() {
        return answered;
    }

    long givesUpAtMs(LaneState here) {
        return answered ? deadlineMs : here.charges.givesUpAtMs(origin, deadlineMs, request.timeoutMs());
    }

    /** Moves the deadline, and tells the node or event loop that waits for the answer. */
    void prolong(LaneState here, int moreMs, int graceMs, Timers.Cause cause) {
        deadlineMs += moreMs;
        prolongedTimerMs = deadlineMs + graceMs;
        here.timers.at(prolongedTimerMs, id, cause);
        int totalMs = here.charges.prolong(origin, moreMs);
        if (origin instanceof Origin.Peer peer) {
            here.send(peer.node(), new LeaderMessage.Prolonged(peer.id(), totalMs));
        } else if (origin instanceof Origin.Door(long requestId, boolean _)) {
            here.emit(new ReplicationEffect.Prolonged(requestId, moreMs));
        }
    }

    /** Whether a timer that fires now is that of a former deadline. */
    boolean outlivesTimer(LaneState here) {
        return prolongedTimerMs != 0 && here.nowMs() < prolongedTimerMs;
    }

    /** Charges what this attempt keeps in memory. If this returns false, it must end with {@link Effort#CROWDED}. */
    boolean hold(LaneState here, long bytes) {
        return answered || here.charges.hold(origin, bytes, bytes);
    }

    /** Answers the request, or lets it wait for memory after {@link Effort#CROWDED}. */
    void end(LaneState here, Admission admission, ClientReply reply) {
        if (!answered && Effort.CROWDED.equals(reply)) {
            answered = true;
            admission.awaitMemory(origin, request, deadlineMs);
        } else {
            answer(here, reply);
        }
    }

    void answer(LaneState here, ClientReply reply) {
        if (!answered) {
            answered = true;
            origin.answer(here, here.table().isDeleted(request.key()) ? afterDeletion(here) : reply);
        }
    }

    /** The bucket was deleted while the request ran, so the replicas may have answered from half-purged stores. */
    private ClientReply afterDeletion(LaneState here) {
        Failed refusal = Failed.deleted(here.table().settings(request.key()));
        return request.operation() instanceof Operation.Read
                ? refusal
                : Failed.unknown(refusal.code(), refusal.detail());
    }
}
