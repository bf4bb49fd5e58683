package dev.kvorum.core.replication;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.replication.ReadOperation.Phase;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Achieved.Repair;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Coordinates client reads. Asks one replica for the object and R−1 others for its digest. If they differ, it asks for
 * all objects, merges them, and answers once R replicas hold the merged state. Repairs of the same key run one at a
 * time.
 */
final class Reads {

    private final LaneState here;
    private final LocalObjects objects;
    private final Gathers gathers;
    private final Admission admission;
    private final LongMap<ClientOperation> operations;
    private final Map<Key, ArrayDeque<ReadOperation>> repairs = new HashMap<>();

    Reads(LaneState here, LocalObjects objects, Gathers gathers, Admission admission) {
        this.here = here;
        this.objects = objects;
        this.gathers = gathers;
        this.admission = admission;
        this.operations = admission.operations;
    }

    void start(ReadOperation read) {
        operations.put(read.id, read);
        here.timers.at(read.deadlineMs, read.id, Timers.Cause.DEADLINE);
        read.isContextOld = Hlc.millis(read.request.contextHlc()) < here.horizons.ms(read.shard);
        gathers.start(read, Detail.DIGEST, read.request.levels().read(), true);
    }

    void onGathered(ReadOperation read, Gather gather) {
        KvObject any = gather.anyObject();
        if (gather.detail == Detail.DIGEST) {
            if (gather.agrees() && any != null) {
                answerIfCovered(read, gather, any);
            } else {
                // The digests differ, usually because a write is just on its way. Ask again, now for the objects.
                gathers.start(read, Detail.OBJECT, gather.need, true);
            }
            return;
        }
        if (gather.agrees()) {
            answerIfCovered(read, gather, Objects.requireNonNull(any));
        } else {
            repair(read, gather);
        }
    }

    void onGatherFailed(ReadOperation read, Gather gather) {
        boolean behind = gather.need > read.request.levels().read();
        end(
                read,
                behind
                        ? Failed.notApplied(
                                ErrorCode.SESSION_BEHIND,
                                "no reachable replica of shard " + read.shard
                                        + " has all writes of the context that was sent")
                        : Failed.notApplied(
                                ErrorCode.QUORUM_UNAVAILABLE,
                                "fewer than " + gather.need + " replicas of shard " + read.shard + " can be read"));
    }

    void onCrowded(ReadOperation read) {
        end(read, Effort.CROWDED);
    }

    private void answerIfCovered(ReadOperation read, Gather gather, KvObject object) {
        List<NodeId> nodes = new ArrayList<>(3);
        gather.answers.forEach(answer -> nodes.add(answer.node()));
        if (!covers(read, gather, object)) {
            gathers.widen(read, gather);
        } else if (isHeld(read, nodes)) {
            answer(read, object, nodes, Repair.NONE_NEEDED);
        } else if (object.isAbsent()) {
            // While a replica moves, its source and its target must both hold the result, but only one was read. The
            // key does not exist, so read repair has nothing to send: count the other node towards R too.
            nodes.add(here.entry(read.shard).replicas().getLast());
            answer(read, object, nodes, Repair.NONE_NEEDED);
        } else {
            repair(read, gather);
        }
    }

    /**
     * Whether R replicas hold the object that the client will be shown. While a replica is moving to another node, both
     * the old and the new replica set need R. Otherwise a later read from the other set could show an older value.
     */
    private boolean isHeld(ReadOperation read, List<NodeId> holders) {
        return here.table().row(read.shard).count(holders)
                >= read.request.levels().read();
    }

    private boolean covers(ReadOperation read, Gather gather, KvObject object) {
        Version context = read.request.context();
        return context == null || object.version().covers(context) || (read.isContextOld && hasOwnCopy(gather));
    }

    /**
     * Whether this node's own replica is among those that answered the read. If the replica is being moved from this
     * node to another, an answer from the target counts as well.
     */
    private boolean hasOwnCopy(Gather gather) {
        Move move = here.table().row(gather.shard).move();
        return gather.hasAnswered(here.self)
                || (move != null && move.source().equals(here.self) && gather.hasAnswered(move.target()));
    }

    // ---- read repair

    private void repair(ReadOperation read, Gather gather) {
        read.merged = gather.merged();
        if (!covers(read, gather, read.merged)) {
            gathers.widen(read, gather);
            return;
        }
        List<NodeId> lagging = new ArrayList<>(2);
        long digest = read.merged.digest();
        for (Gather.Answer answer : gather.answers) {
            (answer.digest() == digest ? read.holders : lagging).add(answer.node());
        }
        read.repairing.addAll(lagging);
        addSparesOfMove(read);
        ArrayDeque<ReadOperation> waiting = repairs.get(read.request.key());
        if (waiting == null) {
            repairs.put(read.request.key(), new ArrayDeque<>(0));
            sendRepairs(read);
        } else {
            read.phase = Phase.WAITING_FOR_REPAIR;
            waiting.add(read);
        }
    }

    /**
     * Extends a read repair while one of the shard's replicas is moving to another node. R replicas must then hold the
     * merged object in both the old and the new replica set. If the replicas that answered the read are too few for
     * that, all other reachable ones are repaired too.
     */
    private void addSparesOfMove(ReadOperation read) {
        if (here.table().row(read.shard).hasTwoSets() && !mayBeHeld(read)) {
            for (NodeId replica : here.entry(read.shard).replicas()) {
                if (here.isLive(replica) && !read.holders.contains(replica) && !read.repairing.contains(replica)) {
                    read.repairing.add(replica);
                }
            }
        }
    }

    private boolean mayBeHeld(ReadOperation read) {
        return isHeld(
                read,
                Stream.concat(read.holders.stream(), read.repairing.stream()).toList());
    }

    private void sendRepairs(ReadOperation read) {
        read.phase = Phase.REPAIRING;
        here.explanations.of(read.origin).followRepair(read.id);
        here.trace(Event.REPAIRED, read.shard);
        here.timers.at(here.nowMs() + here.remainingMs(read.deadlineMs) / 2, read.id, Timers.Cause.RETRY);
        for (NodeId lagging : List.copyOf(read.repairing)) {
            if (isBackedUp(lagging)) {
                sendToSpare(read, lagging);
            } else {
                send(read, lagging);
            }
        }
        answerIfRepaired(read);
        if (!mayBeHeld(read)) {
            answerPending(read);
        }
    }

    private void send(ReadOperation read, NodeId replica) {
        here.recorder.recordRepair(read.request.key(), read.merged);
        if (replica.equals(here.self)) {
            here.explanations.onStoring(read.id, read.merged);
            objects.modify(new Merge(
                    read.request.key(),
                    read.merged,
                    Durability.FSYNC,
                    read.deadlineMs,
                    new AfterStore.CountRepair(read.id)));
        } else {
            here.send(
                    replica,
                    new WriteReplica(
                            read.id,
                            here.entry(read.shard).epoch(),
                            read.request.key(),
                            read.merged,
                            Durability.FSYNC,
                            here.remainingMs(read.deadlineMs)));
        }
    }

    /** Whether the replica is this node's own, and too many writes already wait for its slow disk. */
    private boolean isBackedUp(NodeId replica) {
        return replica.equals(here.self) && objects.isBackedUp();
    }

    void onRepaired(ReadOperation read, NodeId node) {
        if (read.repairing.remove(node) && !read.holders.contains(node)) {
            read.holders.add(node);
            answerIfRepaired(read);
        }
    }

    /**
     * Called when a replica cannot store the merged object of a read repair. Asks another replica to store it. If too
     * few are left, the client gets the object anyway, with the repair marked as pending.
     */
    void onRepairRefused(ReadOperation read, NodeId node) {
        if (!read.repairing.remove(node)) {
            return;
        }
        here.trace(Event.REPAIR_REFUSED, read.shard);
        if (!sendToSpare(read, node) && !mayBeHeld(read)) {
            answerPending(read);
        }
    }

    /** Returns false if no replica is left to take the place of {@code node}. */
    private boolean sendToSpare(ReadOperation read, NodeId node) {
        for (NodeId replica : gathers.candidates(read.shard)) {
            boolean mayStore = !replica.equals(node) && !here.isDiskFull(replica) && !isBackedUp(replica);
            if (mayStore && !read.holders.contains(replica) && !read.repairing.contains(replica)) {
                read.repairing.add(replica);
                send(read, replica);
                return true;
            }
        }
        return false;
    }

    /**
     * Called when the replicas of the shard have changed. A read that waits for read repair is answered now, with the
     * repair marked as pending. Its result is still valid, but replicas that acknowledged the repair may have lost
     * their data since. A read that still collects answers is restarted by {@link Gathers}, or fails if the shard may
     * have lost writes.
     */
    void onEntryChanged(ReadOperation read) {
        switch (read.phase) {
            case GATHERING -> {
                if (here.hasStopped(read.shard)) {
                    gathers.cancel(read);
                    end(
                            read,
                            Failed.notApplied(
                                    ErrorCode.POSSIBLE_LOSS, here.table().possibleLoss(read.shard)));
                }
            }
            case WAITING_FOR_REPAIR -> answer(read, read.merged, List.copyOf(read.holders), Repair.PENDING);
            case REPAIRING -> answerPending(read);
        }
    }

    void onViewChanged(ReadOperation read) {
        if (read.phase == Phase.REPAIRING) {
            for (NodeId node : List.copyOf(read.repairing)) {
                if (!here.isLive(node)) {
                    onRepairRefused(read, node);
                }
            }
        }
    }

    /**
     * Called when read repair has used up half of the time that the request had left. The client is answered now, with
     * the repair marked as pending, instead of running into its timeout.
     */
    void onRepairLate(ReadOperation read) {
        if (read.phase == Phase.REPAIRING) {
            answerPending(read);
        }
    }

    private void answerIfRepaired(ReadOperation read) {
        if (!read.isAnswered() && isHeld(read, read.holders)) {
            answer(read, read.merged, List.copyOf(read.holders), Repair.NONE_NEEDED);
            repairOthers(read);
            finishRepair(read);
        }
    }

    private void answerPending(ReadOperation read) {
        if (!read.isAnswered()) {
            answer(read, read.merged, List.copyOf(read.holders), Repair.PENDING);
            finishRepair(read);
        }
    }

    /**
     * After a read repair has reached R replicas, sends the merged object to the other reachable ones, without waiting
     * for acknowledgements.
     */
    private void repairOthers(ReadOperation read) {
        for (NodeId replica : here.entry(read.shard).replicas()) {
            if (here.isLive(replica)
                    && !read.holders.contains(replica)
                    && !read.repairing.contains(replica)
                    && !isBackedUp(replica)) {
                send(read, replica);
            }
        }
    }

    private void finishRepair(ReadOperation done) {
        ArrayDeque<ReadOperation> waiting = Objects.requireNonNull(repairs.get(done.request.key()));
        ReadOperation next = waiting.poll();
        while (next != null && (next.isAnswered() || isServedBy(next, done))) {
            if (!next.isAnswered()) {
                answer(next, done.merged, List.copyOf(done.holders), Repair.NONE_NEEDED);
            }
            next = waiting.poll();
        }
        if (next == null) {
            repairs.remove(done.request.key());
        } else {
            sendRepairs(next);
        }
    }

    /**
     * Whether the waiting read {@code next} can skip its own read repair, because that of the earlier read {@code done}
     * was enough. It was if R replicas now hold an object that includes every write that {@code next} found.
     */
    private boolean isServedBy(ReadOperation next, ReadOperation done) {
        return isHeld(next, done.holders) && done.merged.version().covers(next.merged.version());
    }

    void onDeadline(ReadOperation read) {
        switch (read.phase) {
            case GATHERING -> {
                gathers.cancel(read);
                end(
                        read,
                        Failed.notApplied(
                                ErrorCode.TIMEOUT,
                                "fewer than " + read.request.levels().read() + " replicas of shard " + read.shard
                                        + " answered in time"));
            }
            case WAITING_FOR_REPAIR -> answer(read, read.merged, List.copyOf(read.holders), Repair.PENDING);
            case REPAIRING -> answerPending(read);
        }
    }

    private void answer(ReadOperation read, KvObject object, List<NodeId> nodes, Repair repair) {
        ShardEntry entry = here.entry(read.shard);
        Achieved achieved = here.achieved(nodes, Durability.FSYNC, entry, repair);
        long wallMs = here.wallMs();
        if (!(read.request.operation() instanceof Operation.Call)) {
            end(read, new ClientReply.Value(object, wallMs, achieved));
            return;
        }
        var effort = new Effort((bytes, _) -> read.hold(here, object.heapBytes() + bytes));
        Runnable run = () -> end(
                read,
                Programs.read(read.request, object, here, wallMs, read.id, effort)
                        .with(achieved));
        if (here.deferrals.admits(read.request)) {
            run.run();
        } else {
            read.isDeferred = true;
            operations.remove(read.id);
            here.deferrals.defer(read.request, read.givesUpAtMs(here), run, refusal -> end(read, refusal));
        }
    }

    private void end(ReadOperation read, ClientReply reply) {
        operations.remove(read.id);
        read.end(here, admission, reply);
    }
}
