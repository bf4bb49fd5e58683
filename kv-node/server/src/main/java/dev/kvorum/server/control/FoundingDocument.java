package dev.kvorum.server.control;

import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.AuthorityControl.Joining;
import dev.kvorum.server.door.ClusterControl.Founding;
import dev.kvorum.server.door.ClusterControl.Founding.Accepted;
import dev.kvorum.server.door.ClusterControl.Founding.Conflict;
import dev.kvorum.server.door.ClusterControl.Founding.ForeignNode;
import dev.kvorum.server.door.ClusterControl.Founding.Refused;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.server.restore.Loader;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.recovery.Arrival;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Stores the bootstrap document, which describes the cluster's first nodes and settings and so ties this node to one
 * cluster. A node accepts only one such document, and confirms it only after syncing it to disk. All methods block, so
 * they are called on a worker thread.
 */
final class FoundingDocument {

    private static final String NAME = "founding-document";

    private static final String INVITATION = "invitation";
    private static final int FORM = 1;

    /**
     * A second format number for the stored bootstrap document, whose layout is the same as with {@link #FORM}. It is
     * written only to prevent a downgrade. Kvorum's first release does not check the volume's format number, but does
     * refuse a document with this number.
     */
    private static final int LATER_FORM = 2;

    private final ReentrantLock lock = new ReentrantLock();
    private final NodeStorage storage;
    private @Nullable Kept kept;

    /**
     * The bootstrap document that this node has accepted.
     *
     * @param founder whether the document lists this node, and the node still has its original volume. A founder's log
     *     begins with the document's voters; any other node joins the authority as a new member
     * @param invitation the invitation to a running cluster that contained the document; null if the document was sent
     *     by itself
     */
    record Kept(
            Bootstrap document, boolean founder, @Nullable Invitation invitation) {
        long generation() {
            return invitation == null ? document.generation() : invitation.generation();
        }
    }

    FoundingDocument(NodeStorage storage) {
        this.storage = storage;
    }

    /**
     * Reads the bootstrap document that this node accepted before its last restart; null if there is none.
     *
     * @throws MalformedException when the stored document cannot be read
     */
    @Nullable
    Kept load() {
        lock.lock();
        try {
            byte[] invited = stored(INVITATION);
            byte[] document = stored(NAME);
            if (invited != null) {
                Invitation invitation = BootstrapJson.readInvitation(invited);
                kept = new Kept(invitation.document(), false, invitation);
            } else if (document != null) {
                kept = read(document);
            }
            return kept;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Accepts a bootstrap document if this node has none yet, or if it equals the accepted one. The document must list
     * this node: by its id, or by name and zone if the node has lost its id with an earlier disk.
     */
    Founding accept(Bootstrap document, String zone, @Nullable Loader loader) {
        lock.lock();
        try {
            Kept present = kept;
            if (present != null) {
                return present.document().equals(document)
                        ? new Accepted(Ring.of(document))
                        : new Conflict(difference(present.document(), document));
            }
            Identity self = storage.identity();
            boolean byId = document.nodes().stream().anyMatch(node -> node.id().equals(self.nodeId()));
            if (!byId && !hasPlace(document, self.name(), zone)) {
                return new ForeignNode("nodes names neither the id of this node, " + self.nodeId() + ", nor \""
                        + self.name() + "\" in " + zone);
            }
            boolean founds = byId && storage.arrival() instanceof Arrival.Kept;
            return keep(new Kept(document, founds, null), Objects.requireNonNull(loader));
        } catch (IOException failed) {
            return new Refused("the bootstrap document could not be stored: " + failed.getMessage());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stores an invitation to join a running cluster. If this node already belongs to that cluster, nothing changes; if
     * it belongs to another, the answer is a conflict.
     */
    Joining join(Invitation invitation, @Nullable Loader loader) throws IOException {
        lock.lock();
        try {
            if (kept == null) {
                Objects.requireNonNull(loader).beforeJoining();
                Kept invited = new Kept(invitation.document(), false, invitation);
                // A joining node has no data yet. Record that before its membership, or after a crash in between it
                // could take its empty store for a full copy of its shards.
                storage.arriveAnew();
                raiseFormatFor(invitation.document());
                storage.putMeta(INVITATION, BootstrapJson.writeInvitation(invitation));
                // The invitation embeds the bootstrap document. Store that separately too, for a rollback to a release
                // that reads only the bootstrap document.
                storage.putMeta(NAME, write(invited));
                kept = invited;
            }
            return kept.document().equals(invitation.document())
                    ? new Joining.Accepted()
                    : new Joining.Conflict(difference(kept.document(), invitation.document()));
        } finally {
            lock.unlock();
        }
    }

    private Founding keep(Kept accepted, Loader loader) throws IOException {
        if (accepted.founder()) {
            Optional<String> wait = loader.beforeFounding(accepted.document());
            if (wait.isPresent()) {
                return new Refused(wait.get());
            }
        } else {
            loader.beforeJoining();
        }
        raiseFormatFor(accepted.document());
        storage.putMeta(NAME, write(accepted));
        kept = accepted;
        return new Accepted(Ring.of(accepted.document()));
    }

    /** An older release would take a document with the newer fields of buckets for damage. */
    private void raiseFormatFor(Bootstrap document) throws IOException {
        if (document.neededLevel() >= Feature.PRIVATE_BUCKETS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.PRIVATE_BUCKETS);
        } else if (document.neededLevel() >= Feature.SHARDED_DATABASES.level()) {
            storage.upkeep().raiseFormat(IdentityFile.SHARDED_DATABASES);
        } else if (document.neededLevel() >= Feature.CROSS_SLOT.level()) {
            storage.upkeep().raiseFormat(IdentityFile.CROSS_SLOT);
        } else if (document.neededLevel() >= Feature.EXTENDED_COMMANDS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.EXTENDED_COMMANDS);
        } else if (document.neededLevel() >= Feature.CHUNKED_STRINGS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.CHUNKED_STRINGS);
        } else if (document.neededLevel() >= Feature.LARGE_VALUES.level()) {
            storage.upkeep().raiseFormat(IdentityFile.LARGE_DATA);
        } else if (document.neededLevel() >= Feature.BACKUPS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.BACKUPS);
        } else if (document.neededLevel() >= Feature.REDIS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.REDIS);
        } else if (document.neededLevel() >= Feature.LEADERS.level()) {
            storage.upkeep().raiseFormat(IdentityFile.LEADERS);
        }
    }

    private byte @Nullable [] stored(String name) {
        return switch (storage.getMeta(name)) {
            case Read.Found(byte[] bytes) -> bytes;
            case Read.Absent(), Read.Closed() -> null;
            case Read.Damaged(var damage) -> throw new MalformedException("the bootstrap document: " + damage);
            case Read.NeedsIo _, Read.Large _ -> throw new MalformedException("the bootstrap document was not read");
        };
    }

    /**
     * Prevents a downgrade to Kvorum's first release, by raising the format number of the stored bootstrap document.
     * Called before the node stores a state of the authority that supports moving shards. That release would mistake
     * such state for damage; now it refuses to start instead.
     */
    void raiseForm() throws IOException {
        byte[] bytes = stored(NAME);
        if (bytes != null && bytes[0] == FORM) {
            bytes[0] = LATER_FORM;
            storage.putMeta(NAME, bytes);
        }
    }

    private static boolean hasPlace(Bootstrap document, String name, String zone) {
        return document.nodes().stream()
                .anyMatch(node -> node.name().equals(name) && node.zone().equals(zone));
    }

    @Nullable
    Kept kept() {
        lock.lock();
        try {
            return kept;
        } finally {
            lock.unlock();
        }
    }

    private static byte[] write(Kept kept) {
        WireWriter out = new WireWriter();
        out.putByte(FORM).putByte(kept.founder() ? 1 : 0);
        kept.document().write(out);
        return out.toBytes();
    }

    private static Kept read(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        int form = in.getByte();
        if (form != FORM && form != LATER_FORM) {
            throw new MalformedException("a bootstrap document kept in form " + form + ", expected " + FORM);
        }
        boolean founder = in.getByte() == 1;
        Bootstrap document = Bootstrap.read(in);
        in.end();
        return new Kept(document, founder, null);
    }

    private static String difference(Bootstrap held, Bootstrap sent) {
        if (!held.clusterId().equals(sent.clusterId())) {
            return "this node belongs to cluster " + held.clusterId() + ", but the document bootstraps "
                    + sent.clusterId();
        }
        return "this node accepted another document of cluster " + held.clusterId() + " before; "
                + whatDiffers(held, sent);
    }

    /** Names the first field in which the two documents differ, for the answer to the administrator. */
    private static String whatDiffers(Bootstrap held, Bootstrap sent) {
        Map<String, Object> was = fields(held);
        for (Map.Entry<String, Object> field : fields(sent).entrySet()) {
            Object before = Objects.requireNonNull(was.get(field.getKey()));
            if (!before.equals(field.getValue())) {
                return before instanceof List
                        ? field.getKey() + " differ"
                        : field.getKey() + " is " + field.getValue() + ", accepted was " + before;
            }
        }
        return "they differ";
    }

    private static Map<String, Object> fields(Bootstrap document) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("generation", document.generation());
        fields.put("shards", document.shards());
        fields.put("factor", document.factor());
        fields.put("read", document.read());
        fields.put("write", document.write());
        fields.put("durability", document.durability());
        fields.put("nodes", document.nodes());
        fields.put("voters", document.voters());
        fields.put("buckets", document.buckets());
        fields.put("origin", String.valueOf(document.origin()));
        return fields;
    }
}
