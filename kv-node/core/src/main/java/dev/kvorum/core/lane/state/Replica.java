package dev.kvorum.core.lane.state;

import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import java.util.ArrayDeque;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves coordinators on other nodes: merges their writes, answers their reads, and sends them whole shards in pages.
 * Refuses messages that were sent under an outdated epoch.
 */
public final class Replica {

    /** Objects up to this size are sent even if only a digest was requested, because a second round trip costs more. */
    private static final int SMALL_OBJECT_BYTES = 512;

    private static final int MAX_PARKED = 4_096;
    private static final int MAX_PARKED_BYTES = 1 << 20;

    /** So much may wait to be merged even if this node's own clients take all its memory. */
    private static final int FREE_MERGING_BYTES = 1 << 20;

    /** A message that waits because its sender has a newer ring than this node. */
    record Parked(NodeId from, ReplicationMessage message, long sinceMs, long deadlineMs) {}

    /**
     * Receives the messages that were held back because their sender had a newer ring, once this node's ring changes.
     */
    public interface Again {
        void receive(NodeId from, ReplicationMessage message);
    }

    private record Merging(NodeId receiver, long id) implements Charges.Payer {}

    private record PageFor(NodeId node, long id, int shard) {}

    private final LaneState here;
    private final LocalObjects objects;
    private final LongMap<PageFor> scans = new LongMap<>();
    private final TreeMap<Integer, ArrayDeque<Parked>> parked = new TreeMap<>();
    private int parkedCount;
    private long parkedBytes;
    private long mergingBytes;

    public Replica(LaneState here, LocalObjects objects) {
        this.here = here;
        this.objects = objects;
    }

    public void onWrite(NodeId from, WriteReplica write) {
        int shard = here.shardOf(write.key());
        if (takes(from, write) && charge(from, write)) {
            objects.modify(new Merge(
                    write.key(),
                    write.object(),
                    write.durability(),
                    here.nowMs() + write.remainingMs(),
                    new AfterStore.AckTo(from, write.id(), shard, write.epoch())));
        }
    }

    /** Homes do not wait for the slowest replica, so nothing else bounds the writes that wait here for a look-up. */
    private boolean charge(NodeId from, WriteReplica write) {
        int bytes = write.key().bytes().length + write.object().valueBytes();
        if (mergingBytes > FREE_MERGING_BYTES && !here.charges.receive(new Merging(from, write.id()), 2L * bytes)) {
            refuse(from, write.id(), Reason.OVERLOADED);
            return false;
        }
        mergingBytes += bytes;
        return true;
    }

    private void release(Merge merge) {
        if (merge.after() instanceof AfterStore.AckTo ack) {
            mergingBytes -= merge.key().bytes().length + merge.incoming().valueBytes();
            here.charges.onAnswered(new Merging(ack.node(), ack.id()));
        }
    }

    /** Whether the write can be stored now. If not, it is refused, or waits for a newer ring. */
    public boolean takes(NodeId from, WriteReplica write) {
        if (!here.serves()) {
            refuse(from, write.id(), Reason.NOT_COMPLETE);
            return false;
        }
        if (here.disks.isExhausted() || (here.isDiskFull() && !here.isComplete(here.shardOf(write.key())))) {
            refuse(from, write.id(), Reason.STORAGE_FULL);
            return false;
        }
        if (here.speed() == Speed.STALLED || objects.isBackedUp()) {
            refuse(from, write.id(), Reason.OVERLOADED);
            return false;
        }
        return admits(from, write, here.shardOf(write.key()), write.epoch(), write.remainingMs());
    }

    /**
     * Handles a write that another node delivers by hinted handoff. A replica that is still copying the shard refuses
     * it. That replica may not know the horizon yet, and could bring a deleted value back.
     */
    public void onHandOver(NodeId from, WriteReplica write) {
        if (shows(from, write.id(), here.shardOf(write.key()))) {
            onWrite(from, write);
        }
    }

    /** Rule N3. Every case but the usual one is left to the whole write that follows the refusal. */
    public void onPatchedWrite(NodeId from, PatchedWrite write) {
        int shard = here.shardOf(write.renewal().key());
        if (here.speed() == Speed.STALLED || objects.isBackedUp()) {
            refuse(from, write.id(), Reason.OVERLOADED);
        } else if (here.disks.isExhausted()
                || write.epoch() != here.entry(shard).epoch()) {
            refuse(from, write.id(), Reason.NOT_COMPLETE);
        } else if (shows(from, write.id(), shard)) {
            var ack = new AfterStore.AckTo(from, write.id(), shard, write.epoch());
            objects.modify(new Renewing(write, here.nowMs() + write.remainingMs(), ack));
        }
    }

    public void onTurn(Merge merge, KvObject object) {
        release(merge);
        apply(merge, object);
        objects.finish(merge.key());
    }

    private void apply(Merge merge, KvObject object) {
        if (merge.after() instanceof AfterStore.AckTo(NodeId from, long id, int shard, long epoch)
                && !mayApply(from, id, shard, epoch, merge.deadlineMs())) {
            return;
        }
        // A key of a deleted bucket is acknowledged but not stored, so that its hint or journal entry goes away.
        KvObject merged = here.table().isDeleted(merge.key()) ? object : object.merge(merge.incoming());
        if (merged.equals(object)) {
            objects.whenDurable(merge.key(), object, merge.durability(), merge.after());
        } else if (isTooLarge(merge.key(), merged, object) && merge.after() instanceof AfterStore.AckTo ack) {
            refuse(ack.node(), ack.id(), Reason.TOO_LARGE);
        } else if (merge.after() instanceof AfterStore.AckTo ack
                && here.horizons.mayRevive(ack.shard(), object, merge.incoming(), here.wallMs())
                && !awaitsCopy(ack.shard(), merge.key())) {
            refuse(ack.node(), ack.id(), Reason.BEFORE_HORIZON);
        } else if (here.isDiskFull() && !mayUseReserve(merge, object, merged)) {
            refuseAsFull(merge.after());
        } else {
            store(merge, object, merged);
        }
    }

    /**
     * The target of a move lacks old values until its copy has reached them, and may have a horizon from an earlier
     * time as a replica. If it refused them, such a key could not be written while a third replica is down. They are
     * safe, because the write has the move's epoch, and no sweep runs during a move. A leader still needs the refusal,
     * to recognize a journal entry that was revived.
     */
    private boolean awaitsCopy(int shard, Key key) {
        return here.table().row(shard).isArrivingAt(here.self)
                && !here.isComplete(shard)
                && !here.table().isLed(key);
    }

    /**
     * A decided write must reach a majority, or no scan, sweep or backup of its shard would end. That takes little
     * room, because a leader that depends on a full replica decides no further writes that add data.
     */
    private boolean mayUseReserve(Merge merge, KvObject former, KvObject merged) {
        boolean shrinks = Shrinking.holds(former, merged);
        if (merge.after() instanceof AfterStore.AckTo ack && here.table().isLed(merge.key())) {
            // While the others take writes, the tombstones of keys that this node has missed would use up its reserve.
            return (shrinks && (!former.isAbsent() || here.disks.mayFetch()))
                    || here.disks.blockMajority(here.table().row(ack.shard()), here.view(), here.nowMs());
        }
        return shrinks || (merge.after() instanceof AfterStore.CountFetched && here.disks.mayFetch());
    }

    private void refuseAsFull(AfterStore after) {
        if (after instanceof AfterStore.AckTo ack) {
            refuse(ack.node(), ack.id(), Reason.STORAGE_FULL);
        } else {
            objects.refuse(after);
        }
    }

    private void store(Merge merge, KvObject former, KvObject merged) {
        objects.store(merge.key(), former, merged, merge.durability(), merge.after());
        if (merge.after() instanceof AfterStore.CountFetched) {
            here.trace(Event.KEY_FETCHED, here.shardOf(merge.key()));
        }
    }

    /**
     * Checks again, when a write from another node reaches the front of its key's queue, whether it may be applied.
     * During the wait this node may have stopped serving, the shard's replica set may have changed, or the deadline may
     * have passed.
     */
    private boolean mayApply(NodeId from, long id, int shard, long epoch, long deadlineMs) {
        if (here.nowMs() > deadlineMs) {
            here.trace(Event.EXPIRED, shard);
            refuse(from, id, Reason.EXPIRED);
            return false;
        }
        if (!here.serves()) {
            refuse(from, id, Reason.NOT_COMPLETE);
            return false;
        }
        ShardEntry entry = here.entry(shard);
        if (epoch < entry.epoch()) {
            refuseBehind(from, id, entry);
            return false;
        }
        return true;
    }

    /**
     * Whether a merge makes the object exceed its size limit. Not checked for this node's own repairs and merges,
     * because the node must be able to hold whatever other replicas hold.
     */
    private boolean isTooLarge(Key key, KvObject merged, KvObject former) {
        return !here.table().isLed(key)
                && merged.sizeBytes() > Limits.MAX_OBJECT_BYTES
                && merged.sizeBytes() > former.sizeBytes();
    }

    public void onDurable(AfterStore.AckTo ack) {
        long now = here.entry(ack.shard()).epoch();
        here.send(ack.node(), new WriteAck(ack.id(), now));
    }

    public void onNotDurable(AfterStore.AckTo ack) {
        refuse(ack.node(), ack.id(), Reason.STORE_FAILED);
    }

    /**
     * Whether this node is still reading objects from its disk for another replica that copies a shard. A ring change
     * is not reported as finished while such an earlier scan runs.
     *
     * @param round says which shards to consider
     * @param lastId scans with a higher id began later, and are ignored
     */
    boolean hasScans(Settling.Round round, long lastId) {
        return scans.anyUpTo(lastId, page -> round.concerns(page.shard()));
    }

    public void onTurnFailed(Merge merge) {
        release(merge);
        objects.finish(merge.key());
    }

    public void onRead(NodeId from, ReadReplica read) {
        int shard = here.shardOf(read.key());
        if (!here.votes()) {
            refuse(from, read.id(), Reason.NOT_COMPLETE);
        } else if (here.speed() == Speed.STALLED) {
            refuse(from, read.id(), Reason.OVERLOADED);
        } else if (admits(from, read, shard, read.epoch(), read.remainingMs()) && shows(from, read.id(), shard)) {
            objects.look(
                    new Look.ForPeer(from, read.id(), read.key(), read.detail(), here.nowMs() + read.remainingMs()));
        }
    }

    public void onSeen(Look.ForPeer look, KvObject object) {
        int shard = here.shardOf(look.key());
        if (here.nowMs() > look.deadlineMs()) {
            here.trace(Event.EXPIRED, shard);
            return;
        }
        if (!shows(look.from(), look.id(), shard)) {
            return;
        }
        boolean whole = look.detail() == Detail.OBJECT || object.sizeBytes() <= SMALL_OBJECT_BYTES;
        here.send(
                look.from(),
                new ReadAnswer(look.id(), here.entry(shard).epoch(), object.digest(), whole ? object : null));
    }

    public void onLookFailed(Look.ForPeer look) {
        refuse(look.from(), look.id(), Reason.STORE_FAILED);
    }

    // ---- pages of a whole shard

    public void onPageRequest(NodeId from, PageRequest request) {
        if (!here.serves()) {
            refuse(from, request.id(), Reason.NOT_COMPLETE);
        } else if (request.shard() < 0 || request.shard() >= here.ring().shards()) {
            refuse(from, request.id(), Reason.NOT_A_REPLICA);
        } else if (admits(from, request, request.shard(), request.epoch(), Integer.MAX_VALUE)
                && shows(from, request.id(), request.shard())) {
            long scanId = here.nextId();
            scans.put(scanId, new PageFor(from, request.id(), request.shard()));
            here.emit(new ReplicationEffect.Scan(scanId, SlotRange.of(here.ring(), request.shard()), request.after()));
        }
    }

    public void onScanned(Scanned page) {
        PageFor asker = scans.remove(page.scanId());
        if (asker != null && shows(asker.node(), asker.id(), asker.shard())) {
            here.send(asker.node(), new PageAnswer(asker.id(), asker.shard(), page.objects(), page.end()));
        }
    }

    public void onScanFailed(long scanId) {
        PageFor asker = scans.remove(scanId);
        if (asker != null) {
            refuse(asker.node(), asker.id(), Reason.STORE_FAILED);
        }
    }

    // ---- checks of epoch and completeness

    /**
     * Whether this node may answer a read, repair or copy request of the node {@code asker}: it must be serving and be
     * a complete replica of the shard. If not, this method sends {@code asker} a refusal of its request {@code id}.
     * Callers check again after reading from the disk, because either condition may have changed meanwhile.
     */
    public boolean shows(NodeId asker, long id, int shard) {
        boolean complete = here.isComplete(shard);
        if (!here.serves() || !complete) {
            refuse(asker, id, Reason.NOT_COMPLETE);
            return false;
        }
        return true;
    }

    /**
     * Whether a message can be handled now. If not, refuses it, or keeps it until this node has the sender's newer
     * ring.
     */
    public boolean admits(NodeId from, ReplicationMessage message, int shard, long epoch, int remainingMs) {
        ShardEntry entry = here.entry(shard);
        if (remainingMs <= 0) {
            refuse(from, message.id(), Reason.EXPIRED);
        } else if (epoch > entry.epoch()) {
            park(new Parked(from, message, here.nowMs(), here.nowMs() + remainingMs), shard, epoch);
        } else if (epoch < entry.epoch()) {
            refuseBehind(from, message.id(), entry);
        } else if (!entry.isReplica(here.self)) {
            refuse(from, message.id(), Reason.NOT_A_REPLICA);
        } else {
            return true;
        }
        return false;
    }

    private static long bytesOf(ReplicationMessage message) {
        return message.valueBytes()
                + (message instanceof WriteReplica write ? write.key().bytes().length : 0);
    }

    private void park(Parked message, int shard, long epoch) {
        if (parkedCount >= MAX_PARKED || parkedBytes >= MAX_PARKED_BYTES) {
            refuse(message.from(), message.message().id(), Reason.OVERLOADED);
            return;
        }
        parkedCount++;
        parkedBytes += bytesOf(message.message());
        parked.computeIfAbsent(shard, number -> new ArrayDeque<>()).add(message);
        here.trace(Event.EPOCH_AWAITED, shard);
        here.emit(new ReplicationEffect.RingBehind(message.from(), shard, epoch));
    }

    /** Whether a write of the shard from any node but the given one waits here for its sender's newer ring. */
    boolean holdsWrite(int shard, NodeId except) {
        ArrayDeque<Parked> waiting = parked.get(shard);
        return waiting != null
                && waiting.stream().anyMatch(one -> one.message instanceof WriteReplica && !one.from.equals(except));
    }

    public void onRingChanged(Again again) {
        TreeMap<Integer, ArrayDeque<Parked>> waiting = new TreeMap<>(parked);
        parked.clear();
        parkedBytes = 0;
        parkedCount = 0;
        for (ArrayDeque<Parked> messages : waiting.values()) {
            for (Parked message : messages) {
                if (message.deadlineMs() > here.nowMs()) {
                    again.receive(message.from(), message.message().aged(here.nowMs() - message.sinceMs()));
                }
            }
        }
    }

    /** Drops the messages that wait for a newer ring if their senders no longer wait for an answer. */
    public void onTick() {
        if (parkedCount > 0) {
            parkedCount = 0;
            parkedBytes = 0;
            for (ArrayDeque<Parked> messages : parked.values()) {
                messages.removeIf(message -> message.deadlineMs() <= here.nowMs());
                parkedCount += messages.size();
                messages.forEach(message -> parkedBytes += bytesOf(message.message()));
            }
        }
    }

    private void refuseBehind(NodeId from, long id, ShardEntry newer) {
        here.trace(Event.EPOCH_REFUSED, newer.shard());
        here.send(from, new Refused(id, Reason.EPOCH_BEHIND, newer));
    }

    public void refuse(NodeId from, long id, Reason reason) {
        @Nullable ShardEntry none = null;
        here.send(from, new Refused(id, reason, none));
    }

    /** Makes the whole object of a renewal from this node's copy, and merges that like any other. */
    private final class Renewing implements LocalObjects.Task {
        private final Patch renewal;
        private final Durability durability;
        private final long deadlineMs;
        private final AfterStore.AckTo ack;

        Renewing(PatchedWrite write, long deadlineMs, AfterStore.AckTo ack) {
            this.renewal = write.renewal();
            this.durability = write.durability();
            this.deadlineMs = deadlineMs;
            this.ack = ack;
        }

        @Override
        public Key key() {
            return renewal.key();
        }

        @Override
        public void onTurn(KvObject own) {
            KvObject renewed = renewal.applyTo(own);
            if (renewed.highestHlc() < renewal.revision()) {
                refuse(ack.node(), ack.id(), Reason.NOT_COMPLETE);
            } else {
                apply(new Merge(key(), renewed, durability, deadlineMs, ack), own);
            }
        }

        @Override
        public void onTurnFailed() {
            onNotDurable(ack);
        }
    }
}
