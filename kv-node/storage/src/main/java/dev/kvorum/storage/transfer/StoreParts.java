package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Committer;
import dev.kvorum.storage.commit.DiskSpace;
import dev.kvorum.storage.files.VolumeFiles;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.DamageLog;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksSink;
import dev.kvorum.storage.rocks.RocksStore;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** What transfers need of an open storage. */
public record StoreParts(
        RocksStore store,
        VolumeFiles volume,
        RocksSink sink,
        DamageLog damages,
        DiskSpace space,
        Committer committer,
        Passage passage) {

    /** Whether the slots are known to hold no object. Not if too many deleted keys are in the way. */
    boolean isEmpty(SlotRange slots) {
        try {
            return store.isEmpty(slots);
        } catch (RocksDBException unknown) {
            if (RocksErrors.code(unknown) != Status.Code.Incomplete) {
                damages.met(unknown);
            }
            return false;
        }
    }
}
