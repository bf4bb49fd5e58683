package dev.kvorum.core.replication;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.lane.state.UnansweredReads;
import dev.kvorum.core.replication.Gather.Answer;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key from just enough replicas, on behalf of a read or a write. Asks a further replica when an answer is late,
 * refused or no longer possible. Reports when enough replicas have answered, or when too few can.
 */
final class Gathers {

    /** Is told when enough replicas have answered the read of a key, or when too few can. */
    interface Listener {
        void onGathered(Gather gather);

        void onGatherFailed(Gather gather);

        /** There is no memory for the answers. */
        void onCrowded(Gather gather);
    }

    private final LaneState here;
    private final LocalObjects objects;
    private final Listener listener;
    private final LongMap<Gather> gathers = new LongMap<>();

    Gathers(LaneState here, LocalObjects objects, Listener listener) {
        this.here = here;
        this.objects = objects;
        this.listener = listener;
    }

    void start(ClientOperation owner, Detail detail, int need, boolean withSelf) {
        Gather gather = new Gather(here.nextId(), owner, detail, need, withSelf);
        gather.offer = SentHashes.of(gather, here, objects);
        gathers.put(gather.id, gather);
        here.explanations.of(owner.origin).follow(gather.id);
        here.timers.at(here.nowMs() + here.config.hedgeAfterMs(), gather.id, Timers.Cause.HEDGE);
        askEnough(gather);
    }

    /**
     * Repeats a read whose answers lack writes that the client says it has seen. This time one more replica is asked,
     * and each is asked for the whole object.
     */
    void widen(ClientOperation owner, Gather former) {
        start(owner, Detail.OBJECT, former.need + 1, former.withSelf);
    }

    void cancel(ClientOperation owner) {
        for (Gather gather : gathers.inOrder()) {
            if (gather.owner == owner) {
                drop(gather);
            }
        }
    }

    void onHedge(long gatherId) {
        Gather gather = gathers.get(gatherId);
        if (gather == null) {
            return;
        }
        withdrawOffer(gather);
        NodeId next = nextCandidate(gather);
        if (next != null) {
            here.trace(Event.HEDGED, gather.shard);
            ask(gather, next);
        }
        here.timers.at(here.nowMs() + here.config.hedgeAfterMs(), gather.id, Timers.Cause.HEDGE);
    }

    void onSame(NodeId from, Same same) {
        Gather gather = gathers.get(same.id());
        if (gather == null || !gather.asked.contains(from)) {
            return;
        }
        SentHashes offer = gather.offer;
        if (offer == null) {
            send(gather, from, gather.detail);
        } else if (offer.digest.isEmpty()) {
            offer.early.add(new SentHashes.Early(from, same));
        } else {
            var answer = new ReadAnswer(same.id(), same.epoch(), offer.digest.getAsLong(), null);
            onAnswer(from, answer, offer.scopeOf(from, same));
        }
    }

    /**
     * Makes the replicas look the key up after all, unless this node knows the object that its offer stands for. Called
     * when its own look-up is late, has failed, or may have returned a later object.
     */
    private void withdrawOffer(Gather gather) {
        SentHashes offer = gather.offer;
        if (offer != null && offer.digest.isEmpty()) {
            gather.offer = null;
            takeEarly(offer);
        }
    }

    private void takeEarly(SentHashes offer) {
        offer.early.forEach(early -> onSame(early.from(), early.answer()));
    }

    void onAnswer(NodeId from, ReadAnswer answer) {
        onAnswer(from, answer, Scope.KEY);
    }

    private void onAnswer(NodeId from, ReadAnswer answer, Scope scope) {
        Gather gather = gathers.get(answer.id());
        if (gather == null || !gather.asked.remove(from)) {
            return;
        }
        ShardEntry entry = here.entry(gather.shard);
        if (answer.epoch() > entry.epoch()) {
            // The replica has a newer ring, in which it may not hold this shard any more, so its answer does not count.
            // The read starts again when this node gets that ring.
            gather.asked.add(from);
            here.emit(new ReplicationEffect.RingBehind(from, gather.shard, answer.epoch()));
            return;
        }
        lessOutstanding(from);
        take(gather, new Answer(from, answer.digest(), answer.object(), scope));
    }

    void onSelf(long gatherId, KvObject object) {
        if (!here.serves()) {
            onFailed(gatherId, here.self);
            return;
        }
        Gather gather = gathers.get(gatherId);
        if (gather != null && gather.asked.remove(here.self)) {
            lessOutstanding(here.self);
            here.explanations.of(gather.owner.origin).onOwn(object);
            long digest = object.digest();
            take(gather, new Answer(here.self, digest, object, Scope.KEY));
            confirmOffer(gather, digest);
        }
    }

    private void confirmOffer(Gather gather, long digest) {
        SentHashes offer = gather.offer;
        if (offer != null && here.hashes.has(gather.key.slot(), offer.slotHash)) {
            offer.digest = OptionalLong.of(digest);
            takeEarly(offer);
        } else {
            withdrawOffer(gather);
        }
    }

    void onFailed(long gatherId, NodeId node) {
        Gather gather = gathers.get(gatherId);
        if (gather != null && gather.asked.remove(node)) {
            fail(gather, node);
            if (node.equals(here.self)) {
                withdrawOffer(gather);
            }
            askEnough(gather);
        }
    }

    void onViewChanged() {
        for (Gather gather : gathers.inOrder()) {
            boolean lost = false;
            for (NodeId node : List.copyOf(gather.asked)) {
                if (!node.equals(here.self) && !here.view().isOpenVoting(node)) {
                    gather.asked.remove(node);
                    fail(gather, node);
                    lost = true;
                }
            }
            if (lost) {
                askEnough(gather);
            }
        }
    }

    /**
     * Restarts all reads of this shard's keys, because its replicas have changed. Late answers to the earlier requests
     * are ignored.
     */
    void onEntryChanged(int shard) {
        for (Gather gather : gathers.inOrder()) {
            if (gather.shard == shard && gathers.get(gather.id) == gather) {
                drop(gather);
                start(gather.owner, gather.detail, gather.need, gather.withSelf);
            }
        }
    }

    private void take(Gather gather, Answer answer) {
        gather.answers.add(answer);
        KvObject object = answer.object();
        gather.heapBytes += object == null ? 0 : object.heapBytes();
        if (!gather.owner.hold(here, gather.heapBytes)) {
            drop(gather);
            listener.onCrowded(gather);
        } else if (gather.isComplete()) {
            drop(gather);
            listener.onGathered(gather);
        }
    }

    private void fail(Gather gather, NodeId node) {
        lessOutstanding(node);
        gather.failed.add(node);
    }

    private void drop(Gather gather) {
        gathers.remove(gather.id);
        gather.asked.forEach(this::lessOutstanding);
    }

    private void askEnough(Gather gather) {
        while (gather.answers.size() + gather.asked.size() < gather.need) {
            NodeId next = nextCandidate(gather);
            if (next == null) {
                if (!awaitsBackers(gather)) {
                    drop(gather);
                    listener.onGatherFailed(gather);
                }
                return;
            }
            ask(gather, next);
        }
    }

    /**
     * Whether a reachable replica remains that was not asked yet. A new home skips replicas that do not back it,
     * because they could still take writes from its predecessor after answering. While such a replica remains, a read
     * that lacks answers waits instead of failing, and the timer for hedged requests checks again.
     */
    private boolean awaitsBackers(Gather gather) {
        return voters(gather.shard).stream().anyMatch(replica -> mayAsk(gather, replica));
    }

    /**
     * Whether this node, as a new home, must not yet read the replica before a dependent write. A replica that does not
     * back this node could answer the read, and afterwards acknowledge an increment of the old home. This node would
     * miss that increment.
     *
     * <p>Always false with three replicas. This node and its backer are two of them, so a rival home can only be the
     * third. That node's answer includes its own writes.
     */
    private boolean mayBackAnother(Gather gather, NodeId replica) {
        if (!(gather.owner instanceof WriteOperation write) || write.tenure == null) {
            return false;
        }
        int replicas = here.entry(gather.shard).replicas().size();
        return replicas > 3
                && here.table().row(gather.shard).isExclusive(write.levels().write())
                && !write.isUnconditional()
                && write.tenure == here.homes.tenure(gather.shard)
                && !write.tenure.isBackedBy(replica);
    }

    private void ask(Gather gather, NodeId node) {
        gather.asked.add(node);
        if (node.equals(here.self)) {
            here.explanations.of(gather.owner.origin).awaitOwn();
            objects.look(new Look.ForGather(gather.id, gather.key));
            return;
        }
        send(gather, node, wanted(gather));
        here.unansweredReads.onAsked(node);
    }

    private void send(Gather gather, NodeId node, Detail detail) {
        long epoch = here.entry(gather.shard).epoch();
        var read = new ReadReplica(gather.id, epoch, gather.key, detail, here.remainingMs(gather.owner.deadlineMs));
        SentHashes offer = gather.offer;
        here.send(node, offer == null ? read : new HashedRead(read, offer.slotHash, offer.shard));
    }

    /**
     * Whether to ask the next replica for the whole object or only its digest. A read needs the object once, so the
     * first replica asked always sends it. That is this node, if it is a replica.
     */
    private static Detail wanted(Gather gather) {
        return gather.asked.size() + gather.answers.size() == 1 ? Detail.OBJECT : gather.detail;
    }

    /**
     * The best replica that was not asked yet. In order, prefers this node, nodes that answer probes, steady nodes,
     * those that {@linkplain Pace#takes take} the shard, and nodes in this node's zone. Among equals,
     * {@link UnansweredReads} decides.
     */
    private @Nullable NodeId nextCandidate(Gather gather) {
        List<NodeId> voters = voters(gather.shard);
        if (voters.contains(here.self) && isCandidate(gather, here.self)) {
            return here.self;
        }
        NodeId best = null;
        for (NodeId replica : voters) {
            if (isCandidate(gather, replica) && (best == null || isBetter(gather.shard, replica, best))) {
                best = replica;
            }
        }
        return best;
    }

    private boolean isCandidate(Gather gather, NodeId replica) {
        return mayAsk(gather, replica) && !mayBackAnother(gather, replica);
    }

    private List<NodeId> voters(int shard) {
        return here.table().row(shard).voters();
    }

    private boolean mayAsk(Gather gather, NodeId replica) {
        if (gather.knows(replica)) {
            return false;
        }
        return replica.equals(here.self)
                ? gather.withSelf && here.votes()
                : here.view().isOpenVoting(replica);
    }

    private boolean isBetter(int shard, NodeId one, NodeId other) {
        if (one.equals(here.self) || other.equals(here.self)) {
            return one.equals(here.self);
        }
        if (here.view().isVoting(one) != here.view().isVoting(other)) {
            return here.view().isVoting(one);
        }
        Pace pace = here.view().pace(one);
        Pace otherPace = here.view().pace(other);
        if (pace.isSteady() != otherPace.isSteady()) {
            return pace.isSteady();
        }
        if ((pace == Pace.STEPPED_BACK) != (otherPace == Pace.STEPPED_BACK)) {
            return otherPace == Pace.STEPPED_BACK;
        }
        if (pace.takes(shard) != otherPace.takes(shard)) {
            return pace.takes(shard);
        }
        String own = here.table().zone(here.self);
        boolean oneNear = here.table().zone(one).equals(own);
        if (oneNear != here.table().zone(other).equals(own)) {
            return oneNear;
        }
        return here.unansweredReads.prefers(one, other);
    }

    /**
     * The best other replica to which this node can forward a read that it cannot serve from its own data; null if none
     * can serve reads. Even a slow replica is better than a coordinator that holds no replica of the shard. A sweep
     * waits only for reads that replicas coordinate, so any other read could bring a deleted value back by read repair.
     */
    @Nullable
    NodeId bestReplica(int shard, List<NodeId> except) {
        NodeId best = null;
        for (NodeId replica : voters(shard)) {
            if (here.view().isOpenVoting(replica)
                    && !except.contains(replica)
                    && (best == null || isBetter(shard, replica, best))) {
                best = replica;
            }
        }
        return best;
    }

    List<NodeId> candidates(int shard) {
        List<NodeId> candidates = new ArrayList<>(3);
        for (NodeId replica : voters(shard)) {
            if (replica.equals(here.self) ? here.votes() : here.view().isVoting(replica)) {
                candidates.add(replica);
            }
        }
        return candidates;
    }

    /** This node's own reads are not counted, because it is preferred whatever their number. */
    private void lessOutstanding(NodeId node) {
        if (!node.equals(here.self)) {
            here.unansweredReads.onEnded(node);
        }
    }
}
