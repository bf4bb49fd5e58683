package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.sim.course.RaftImage;
import java.util.List;

/** The content of one Raft replica's simulated disk: the term and vote, the log, and the applied state. */
final class DiskImage extends RaftImage {

    /** A change of what is on the disk. It reaches the disk as a whole or not at all. */
    sealed interface Change {}

    record Log(long opId, HardState hardState, List<Entry> entries) implements Change {}

    record Snapshot(long opId, HardState hardState, Mark mark, Registers state) implements Change {}

    record State(Mark mark, Registers state) implements Change {}

    record Compaction(long throughIndex) implements Change {}

    Registers state = Registers.EMPTY;

    DiskImage(Configuration founding) {
        super(founding);
    }

    DiskImage copy() {
        DiskImage copy = new DiskImage(Configuration.NONE);
        copy.copyFrom(this);
        copy.state = state;
        return copy;
    }

    void apply(Change change) {
        switch (change) {
            case Log(long _, HardState hard, List<Entry> entries) -> append(hard, entries);
            case Snapshot(long _, HardState hard, Mark at, Registers installed) -> {
                install(hard, at);
                state = installed;
            }
            case State(Mark at, Registers applied) -> {
                mark = at;
                state = applied;
            }
            case Compaction(long through) -> compact(through);
        }
    }
}
