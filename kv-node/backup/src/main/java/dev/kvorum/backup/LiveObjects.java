package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Increment;
import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.transfer.ObjectVisitor;
import java.util.function.BiConsumer;

/** Passes on the objects that a restore needs, and counts them. A base of the change log also holds dead keys. */
final class LiveObjects implements ObjectVisitor {

    private final long wallMs;
    private final BiConsumer<Key, KvObject> to;
    private Contents contents = Contents.NONE;

    /** @param wallMs a time from the store, so that all replicas load the same objects */
    LiveObjects(long wallMs, BiConsumer<Key, KvObject> to) {
        this.wallMs = wallMs;
        this.to = to;
    }

    @Override
    public void visit(Key key, KvObject object) {
        // A key may have been deleted while the backup ran, or by a node whose clock is ahead.
        boolean isDeleted = object.siblings().stream().allMatch(sibling -> sibling.kind() == Kind.TOMBSTONE);
        long deletedMs = isDeleted ? Hlc.millis(object.highestHlc()) + 1 : 0;
        if (!Increment.isNeedless(object, Math.max(wallMs, deletedMs))) {
            contents = contents.with(key, object, HashTree.hashOf(key, object));
            to.accept(key, object);
        }
    }

    /** @param highestHlc of all that was read, also of dead keys */
    Contents contents(long highestHlc) {
        return contents.plus(new Contents(0, 0, 0, highestHlc));
    }
}
