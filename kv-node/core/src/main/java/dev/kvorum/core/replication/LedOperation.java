package dev.kvorum.core.replication;

import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.LeaderMessage.Unconfirmed;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/** A request for a leader bucket that this node has handed to its leader. */
final class LedOperation extends ClientOperation implements Leading.Forwardable {
    private final LaneState here;
    private final Admission admission;
    private boolean isJournaled;
    private boolean hasLeft;

    LedOperation(LaneState here, Admission admission, Origin origin, ClientRequest request, int shard) {
        super(here.nextId(), origin, request, shard, here.nowMs() + request.timeoutMs());
        this.here = here;
        this.admission = admission;
    }

    void start(Leading leading) {
        admission.operations.put(id, this);
        here.timers.at(deadlineMs, id, Timers.Cause.DEADLINE);
        here.homes.countRequest(shard);
        leading.take(shard, this);
    }

    @Override
    public Object origin() {
        return origin;
    }

    @Override
    public ClientRequest request() {
        return request;
    }

    @Override
    public boolean isAnswered() {
        return hasLeft || super.isAnswered();
    }

    @Override
    public long givesUpAtMs() {
        return givesUpAtMs(here);
    }

    @Override
    public long deadlineMs() {
        return deadlineMs;
    }

    @Override
    public void prolong(int leastMs) {
        int wantedMs = Math.max(leastMs, request.timeoutMs() / 4 * 3);
        int leftMs = here.remainingMs(deadlineMs);
        if (!isAnswered() && leftMs < wantedMs && here.table().has(Feature.LONG_PROGRAMS)) {
            prolong(here, wantedMs / 3 * 4 - leftMs, 0, Timers.Cause.DEADLINE);
        }
    }

    @Override
    public int prolongedMs() {
        return here.charges.prolongedMs(origin);
    }

    @Override
    public void releaseMemory() {
        here.charges.onUnloaded(origin);
    }

    @Override
    public long wantedBytes() {
        return here.charges.wantedBytes(origin);
    }

    @Override
    public void onJournaled() {
        isJournaled = true;
    }

    @Override
    public void answer(ClientReply reply) {
        if (!isAnswered()) {
            admission.operations.remove(id);
            end(here, admission, reply);
        }
    }

    @Override
    public boolean hold(long bytes, long expectedBytes) {
        return isAnswered() || here.charges.hold(origin, bytes, expectedBytes);
    }

    @Override
    public void routeAnew() {
        if (!isAnswered()) {
            hasLeft = true;
            admission.operations.remove(id);
            admission.hold(origin, request, deadlineMs);
        }
    }

    /** An explanation is made here, and must include the confirmation. */
    @Override
    public @Nullable NodeId forwarder() {
        return origin instanceof Origin.Peer peer && !request.explain() ? peer.node() : null;
    }

    @Override
    public void answerUnconfirmed(Term term, ClientReply reply) {
        Origin.Peer peer = leave();
        here.send(peer.node(), new Unconfirmed(peer.id(), shard, term, reply));
    }

    @Override
    public @Nullable Ticket ticket() {
        return origin instanceof Origin.Peer peer ? peer.ticket() : null;
    }

    @Override
    public void turnAway(Term term) {
        if (!isAnswered()) {
            Origin.Peer peer = leave();
            here.explanations.forget(origin);
            here.send(peer.node(), new Verdict(peer.id(), peer.node(), term, null));
        }
    }

    private Origin.Peer leave() {
        hasLeft = true;
        admission.operations.remove(id);
        here.charges.onAnswered(origin);
        return (Origin.Peer) origin;
    }

    void onDeadline() {
        String why = "no majority of the replicas of shard " + shard + " answered its leader in time";
        boolean mayBeApplied = isJournaled && !request.operation().isRead();
        answer(mayBeApplied ? Failed.unknown(ErrorCode.TIMEOUT, why) : Failed.notApplied(ErrorCode.TIMEOUT, why));
    }
}
