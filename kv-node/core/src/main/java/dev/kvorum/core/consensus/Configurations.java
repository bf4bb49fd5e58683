package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations (sets of voters and learners) that this Raft replica has found in its log. The latest one is in
 * force, committed or not (Raft dissertation 4.1). If a new leader overwrites its log entry, the previous configuration
 * is in force again. So this class keeps a committed configuration to fall back on, and all later ones.
 */
final class Configurations {

    /** A configuration, with the index of the log entry that contains it. */
    private record Since(long index, Configuration configuration) {}

    private final List<Since> known = new ArrayList<>(List.of(new Since(0, Configuration.NONE)));

    Configuration latest() {
        return known.getLast().configuration;
    }

    /** The index of the log entry with the latest configuration. */
    long latestIndex() {
        return known.getLast().index;
    }

    Configuration at(long index) {
        int place = known.size() - 1;
        while (place > 0 && known.get(place).index > index) {
            place--;
        }
        return known.get(place).configuration;
    }

    void reset(Mark mark) {
        known.clear();
        known.add(new Since(mark.index(), mark.configuration()));
    }

    /** Records the configuration if this log entry contains one. */
    void append(Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            known.add(new Since(entry.index(), Configuration.ofPayload(entry.payload())));
        }
    }

    void cutFrom(long index) {
        while (known.size() > 1 && known.getLast().index >= index) {
            known.removeLast();
        }
    }

    /**
     * Forgets the configurations that a newer one replaced at or before this log index. The log is committed up to the
     * index, so the replica can never fall back to them.
     */
    void forgetReplaced(long index) {
        while (known.size() > 1 && known.get(1).index <= index) {
            known.removeFirst();
        }
    }

    void describe(WireWriter out) {
        out.putList(known, since -> since.configuration.write(out.putVar(since.index)));
    }
}
