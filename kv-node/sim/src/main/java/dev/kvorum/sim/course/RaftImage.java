package dev.kvorum.sim.course;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a Raft replica keeps on its simulated disk beside the applied state: its term and vote, and its log. */
public class RaftImage {

    public HardState hardState = HardState.NEW;
    /** The position in the log up to which entries were applied to the state. */
    public Mark mark;

    public final TreeMap<Long, Entry> log = new TreeMap<>();

    protected RaftImage(Configuration founding) {
        mark = Mark.start(founding);
    }

    protected final void copyFrom(RaftImage other) {
        hardState = other.hardState;
        mark = other.mark;
        log.putAll(other.log);
    }

    /** Stores the term and vote, and replaces the log from the first of these entries on. */
    protected final void append(HardState hard, List<Entry> entries) {
        hardState = hard;
        if (!entries.isEmpty()) {
            log.tailMap(entries.getFirst().index(), true).clear();
            entries.forEach(entry -> log.put(entry.index(), entry));
        }
    }

    /** Replaces the log by a snapshot at this mark. */
    protected final void install(HardState hard, Mark at) {
        hardState = hard;
        mark = at;
        log.clear();
    }

    public final void compact(long through) {
        log.headMap(through, true).clear();
    }

    /** Damages synced data: with this chance the log from some entry on, and otherwise the term and vote. */
    public final Damage spoil(Dice dice, int logPerMille) {
        if (!log.isEmpty() && dice.chance(logPerMille)) {
            log.tailMap(dice.between(log.firstKey(), log.lastKey()), true).clear();
        } else {
            hardState = new HardState(Math.max(0, hardState.term() - 1), null);
        }
        return new Damage.SyncedLost("what was synced is damaged");
    }

    public final long lastIndex() {
        return log.isEmpty() ? mark.index() : Math.max(mark.index(), log.lastKey());
    }

    /** Null if neither the log nor the mark has this index. */
    public final @Nullable Position positionAt(long index) {
        Entry entry = log.get(index);
        if (entry != null) {
            return entry.position();
        }
        return mark.index() == index ? mark.position() : null;
    }

    public final Saved saved() {
        return new Saved(hardState, mark, new ArrayList<>(log.values()));
    }
}
