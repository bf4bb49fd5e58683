package dev.kvorum.core.replication;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.Claims;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import java.util.OptionalLong;

/**
 * Serves a coordinator's write or read without a look-up, if both nodes have the same hash of the key's slot. They then
 * hold the same object, and the coordinator has looked it up already (decision 0012). This class never refuses a
 * request: it leaves every other case to {@link Replica}.
 */
public final class Agreement {

    private final LaneState here;
    private final LocalObjects objects;
    private final Claims claims;

    public Agreement(LaneState here, LocalObjects objects, Claims claims) {
        this.here = here;
        this.objects = objects;
        this.claims = claims;
    }

    /**
     * Stores the incoming object as it is, if the home made it from the object that this node holds. A merge would have
     * the same result. Returns false if it has done nothing.
     */
    public boolean tryWrite(NodeId from, HashedWrite hashed) {
        WriteReplica write = hashed.write();
        int shard = here.shardOf(write.key());
        boolean agrees = !objects.isBackedUp()
                && here.hashes.has(write.key().slot(), hashed.slotHash())
                && !objects.isModifying(write.key())
                && isCurrent(shard, write.epoch(), write.remainingMs())
                && mayTake(shard, write.key(), write.object());
        if (agrees) {
            var store = new Store(
                    here.nextId(),
                    write.key(),
                    write.object(),
                    write.durability(),
                    hashed.hashChange(),
                    hashed.deletedBytes());
            objects.store(store, new AfterStore.AckTo(from, write.id(), shard, write.epoch()));
        }
        here.trace(agrees ? Event.WRITE_AGREED : Event.WRITE_LOOKED_UP, shard);
        return agrees;
    }

    /** Whether the object passes the checks of a merge, whatever the former object was. */
    private boolean mayTake(int shard, Key key, KvObject object) {
        return here.serves()
                && !here.isDiskFull()
                && (object.sizeBytes() <= Limits.MAX_OBJECT_BYTES
                        || here.table().isLed(key))
                && !here.horizons.mayRevive(shard, KvObject.ABSENT, object, here.wallMs());
    }

    /**
     * Answers that this node holds the same object as the coordinator, if it does and that object is durable. Returns
     * false if it has done nothing.
     */
    public boolean tryRead(NodeId from, HashedRead hashed) {
        ReadReplica read = hashed.read();
        int shard = here.shardOf(read.key());
        boolean agrees = here.hashes.has(read.key().slot(), hashed.slotHash())
                && !objects.isStoring(read.key())
                && isCurrent(shard, read.epoch(), read.remainingMs())
                && here.votes();
        if (agrees) {
            // Only a take-over read asks for the object, and has a use for agreement on other keys.
            boolean coversOthers = read.detail() == Detail.OBJECT && !mayGetFormerWrites(shard);
            here.send(from, new Same(read.id(), read.epoch(), coversOthers ? scopeOf(hashed) : Scope.KEY));
        }
        here.trace(agrees ? Event.READ_AGREED : Event.READ_LOOKED_UP, shard);
        return agrees;
    }

    /**
     * Whether this node may yet acknowledge a former home's write that is not in its hashes. The new home cannot tell,
     * because it may have had no link to that home.
     */
    private boolean mayGetFormerWrites(int shard) {
        return claims.isDisputed(shard) || objects.isModifying(shard);
    }

    private Scope scopeOf(HashedRead hashed) {
        RangeHash shard = hashed.shard();
        boolean isSame = shard != null && here.hashes.of(shard.slots()).equals(OptionalLong.of(shard.hash()));
        return isSame ? Scope.SHARD : Scope.SLOT;
    }

    private boolean isCurrent(int shard, long epoch, int remainingMs) {
        return remainingMs > 0 && epoch == here.entry(shard).epoch();
    }
}
