package dev.kvorum.sim.backup;

import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Map;

/**
 * The files of one attempt at a range.
 *
 * @param snapshot what the source has read, which only the checker may use
 */
record Upload(
        StoredRange range,
        List<Change> hashes,
        Map<Key, KvObject> pieces,
        CutResult.Taken cut,
        Map<Key, KvObject> snapshot) {

    /** An entry of the hash list. */
    record Change(int slot, long hash, int by) {}
}
