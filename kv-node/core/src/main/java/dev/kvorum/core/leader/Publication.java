package dev.kvorum.core.leader;

import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import org.jspecify.annotations.Nullable;

/** Writes one decided object to the stores of the replicas, until a majority with the leader has it (rule 6). */
final class Publication implements LocalObjects.Task {
    private static final int ANSWER_MS = 5_000;

    final StoredObject stored;

    /** The earliest round with a change of the key that this publishes. */
    final Round round;

    /** Follows this one, if the key has been decided again meanwhile. */
    Publishing.@Nullable Pending next;

    private final Leader leader;
    private final LaneState here;
    private final LocalObjects objects;
    private final long id;
    private final Retry retry = new Retry();
    private int holders;
    private int refusers;
    private boolean isStoring;
    private boolean isSent;
    private boolean hasEnded;

    Publication(Leader leader, StoredObject stored, Round round) {
        this.leader = leader;
        this.here = leader.here;
        this.objects = leader.shared.objects;
        this.stored = stored;
        this.round = round;
        this.id = here.nextId();
    }

    @Override
    public Key key() {
        return stored.key();
    }

    void begin() {
        leader.shared.publications.put(id, this);
        retry.begin(here.nowMs(), leader.shared.publishingBytes);
        storeOwn();
    }

    private void storeOwn() {
        if (isStoring || isHeldHere() || here.disks.isExhausted()) {
            return;
        }
        isStoring = true;
        Held held = leader.keys.get(key());
        KvObject own = held == null ? null : held.stored(here.hashes);
        if (own == null || objects.isModifying(key())) {
            objects.modify(this);
        } else {
            onTurn(own);
        }
    }

    @Override
    public void onTurn(KvObject own) {
        if (hasEnded) {
            return;
        }
        KvObject merged = own.merge(stored.object());
        if (merged.equals(own)) {
            sendOnce(write(stored.object()));
            objects.whenDurable(key(), own, Durability.FSYNC, new AfterStore.CountLed(id));
        } else if (here.horizons.mayRevive(leader.shard, own, stored.object(), here.wallMs())) {
            // Rule 11.
            isStoring = false;
            onBeforeHorizon(here.self);
        } else {
            store(own, merged);
        }
    }

    private void store(KvObject own, KvObject merged) {
        long slotHash = here.hashes.of(key().slot());
        Store store = objects.store(key(), own, merged, Durability.FSYNC, new AfterStore.CountLed(id));
        Held held = leader.keys.get(key());
        if (held != null) {
            held.noteStored(merged, here.hashes);
        }
        sendOnce(
                here.hashes.isKnown(key().slot())
                        ? new HashedWrite(write(merged), slotHash, store.hashChange(), store.deletedBytes())
                        : write(merged));
    }

    private WriteReplica write(KvObject object) {
        return new WriteReplica(id, leader.row.epoch(), key(), object, Durability.FSYNC, ANSWER_MS);
    }

    private void sendOnce(ReplicationMessage write) {
        if (!isSent) {
            send(write);
        }
    }

    private void send(ReplicationMessage write) {
        isSent = true;
        for (NodeId replica : leader.majority.nodes(~holders)) {
            if (!replica.equals(here.self)) {
                here.send(replica, write);
            }
        }
    }

    @Override
    public void onTurnFailed() {
        isStoring = false;
    }

    private boolean isHeldHere() {
        return (holders & leader.majority.of(here.self)) != 0;
    }

    void onAck(NodeId from, long epoch) {
        if (epoch == leader.row.epoch()) {
            onHeld(from);
        }
    }

    void onHeld(NodeId replica) {
        holders |= leader.majority.of(replica);
        if (leader.majority.isEnough(holders) && isHeldHere()) {
            leader.shared.unacknowledged.onPublished(id, key(), leader.majority.nodes(holders));
            leader.publishing.onPublished(this);
        }
    }

    /**
     * A horizon on a majority follows a flush, so the object was published and then deleted. Only a journal that a loss
     * or a recovery by force has brought back holds such an object, and it would stay there for ever.
     */
    void onBeforeHorizon(NodeId replica) {
        refusers |= leader.majority.of(replica);
        if (leader.majority.isEnough(refusers)) {
            leader.publishing.onPublished(this);
        }
    }

    void onTick() {
        if (retry.fires(here.nowMs())) {
            send(write(stored.object()));
            storeOwn();
        }
    }

    void end() {
        hasEnded = true;
        leader.shared.publications.remove(id);
    }
}
