package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;

/** Decides which objects of a range a backup must upload, and makes the range's hash list. */
public final class Increment {

    private final LiveHashes parent;
    private final long wallMs;
    private final HashChanges list;
    private final boolean keepsDeadKeys;
    private Contents contents = Contents.NONE;
    private long clientKeys;

    /**
     * @param parent what the parent's chain holds in the range's slots; empty for a full backup
     * @param wallMs keys that are dead at this time of the cluster's clock are left out
     */
    public Increment(LiveHashes parent, long wallMs, HashChanges list) {
        this(parent, wallMs, list, false);
    }

    /** A base of the change log keeps its dead keys, or a late record of a former value would bring them back. */
    public Increment(LiveHashes parent, CutResult.Taken cut, HashChanges list) {
        this(parent, cut.wallMs(), list, cut.horizonMs() != 0);
    }

    private Increment(LiveHashes parent, long wallMs, HashChanges list, boolean keepsDeadKeys) {
        this.keepsDeadKeys = keepsDeadKeys;
        this.parent = parent;
        this.wallMs = wallMs;
        this.list = list;
    }

    /** Whether a restore needs nothing of it. Without an expired value that has links, its pages would stay. */
    public static boolean isNeedless(KvObject object, long wallMs) {
        return object.deadSinceMs() <= wallMs && Orphans.linksOf(object).isEmpty();
    }

    /** Takes each object of the range once, and says whether it goes into a piece. */
    public boolean offer(Key key, KvObject object) {
        boolean isDead = isNeedless(object, wallMs);
        if (object.isAbsent() || (isDead && !keepsDeadKeys)) {
            contents = contents.plus(new Contents(0, 0, 0, object.highestHlc()));
            return false;
        }
        long hash = HashTree.hashOf(key, object);
        contents = contents.with(key, object, hash);
        clientKeys += key.isHidden() || isDead ? 0 : 1;
        boolean isNew = !parent.take(key.slot(), hash);
        if (isNew) {
            list.change(key.slot(), hash, 1);
        }
        return isNew;
    }

    /** The keys so far, without hidden ones such as receipts and the pages of collections. */
    public long clientKeys() {
        return clientKeys;
    }

    /** Lists the parent's hashes that no object had as gone. */
    public Contents finish() {
        parent.forEach((slot, hash, count) -> {
            for (int i = 0; i < count; i++) {
                list.change(slot, hash, -1);
            }
        });
        return contents;
    }
}
