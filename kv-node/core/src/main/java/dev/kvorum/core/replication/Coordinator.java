package dev.kvorum.core.replication;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.LeaderMessage.Prolonged;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LiveView;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.ClientWrite;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Explanation.State;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.function.Consumer;

/**
 * Carries out the client requests for the shards of one lane. Passes each answer of a replica or the disk, each timer
 * and each ring change to the read, write or forwarded request that it concerns.
 */
public final class Coordinator implements Settling.Requests {

    /**
     * Is told when the clients of a write have their answers, so that it can keep hints for replicas that have not
     * acknowledged the write.
     */
    public interface Unacknowledged {
        void onAnswered(long id, Key key, List<NodeId> acked);
    }

    /** About the heap for the objects of one step or key of a request. */
    private static final int STEP_BYTES = 128;

    private final LaneState here;
    private final Replica replica;
    private final LongMap<ClientOperation> operations = new LongMap<>();
    private final Admission admission;
    private final Gathers gathers;
    private final Writes writes;
    private final Reads reads;
    private final Forwards forwards;
    private final RequestRouter requests;

    public Coordinator(
            LaneState here, LocalObjects objects, Replica replica, Unacknowledged unacknowledged, Leading leading) {
        this.here = here;
        this.replica = replica;
        admission = new Admission(here, operations, this::restart);
        gathers = new Gathers(here, objects, new GatherRouting());
        writes = new Writes(here, objects, gathers, admission, unacknowledged);
        reads = new Reads(here, objects, gathers, admission);
        forwards = new Forwards(here, gathers, operations, admission, leading);
        requests = new RequestRouter(here, writes, reads, forwards, leading);
    }

    public int operationsInFlight() {
        return operations.size() + admission.waiting();
    }

    @Override
    public boolean hasAny(Settling.Round round, long lastId) {
        return operations.anyUpTo(lastId, operation -> round.concerns(operation.shard));
    }

    public void onSubmit(long requestId, ClientRequest request) {
        requests.take(new Origin.Door(requestId, request.replyBytes() > 0), request);
    }

    /** Carries out a request of the node itself like a client's. The sink may be called before this returns. */
    public void submitOwn(ClientRequest request, Consumer<ClientReply> sink) {
        requests.take(new Origin.Own(here.nextId(), sink), request);
    }

    private void restart(Origin origin, ClientRequest request) {
        requests.take(origin, request);
    }

    /** Tries again the requests that wait for a shard's home to be agreed, or for more reachable replicas. */
    public void retryWaiting() {
        requests.retryWaiting();
    }

    public void onTick() {
        forwards.tickets.onTick();
        requests.retryWaiting();
    }

    // ---- messages

    public void onForward(NodeId from, Forward forward) {
        ClientRequest request = forward.request();
        if (!forwards.isFirst(from, forward)) {
            replica.refuse(from, forward.id(), Reason.REPEATED);
        } else if (!here.hasRing() || !mayTake(request)) {
            replica.refuse(from, forward.id(), Reason.NOT_COMPLETE);
        } else if (request.timeoutMs() <= 0) {
            replica.refuse(from, forward.id(), Reason.EXPIRED);
        } else {
            takeForwarded(
                    new Origin.Peer(from, forward.id(), forward.detour(), forward.ticket(), request.replyBytes() > 0),
                    request);
        }
    }

    /** The senders' gates do not bound the sum, because all nodes may forward to the same home. */
    private void takeForwarded(Origin origin, ClientRequest request) {
        long valueBytes = request.operation().sizeBytes();
        // A large value has come in a frame of its size, and goes on in others.
        int longestBytes =
                valueBytes > BucketTraits.MAX_PAIR_BYTES ? request.operation().longestValueBytes() : 0;
        if (here.charges.receive(
                origin,
                request.key().bytes().length
                        + valueBytes
                        + longestBytes
                        + (long) STEP_BYTES * request.operation().weight())) {
            requests.take(origin, request);
        } else {
            origin.answer(
                    here,
                    Failed.notApplied(
                            ErrorCode.OVERLOADED, "too little memory is free on node " + here.self.shortName()));
        }
    }

    /**
     * Whether this node accepts a forwarded request. A node that is shutting down or still copying the shard cannot
     * coordinate. It still accepts a write if it can redirect it to the node that does.
     */
    private boolean mayTake(ClientRequest request) {
        if (here.self.equals(SpilledAnswer.holderOf(request.key()))) {
            return true;
        }
        int shard = here.shardOf(request.key());
        boolean knowsHome = forwards.needsHome(request) && here.home(shard) != null && here.serves();
        return (here.coordinates() && here.isRead(shard)) || (knowsHome && !here.homes.isSelf(shard));
    }

    public void onForwarded(NodeId from, Forwarded answer) {
        forwards.onForwarded(from, answer);
    }

    public void onInquiry(NodeId from, Inquiry inquiry) {
        forwards.tickets.onInquiry(from, inquiry);
    }

    public void onVerdict(NodeId from, Verdict verdict) {
        forwards.onVerdict(from, verdict);
    }

    public void onProlonged(NodeId from, Prolonged news) {
        if (operations.get(news.id()) instanceof ForwardOperation forward && from.equals(forward.target)) {
            forward.onProlonged(here, news.totalMs());
        }
    }

    public void onNotHome(NodeId from, NotHome answer) {
        forwards.onNotHome(from, answer);
    }

    public void onReadAnswer(NodeId from, ReadAnswer answer) {
        gathers.onAnswer(from, answer);
    }

    public void onSame(NodeId from, Same answer) {
        gathers.onSame(from, answer);
    }

    /**
     * Called when the target of a move, {@code backer}, backs this node as the shard's home. Resends to it the
     * unfinished dependent writes. Two homes could compute such writes from the same old value, so acknowledgements
     * that the replica sent before it backed this node were ignored.
     */
    public void onBacked(Claim claim, NodeId backer) {
        for (ClientOperation operation : operations.inOrder()) {
            if (operation instanceof WriteOperation write
                    && write.tenure == claim
                    && write.isSent()
                    && write.isDependent) {
                writes.send(write, backer);
            }
        }
    }

    public void onAck(NodeId from, WriteAck ack) {
        switch (operations.get(ack.id())) {
            case WriteOperation write -> {
                if (write.isFoundOn(from)) {
                    writes.onAck(from, write, ack);
                }
            }
            case ReadOperation read -> reads.onRepaired(read, from);
            case ForwardOperation _, LedOperation _ -> {}
            case null -> {}
        }
    }

    public void onHintKept(NodeId from, HintKept kept) {
        if (operations.get(kept.id()) instanceof WriteOperation write) {
            writes.onHintKept(from, write, kept.replica());
        }
    }

    public void onRefused(NodeId from, Refused refused) {
        switch (operations.get(refused.id())) {
            case ReadOperation read -> reads.onRepairRefused(read, from);
            case ForwardOperation forward -> forwards.onRefused(forward, from, refused.reason());
            case WriteOperation write -> writes.onRefused(write, refused.reason());
            case LedOperation _ -> {}
            case null -> gathers.onFailed(refused.id(), from);
        }
    }

    // ---- timers

    public void onDeadline(long operationId) {
        ClientOperation operation = operations.get(operationId);
        if (operation != null && operation.outlivesTimer(here)) {
            return;
        }
        switch (operation) {
            case WriteOperation write -> writes.onDeadline(write);
            case ReadOperation read -> reads.onDeadline(read);
            case ForwardOperation forward -> forwards.onDeadline(forward);
            case LedOperation led -> led.onDeadline();
            case null -> {}
        }
    }

    public void onHedge(long gatherId) {
        gathers.onHedge(gatherId);
    }

    public void onHeldLongEnough(long operationId) {
        if (operations.get(operationId) instanceof ForwardOperation forward) {
            forwards.onHeldLongEnough(forward);
        }
    }

    /** Handles a retry timer, which ends a read's wait for read repair, or repeats a refused write or an inquiry. */
    public void onRetry(long operationId) {
        if (operations.get(operationId) instanceof ReadOperation read) {
            reads.onRepairLate(read);
        } else if (operations.get(operationId) instanceof WriteOperation write) {
            writes.onRetry(write);
        } else if (operations.get(operationId) instanceof ForwardOperation forward) {
            forwards.onRetry(forward);
        }
    }

    // ---- changes of the ring and of the reachable nodes

    public void onEntryChanged(int shard) {
        for (ClientOperation operation : operations.inOrder()) {
            if (operation.shard == shard) {
                switch (operation) {
                    case WriteOperation write -> writes.onEntryChanged(write);
                    case ReadOperation read -> reads.onEntryChanged(read);
                    case ForwardOperation _, LedOperation _ -> {}
                }
            }
        }
        gathers.onEntryChanged(shard);
    }

    public void onViewChanged(LiveView former) {
        gathers.onViewChanged();
        for (ClientOperation operation : operations.inOrder()) {
            switch (operation) {
                case WriteOperation write -> writes.onViewChanged(write, former);
                case ReadOperation read -> reads.onViewChanged(read);
                case ForwardOperation forward -> forwards.onViewChanged(forward);
                case LedOperation _ -> {}
            }
        }
        here.charges.onViewChanged(here::isLive);
        requests.retryWaiting();
    }

    // ---- results of look-ups, stores and gathers

    public void onTurn(ClientWrite write, KvObject object) {
        writes.onTurn((WriteOperation) write, object);
    }

    public void onTurnFailed(ClientWrite write) {
        writes.onTurnFailed((WriteOperation) write);
    }

    public void onSeen(Look.ForGather look, KvObject object) {
        gathers.onSelf(look.gatherId(), object);
    }

    public void onSeen(Look.ForCondition look, KvObject object) {
        if (operations.get(look.operationId()) instanceof WriteOperation write) {
            writes.onConditionSeen(write, object);
        }
    }

    public void onLookFailed(Look.ForGather look) {
        gathers.onFailed(look.gatherId(), here.self);
    }

    public void onLookFailed(Look.ForCondition look) {
        if (operations.get(look.operationId()) instanceof WriteOperation write) {
            writes.onConditionUnseen(write);
        }
    }

    public void onWriteDurable(long operationId) {
        here.explanations.onStored(operationId, State.ANSWERED);
        if (operations.get(operationId) instanceof WriteOperation write) {
            writes.onSelfStored(write);
        }
    }

    public void onWriteNotDurable(long operationId) {
        here.explanations.onStored(operationId, State.REFUSED);
        if (operations.get(operationId) instanceof WriteOperation write) {
            writes.onSelfNotStored(write);
        }
    }

    public void onRepairDurable(long operationId) {
        here.explanations.onStored(operationId, State.ANSWERED);
        if (operations.get(operationId) instanceof ReadOperation read) {
            reads.onRepaired(read, here.self);
        }
    }

    public void onRepairNotDurable(long operationId) {
        here.explanations.onStored(operationId, State.REFUSED);
        if (operations.get(operationId) instanceof ReadOperation read) {
            reads.onRepairRefused(read, here.self);
        }
    }

    private final class GatherRouting implements Gathers.Listener {

        @Override
        public void onGathered(Gather gather) {
            switch (gather.owner) {
                case ReadOperation read -> reads.onGathered(read, gather);
                case WriteOperation write -> writes.onGathered(write, gather);
                case ForwardOperation _, LedOperation _ -> throw new IllegalStateException("it gathers nothing");
            }
        }

        @Override
        public void onCrowded(Gather gather) {
            switch (gather.owner) {
                case ReadOperation read -> reads.onCrowded(read);
                case WriteOperation write -> writes.onCrowded(write);
                case ForwardOperation _, LedOperation _ -> throw new IllegalStateException("it gathers nothing");
            }
        }

        @Override
        public void onGatherFailed(Gather gather) {
            switch (gather.owner) {
                case ReadOperation read -> reads.onGatherFailed(read, gather);
                case WriteOperation write -> writes.onGatherFailed(write);
                case ForwardOperation _, LedOperation _ -> throw new IllegalStateException("it gathers nothing");
            }
        }
    }
}
