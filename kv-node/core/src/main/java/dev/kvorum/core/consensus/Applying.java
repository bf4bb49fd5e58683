package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.Apply;
import dev.kvorum.core.consensus.ConsensusEffect.Compact;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives committed entries to the state machine, in order and a limited number at a time, and removes applied entries
 * from the log (Raft dissertation, chapter 5). An entry is given out only when this replica's own copy is durable. So
 * after a crash the applied state may be behind the log, but never ahead of it.
 */
final class Applying {

    private final ReplicaState own;
    private long handedOut;
    private long applied;

    Applying(ReplicaState own) {
        this.own = own;
    }

    long applied() {
        return applied;
    }

    /**
     * Makes applying resume after this index. Called at a start or after a snapshot was installed, when the state
     * machine already reflects the log up to the index.
     */
    void restart(long index) {
        handedOut = index;
        applied = index;
    }

    void onApplied(long index, Consumer<? super ConsensusEffect> out) {
        applied = Math.max(applied, index);
        own.configurations.forgetReplaced(Math.min(applied, own.commit()));
        var limits = own.config.compaction();
        if (applied - own.log.base().index() >= limits.compactEntries() && applied <= handedOut) {
            long through = applied - limits.keepEntries();
            own.log.compact(through);
            out.accept(new Compact(through));
        }
    }

    void handOut(Consumer<? super ConsensusEffect> out) {
        long most = applied + own.config.compaction().applyEntries();
        long through = Math.min(most, Math.min(own.commit(), own.durable()));
        if (through > handedOut) {
            List<Entry> entries = own.log.slice(handedOut + 1, through, Integer.MAX_VALUE);
            handedOut = through;
            Position place = entries.getLast().position();
            out.accept(new Apply(entries, new Mark(place, own.configurations.at(place.index()))));
        }
    }

    void describe(WireWriter out) {
        out.putVar(handedOut).putVar(applied);
    }
}
