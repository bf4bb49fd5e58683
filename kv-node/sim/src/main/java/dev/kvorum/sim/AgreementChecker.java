package dev.kvorum.sim;

import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks agreement by slot hash directly, because a breach would harm clients only after further, well-timed faults.
 * The hash that a home sends is that of its objects. And a replica answers "the same" only for an object that is
 * durable, and that the reader had when it asked.
 */
final class AgreementChecker {

    /** A read that was sent with a hash, and the object that its sender had then. */
    private record Offered(HashedRead hashed, KvObject object) {}

    private record Question(int asker, long id) {}

    private final Map<Question, Offered> offered = new HashMap<>();

    /** The objects that were sent by reference, by their digests. */
    private final Map<Long, KvObject> referenced = new HashMap<>();

    /** The plain write, read or answer that the message stands for. The other checkers know only those. */
    ReplicationMessage plain(ReplicationMessage message) {
        return switch (message) {
            case HashedWrite hashed -> hashed.write();
            case PatchedWrite(long id, long epoch, Patch renewal, Durability durability, int remainingMs) -> {
                // They look only at its revision.
                var any = Sibling.tombstone(new Dot(0, renewal.revision()), renewal.revision(), new byte[0]);
                yield new WriteReplica(
                        id, epoch, renewal.key(), KvObject.ABSENT.overwriteAll(any), durability, remainingMs);
            }
            case WriteByReference(HashedWrite hashed, long digest) ->
                hashed.with(Objects.requireNonNull(referenced.get(digest))).write();
            case HashedRead hashed -> hashed.read();
            case Same same -> new ReadAnswer(same.id(), same.epoch(), 0, null);
            default -> message;
        };
    }

    void onSent(Node node, int to, ReplicationMessage message) {
        if (message instanceof WriteByReference named) {
            KvObject object = node.disk().newest(named.key());
            Violation.unless(object.digest() == named.digest(), "rule 30: %s does not store %s", node, named);
            referenced.put(named.digest(), object);
            onSent(node, to, named.hashed());
        } else if (message instanceof HashedWrite hashed) {
            requireTrue(node, SlotRange.ofSlot(hashed.write().key().slot()), hashed.slotHash() ^ hashed.hashChange());
        } else if (message instanceof HashedRead hashed) {
            offered.computeIfAbsent(
                    new Question(node.index(), hashed.id()),
                    first ->
                            new Offered(hashed, node.disk().newest(hashed.read().key())));
        } else if (message instanceof Same same) {
            Offered offer = Objects.requireNonNull(offered.get(new Question(to, same.id())));
            requireSame(node, offer);
            if (same.scope() == Scope.SHARD && offer.hashed().shard() instanceof RangeHash(var slots, long hash)) {
                requireTrue(node, slots, hash);
            }
        }
    }

    /** The lowest bit is left out, because some runs spoil it on purpose. */
    private static void requireTrue(Node node, SlotRange slots, long hash) {
        if ((node.disk().newestHash(slots) ^ hash) >>> 1 != 0) {
            throw new Violation("tree: " + node + " goes by a hash of " + slots + " that its objects do not have");
        }
    }

    /** A take-over read may wait for backers before it is first sent, so its sender's object is not known here. */
    private static void requireSame(Node node, Offered offer) {
        ReadReplica read = offer.hashed().read();
        if (node.disk().isWriting(read.key())) {
            throw new Violation("tree: " + node + " answers \"the same\" while it still writes " + read.key());
        }
        if (read.detail() == Detail.DIGEST && !node.disk().newest(read.key()).equals(offer.object())) {
            throw new Violation("tree: " + node + " answers \"the same\" for " + read.key() + ", but differs");
        }
    }
}
