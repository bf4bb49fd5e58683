package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;

/** Decides which objects of a chain's pieces are restored. They may come in any order. */
public final class Merge {

    private final LiveHashes awaited;
    private Contents contents = Contents.NONE;

    /** @param awaited what the chain holds in the slots that are restored */
    public Merge(LiveHashes awaited) {
        this.awaited = awaited;
    }

    /** Whether to restore the object: not if its hash is gone, or another piece has brought it already. */
    public boolean offer(Key key, KvObject object) {
        long hash = HashTree.hashOf(key, object);
        boolean isLive = awaited.take(key.slot(), hash);
        if (isLive) {
            contents = contents.with(key, object, hash);
        }
        return isLive;
    }

    /** What was restored. Throws {@link BackupFailure} if a listed object has not come. */
    public Contents finish(BackupRef backup) {
        if (awaited.size() > 0) {
            throw BackupFailure.damaged(backup.manifest(), "its pieces lack " + awaited.size() + " listed objects");
        }
        return contents;
    }
}
