package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Saved;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a Raft replica may go on with the data that it finds on its disk when it starts. A torn last write
 * was never synced, so nothing in it was acknowledged, and the replica goes on without it. Any other damage may have
 * destroyed a vote or an acknowledged entry on which other replicas rely. Then the replica must not go on under its old
 * id.
 */
final class Recovery {

    private Recovery() {}

    /** Why the replica may not go on with the data on its disk; null when it may. */
    static @Nullable String loss(Saved saved, Damage damage) {
        return switch (damage) {
            case Damage.None() -> contradiction(saved);
            case Damage.TornTail() -> contradiction(saved);
            case Damage.SyncedLost(String what) -> what;
        };
    }

    private static @Nullable String contradiction(Saved saved) {
        long applied = saved.applied().index();
        List<Entry> entries = saved.entries();
        long next = entries.isEmpty() ? applied + 1 : entries.getFirst().index();
        if (next > applied + 1) {
            return "the log begins at " + next + ", the state ends at " + applied;
        }
        for (Entry entry : entries) {
            if (entry.index() != next++) {
                return "entry " + (next - 1) + " is missing, " + entry.index() + " follows";
            }
            if (!entry.isIntact()) {
                return "entry " + entry.index() + " is damaged";
            }
            if (entry.index() == applied
                    && entry.term() != saved.applied().position().term()) {
                return "entry " + entry.position() + " is not the one applied, "
                        + saved.applied().position();
            }
        }
        return next <= applied ? "the log ends at " + (next - 1) + ", the state at " + applied : null;
    }
}
