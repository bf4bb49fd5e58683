package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.Increment;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.LinkedHashSet;
import java.util.Set;

/** Gives each key its object at a point, from the base's and the log's. Keys should come in the order of slots. */
public final class LogReplay {

    private final Set<LoggedMark> marks = new LinkedHashSet<>();
    private final long wallMs;
    private int slot = -1;
    private ClearMarks ofSlot = ClearMarks.NONE;

    /** @param wallMs keys that are dead at this time are left out */
    public LogReplay(long wallMs) {
        this.wallMs = wallMs;
    }

    /** Takes an entry of the log for which {@link LoggedMark#isMark} holds. All must come before the first key. */
    public void addMark(Key key, KvObject object) {
        marks.add(LoggedMark.of(key, object));
        slot = -1;
    }

    /**
     * Returns {@link KvObject#ABSENT} if nothing of the key is restored.
     *
     * @param base absent if the base lacks the key
     * @param horizonMs that of the base's range which has the key's slot
     * @param logged the merge of the key's entries in all files from the base's first manifest up to the point
     */
    public KvObject objectOf(Key key, KvObject base, long horizonMs, KvObject logged) {
        KvObject current = logged.without(sibling -> wasSwept(sibling, base, horizonMs));
        KvObject merged = current.siblingCount() == 0 ? base : base.merge(current);
        KvObject shown = marksOf(key.slot()).shown(key, merged);
        return shown.isAbsent() || Increment.isNeedless(shown, wallMs) ? KvObject.ABSENT : shown;
    }

    /**
     * Rule P9: a record may be older than the base. A tombstone from before the horizon may still be news to it,
     * because that of an eviction keeps the value's timestamp.
     */
    private boolean wasSwept(Sibling logged, KvObject base, long horizonMs) {
        return Hlc.millis(logged.hlc()) < horizonMs
                && !base.version().covers(logged.dot())
                && (base.isAbsent() || logged.isLive(Math.min(horizonMs, wallMs)));
    }

    private ClearMarks marksOf(int wanted) {
        if (wanted != slot) {
            slot = wanted;
            ofSlot = ClearMarks.NONE;
            marks.stream()
                    .filter(mark -> mark.slots().contains(wanted))
                    .forEach(mark -> ofSlot = ofSlot.with(mark.bucket(), mark.revision()));
        }
        return ofSlot;
    }
}
