package dev.kvorum.core.replication;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LiveView;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.replication.WriteOperation.Phase;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Achieved.Repair;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.turn.Deferrals;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates client writes. A write waits behind earlier modifications of its key. If the key was not read since the
 * last take-over, other replicas are read first. Then the write is applied and sent to all replicas, and the client is
 * answered once W of them hold it. Writes that wait for the same key are applied as a group, but each gets its own
 * answer.
 */
final class Writes {

    /** The most queued writes of one key that are applied together. The event loop does nothing else meanwhile. */
    private static final int MAX_GROUP = 256;

    private static final int RETRY_MS = 200;

    private final LaneState here;
    private final LocalObjects objects;
    private final Gathers gathers;
    private final LongMap<ClientOperation> operations;
    private final Admission admission;
    private final TakeOverReads takeOverReads;
    private final Mutations mutations;
    private final Quorums quorums;
    private final Fallbacks fallbacks;
    private final Coordinator.Unacknowledged unacknowledged;

    Writes(
            LaneState here,
            LocalObjects objects,
            Gathers gathers,
            Admission admission,
            Coordinator.Unacknowledged unacknowledged) {
        this.here = here;
        this.objects = objects;
        this.gathers = gathers;
        this.operations = admission.operations;
        this.admission = admission;
        this.takeOverReads = new TakeOverReads(here);
        this.mutations = new Mutations(here);
        this.quorums = new Quorums(here);
        this.fallbacks = new Fallbacks(here);
        this.unacknowledged = unacknowledged;
    }

    void start(WriteOperation write) {
        operations.put(write.id, write);
        here.timers.at(write.deadlineMs, write.id, Timers.Cause.DEADLINE);
        write.tenure = here.homes.tenure(write.shard);
        here.homes.countRequest(write.shard);
        boolean needsRoom =
                Shrinking.isRuledOut(write.request) || (here.disks.isExhausted() && !write.operation.onlyReads());
        if (here.isDiskFull() && needsRoom) {
            end(write, Failed.notApplied(ErrorCode.STORAGE_FULL, "the disk of node " + here.self + " is full"));
        } else if (!quorums.canReach(write)) {
            end(write, Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, tooFew(write)));
        } else if (needsRoom && quorums.lacksRoom(write)) {
            end(write, Failed.notApplied(ErrorCode.STORAGE_FULL, tooFull(write)));
        } else if (objects.isBackedUpForClients()) {
            end(write, Failed.notApplied(ErrorCode.OVERLOADED, "the disk of node " + here.self + " is far behind"));
        } else {
            here.explanations.of(write.origin).awaitOwn();
            objects.modify(write);
        }
    }

    void onTurn(WriteOperation write, KvObject object) {
        if (!here.serves()) {
            String why = "node " + here.self + " was fenced while the write was queued";
            end(write, Failed.notApplied(ErrorCode.FENCED, why));
        }
        if (isTooLate(write, object)) {
            end(write, Deferrals.TOO_BUSY);
        }
        if (!write.hold(here, object.heapBytes() + copiedBytes(write))) {
            end(write, Effort.CROWDED);
        }
        if (write.isAnswered()) {
            objects.finish(write.key());
            return;
        }
        here.explanations.of(write.origin).onOwn(object);
        write.local = object;
        write.base = object;
        write.takeOver = here.homes.takeOver(write.shard);
        int othersToRead = takeOverReads.needed(write);
        if (othersToRead == 0) {
            commit(write);
            return;
        }
        write.phase = Phase.TAKING_OVER;
        here.trace(Event.TAKE_OVER_READ, write.shard);
        gathers.start(write, Detail.OBJECT, othersToRead, false);
    }

    /** Writes of a large object can queue for long. One that began just before its deadline would end as unknown. */
    private boolean isTooLate(WriteOperation write, KvObject object) {
        return here.remainingMs(write.deadlineMs) < write.request.timeoutMs() / 2
                && object.heapBytes() > NodeMemory.SMALL_BYTES;
    }

    /** A large value is copied for the store and for each link. Without a charge, new keys would overflow both. */
    private static long copiedBytes(WriteOperation write) {
        long bytes = write.operation.sizeBytes();
        return bytes > Charges.FREE_BYTES ? 3 * bytes : 0;
    }

    void onTurnFailed(WriteOperation write) {
        end(
                write,
                Failed.notApplied(
                        ErrorCode.QUORUM_UNAVAILABLE, "the key's coordinator (home) could not read it from its disk"));
        objects.finish(write.key());
    }

    void onGathered(WriteOperation write, Gather gather) {
        if (write.takeOver != here.homes.takeOver(write.shard)) {
            // Another node may have coordinated writes during the read, or this node's disk may have refused the object
            // that the write builds on. So start over, which reads the key again.
            write.phase = Phase.WAITING;
            objects.restart(write);
            return;
        }
        write.base = write.base.merge(gather.merged());
        write.hasTakenOver = here.homes.isSelf(write.shard) && here.votes() && !write.readsTooFew;
        takeOverReads.rememberSlots(write, gather);
        commit(write);
    }

    void onCrowded(WriteOperation write) {
        end(write, Effort.CROWDED);
        objects.finish(write.key());
    }

    void onGatherFailed(WriteOperation write) {
        end(write, Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, tooFew(write)));
        objects.finish(write.key());
    }

    /**
     * Applies this write and those queued behind it, each to the result of the one before. Only the last result is
     * stored and sent.
     */
    private void commit(WriteOperation first) {
        if (first.tenure != here.homes.tenure(first.shard)) {
            // This node stopped being the home after accepting the write, so it may have missed other writes. Nothing
            // was stored yet, so the write starts over and goes to the present home.
            operations.remove(first.id);
            admission.hold(first.origin, first.request, first.deadlineMs);
            objects.finish(first.key());
            return;
        }
        if (!here.deferrals.admits(first.request)) {
            defer(first);
            return;
        }
        applyGroup(first);
        showFailed(first);
        objects.finish(first.key());
    }

    /** The write keeps its key meanwhile, so that its base stays the key's object. */
    private void defer(WriteOperation write) {
        write.phase = Phase.WAITING;
        here.deferrals.defer(write.request, write.givesUpAtMs(here), () -> onResumed(write), refusal -> {
            end(write, refusal);
            objects.finish(write.key());
        });
    }

    private void onResumed(WriteOperation write) {
        if (write.isAnswered()) {
            objects.finish(write.key());
        } else if (here.serves() && write.takeOver == here.homes.takeOver(write.shard)) {
            commit(write);
        } else {
            write.hasTakenOver = false;
            objects.restart(write);
        }
    }

    /** Applies the writes that wait for one key together, and replicates the resulting object. */
    private void applyGroup(WriteOperation first) {
        WriteOperation lead = apply(first, null);
        WriteOperation last = first;
        for (int size = 1; size < MAX_GROUP; size++) {
            WriteOperation next = (WriteOperation) objects.nextWrite(first.key());
            if (next == null
                    || isTooLate(next, first.local)
                    || !mayFollow(next, lead)
                    || !here.deferrals.admits(next.request)) {
                break;
            }
            objects.takeNextWrite(first.key());
            if (!next.isAnswered()) {
                next.local = lead == null ? first.local : lead.written;
                next.base = next.local;
                here.explanations.of(next.origin).onOwn(next.local);
                lead = apply(next, lead);
                last.next = next;
                last = next;
            }
        }
        if (lead != null) {
            replicate(lead);
        }
    }

    /**
     * Whether the queued write {@code next} can be applied and stored together with the writes before it. It must be
     * ready without a read of other replicas, and ask for the same durability.
     */
    private boolean mayFollow(WriteOperation next, @Nullable WriteOperation lead) {
        next.takeOver = here.homes.takeOver(next.shard);
        return here.serves()
                && next.tenure == here.homes.tenure(next.shard)
                && takeOverReads.needed(next) == 0
                && (lead == null || lead.levels().durability() == next.levels().durability());
    }

    /**
     * Applies one of a group of writes to the same key. Returns the group's first write that produced a new object,
     * under whose id the result is replicated; null if none has yet.
     */
    private @Nullable WriteOperation apply(WriteOperation write, @Nullable WriteOperation lead) {
        if (here.presence(write.request) == Presence.State.GONE) {
            end(write, Presence.ABANDONED);
            return lead;
        }
        switch (mutations.apply(write)) {
            case Mutations.Result.Refused(Failed failed) -> end(write, failed);
            case Mutations.Result.Unchanged(ClientReply reply) -> {
                write.phase = Phase.CONDITION_FAILED;
                write.reply = reply;
            }
            case Mutations.Result.Written written
            when (here.isDiskFull() || quorums.lacksRoom(write)) && !Shrinking.holds(write.base, written.object()) ->
                end(write, Failed.notApplied(ErrorCode.STORAGE_FULL, tooFull(write)));
            case Mutations.Result.Written(KvObject object, ClientReply reply) -> {
                here.explanations.of(write.origin).follow(lead == null ? write.id : lead.id);
                write.phase = Phase.ACKING;
                write.reply = reply;
                takeOverReads.remember(write);
                (lead == null ? write : lead).isDependent |= !write.isUnconditional();
                if (lead == null) {
                    write.written = object;
                    return write;
                }
                here.emit(new ReplicationEffect.Overwritten(write.key(), lead.written));
                write.follow(lead, object);
            }
        }
        return lead;
    }

    /**
     * Goes through the writes of one key that were just applied together, and prepares the answers of those whose
     * condition failed. Each answer waits until the object that failed the check is durable, because the client is
     * shown that object and a crash must not take it back.
     */
    private void showFailed(WriteOperation first) {
        for (WriteOperation write = first; write != null; write = write.next) {
            if (write.phase == Phase.CONDITION_FAILED) {
                objects.look(new Look.ForCondition(write.id, write.key()));
            }
        }
    }

    private void replicate(WriteOperation lead) {
        here.explanations.onStoring(lead.id, lead.written);
        lead.sentUnder = here.table().row(lead.shard);
        lead.recordedIn = here.recorder.open();
        here.recorder.recordChange(lead.recordedIn, lead.key(), lead.written);
        int slot = lead.key().slot();
        Store store = objects.store(
                lead.key(), lead.local, lead.written, lead.levels().durability(), new AfterStore.CountSelf(lead.id));
        ReplicationMessage message = here.hashes.isKnown(slot)
                ? new HashedWrite(
                        message(lead),
                        here.hashes.of(slot) ^ store.hashChange(),
                        store.hashChange(),
                        store.deletedBytes())
                : message(lead);
        for (NodeId replica : here.entry(lead.shard).replicas()) {
            if (!replica.equals(here.self)) {
                here.send(replica, message);
            }
        }
        fallbacks.send(lead);
    }

    void send(WriteOperation write, NodeId replica) {
        if (!replica.equals(here.self) && !write.acked.contains(replica) && write.mayBeSentAgain()) {
            here.send(replica, message(write));
        }
    }

    /** A replica that is short of memory has some again when it has stored the writes before this one. */
    void onRefused(WriteOperation write, Reason reason) {
        if (reason == Reason.OVERLOADED && write.isSent() && !write.awaitsRetry) {
            write.awaitsRetry = true;
            here.timers.at(here.nowMs() + RETRY_MS, write.id, Timers.Cause.RETRY);
        }
    }

    void onRetry(WriteOperation write) {
        write.awaitsRetry = false;
        here.entry(write.shard).replicas().forEach(replica -> send(write, replica));
    }

    private WriteReplica message(WriteOperation write) {
        return new WriteReplica(
                write.id,
                here.entry(write.shard).epoch(),
                write.key(),
                write.written,
                write.levels().durability(),
                here.remainingMs(write.lastDeadlineMs));
    }

    /**
     * Answers a conditional write whose condition failed. The answer shows the key's existing value, so it had to wait
     * until the earlier write of that value was durable. Otherwise a crash could take back what the client saw.
     */
    void onConditionSeen(WriteOperation write, KvObject object) {
        if (!object.version().covers(write.local.version())) {
            onConditionUnseen(write);
            return;
        }
        Achieved byHome = here.achieved(
                List.of(here.self), write.levels().durability(), here.entry(write.shard), Repair.NONE_NEEDED);
        end(write, Objects.requireNonNull(write.reply).with(byHome));
    }

    void onConditionUnseen(WriteOperation write) {
        end(
                write,
                Failed.notApplied(
                        ErrorCode.QUORUM_UNAVAILABLE, "the key's coordinator (home) could not read it from its disk"));
    }

    void onSelfStored(WriteOperation write) {
        write.isHeldHere = true;
        count(write, here.self);
    }

    /**
     * Called when this node's disk has failed to store a write that the node coordinates. A dependent write then fails
     * as {@code unknown}, even if other replicas store it. This node may compute the next increment without it, so
     * reporting success could give two clients the same number.
     */
    void onSelfNotStored(WriteOperation lead) {
        for (WriteOperation write = lead; lead.isDependent && write != null; write = write.next) {
            abandon(write, ErrorCode.QUORUM_UNAVAILABLE, "the key's coordinator (home) could not write it to its disk");
        }
    }

    void onAck(NodeId from, WriteOperation write, WriteAck ack) {
        long epoch = here.entry(write.shard).epoch();
        if (ack.epoch() > epoch) {
            write.countsFromEpoch = Math.max(write.countsFromEpoch, ack.epoch());
            here.trace(Event.APPLIED_UNDER_OLDER_EPOCH, write.shard);
            here.emit(new ReplicationEffect.RingBehind(from, write.shard, ack.epoch()));
        }
        if (ack.epoch() >= epoch) {
            count(write, from);
        } else {
            confirm(write, from);
        }
    }

    private void confirm(WriteOperation write, NodeId holder) {
        Row row = here.table().row(write.shard);
        if (write.mayBeConfirmed(row) && row.entry().isReplica(holder)) {
            here.send(holder, message(write));
        }
    }

    private void count(WriteOperation write, NodeId node) {
        if (!write.acked.contains(node)) {
            write.acked.add(node);
        }
        answerIfHeld(write);
    }

    void onHintKept(NodeId fallback, WriteOperation lead, NodeId replica) {
        Fallbacks.onKept(lead, fallback, replica);
        answerIfHeld(lead);
    }

    private void answerIfHeld(WriteOperation lead) {
        for (WriteOperation write = lead; write != null; write = write.next) {
            ClientReply reply = write.phase == Phase.ACKING ? write.reply : null;
            Achieved achieved = reply == null || write.isAnswered() ? null : quorums.achieved(write);
            if (reply != null && achieved != null) {
                end(write, reply.with(achieved));
            }
        }
    }

    /**
     * Called when the shard's replicas have changed. A replica that acknowledged the write earlier may have lost its
     * disk since, so only this node's own durable copy still counts. The write is sent to the other replicas again, and
     * their acknowledgements are counted anew.
     */
    void onEntryChanged(WriteOperation write) {
        Row row = here.table().row(write.shard);
        if (here.hasStopped(write.shard)) {
            abandon(write, ErrorCode.POSSIBLE_LOSS, here.table().possibleLoss(write.shard));
        } else if (!here.mayCoordinate(write.shard)) {
            abandon(write, ErrorCode.QUORUM_UNAVAILABLE, here.incomplete(write.shard));
        } else if (!write.mayBeSentAgain() && !write.mayBeConfirmed(row)) {
            abandon(
                    write,
                    ErrorCode.QUORUM_UNAVAILABLE,
                    "the coordinator (home) and replicas of shard " + write.shard + " changed during the write");
        } else if (write.isSent()) {
            write.sentUnder = write.mayBeSentAgain() ? row : write.sentUnder;
            write.forgetAcks(here.self).forEach(holder -> confirm(write, holder));
            row.replicas().forEach(replica -> send(write, replica));
            answerIfHeld(write);
        }
    }

    /** Sends the write again to replicas that have become reachable, because earlier messages to them may be lost. */
    void onViewChanged(WriteOperation write, LiveView former) {
        for (NodeId node : here.entry(write.shard).replicas().stream().sorted().toList()) {
            if (!former.isLive(node) && write.isSent() && here.view().isLive(node)) {
                send(write, node);
            }
        }
        if (write.isSent()) {
            fallbacks.send(write);
            answerIfHeld(write);
        }
    }

    void onDeadline(WriteOperation write) {
        if (quorums.lacksRoom(write)) {
            abandon(write, ErrorCode.STORAGE_FULL, tooFull(write));
            return;
        }
        abandon(
                write,
                ErrorCode.TIMEOUT,
                "fewer than " + write.levels().write() + " replicas of shard " + write.shard + " answered in time: "
                        + write.lead.acked.size());
    }

    /** Fails the write: as {@code not_applied} if nothing was stored or sent yet, otherwise as {@code unknown}. */
    private void abandon(WriteOperation write, ErrorCode code, String why) {
        switch (write.phase) {
            case WAITING, CONDITION_FAILED -> end(write, Failed.notApplied(code, why));
            case TAKING_OVER -> {
                gathers.cancel(write);
                end(write, Failed.notApplied(code, why));
                objects.finish(write.key());
            }
            case ACKING -> end(write, Failed.unknown(code, why));
        }
    }

    private static String tooFull(WriteOperation write) {
        return "the disks of too many replicas of shard " + write.shard + " are full";
    }

    private String tooFew(WriteOperation write) {
        return "too few replicas of shard " + write.shard + " are reachable from node " + here.self.shortName();
    }

    /**
     * Answers the write's client. Of writes that were applied as a group, the first stays in {@link #operations} until
     * all are answered, because the replicas' acknowledgements carry its id.
     */
    private void end(WriteOperation write, ClientReply reply) {
        if (write.isAnswered()) {
            return;
        }
        WriteOperation lead = write.lead;
        if (write != lead) {
            operations.remove(write.id);
        }
        if (lead.isSent() && lead.recordedIn < here.recorder.open()) {
            // A backup that has begun since the first record need not hold the write.
            here.recorder.record(here.recorder.open(), lead.key(), lead.written);
        }
        if (--lead.open == 0) {
            operations.remove(lead.id);
            if (lead.isSent()) {
                unacknowledged.onAnswered(lead.id, lead.key(), Fallbacks.served(lead));
                if (!lead.isHeldHere) {
                    objects.release(lead.key());
                }
            }
        }
        if (!write.isRepeated) {
            here.audience.onAcknowledged(write.request, reply, null);
        }
        write.end(here, admission, reply);
    }
}
