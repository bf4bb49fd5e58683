package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.ring.Key;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The last changes of the tracked buckets, because the news of a change may overtake the reply to an earlier read. */
final class RecentChanges {

    static final int MAX_BYTES = 512 << 10;

    /** A key whose tombstone was removed is read without a revision. It could never be cached while it is here. */
    private static final int KEPT_MS = 30_000;

    private record Heard(KeyChange change, long mark, long atMs) {}

    private final SequencedMap<Key, Heard> byKey = new LinkedHashMap<>();
    private long forgottenMark;
    private long bytes;

    long bytes() {
        return bytes;
    }

    void add(KeyChange change, long mark, long nowMs) {
        Heard former = byKey.get(change.key());
        KeyChange latest = former != null && former.change.revision() > change.revision() ? former.change : change;
        byKey.putLast(change.key(), new Heard(latest, mark, nowMs));
        bytes += former == null ? change.weightBytes() : 0;
        trim(nowMs);
    }

    void clear() {
        byKey.clear();
        bytes = 0;
    }

    void trim(long nowMs) {
        while (bytes > MAX_BYTES || (bytes > 0 && nowMs - byKey.firstEntry().getValue().atMs > KEPT_MS)) {
            Heard oldest = byKey.pollFirstEntry().getValue();
            bytes -= oldest.change.weightBytes();
            forgottenMark = oldest.mark;
        }
    }

    /** Whether the key may have changed after a read that began at this mark, and has found this revision. */
    boolean mayHaveChanged(Key key, long revision, long mark) {
        Heard heard = byKey.get(key);
        return forgottenMark > mark || (heard != null && heard.change.revision() > revision);
    }
}
