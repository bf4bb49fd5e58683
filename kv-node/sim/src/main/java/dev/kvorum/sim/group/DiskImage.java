package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Saved;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The content of one Raft replica's simulated disk: the term and vote (hard state), the log, and the applied state. The
 * field {@code mark} is the position in the log up to which entries were applied to that state.
 */
final class DiskImage {

    /** A change of what is on the disk. It reaches the disk as a whole or not at all. */
    sealed interface Change {}

    record Log(long opId, HardState hardState, List<Entry> entries) implements Change {}

    record Snapshot(long opId, HardState hardState, Mark mark, Registers state) implements Change {}

    record State(Mark mark, Registers state) implements Change {}

    record Compaction(long throughIndex) implements Change {}

    HardState hardState = HardState.NEW;
    Mark mark;
    Registers state = Registers.EMPTY;
    final TreeMap<Long, Entry> log = new TreeMap<>();

    DiskImage(Configuration founding) {
        mark = Mark.start(founding);
    }

    DiskImage copy() {
        DiskImage copy = new DiskImage(Configuration.NONE);
        copy.hardState = hardState;
        copy.mark = mark;
        copy.state = state;
        copy.log.putAll(log);
        return copy;
    }

    void apply(Change change) {
        switch (change) {
            case Log(long _, HardState hard, List<Entry> entries) -> {
                hardState = hard;
                if (!entries.isEmpty()) {
                    log.tailMap(entries.getFirst().index(), true).clear();
                    entries.forEach(entry -> log.put(entry.index(), entry));
                }
            }
            case Snapshot(long _, HardState hard, Mark at, Registers installed) -> {
                hardState = hard;
                mark = at;
                state = installed;
                log.clear();
            }
            case State(Mark at, Registers applied) -> {
                mark = at;
                state = applied;
            }
            case Compaction(long through) -> log.headMap(through, true).clear();
        }
    }

    /** Index of the last entry of the log. */
    long lastIndex() {
        return log.isEmpty() ? mark.index() : Math.max(mark.index(), log.lastKey());
    }

    Saved saved() {
        return new Saved(hardState, mark, new ArrayList<>(log.values()));
    }
}
