package dev.kvorum.sim.course;

import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.sim.engine.Violation;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the safety properties that every Raft group must have (I11). Each term has at most one leader, logs match, and
 * all replicas commit the same entries.
 */
public final class RaftLaws {

    /** The checksum of an entry as its leader wrote it, and the term of the entry before it. */
    private record Made(int checksum, long termBefore) {}

    private final TreeMap<Long, ReplicaId> leaders = new TreeMap<>();
    private final TreeMap<Position, Made> made = new TreeMap<>();
    public final TreeMap<Long, Entry> committed = new TreeMap<>();

    /** Forgets leaders and their entries, because after a recovery by force the new generation may reuse terms. */
    public void onRecovery() {
        leaders.clear();
        made.clear();
    }

    public void onLeader(Object node, ReplicaId id, long term) {
        ReplicaId other = leaders.putIfAbsent(term, id);
        require(other == null || other.equals(id), "%s leads in term %s, and %s did", node, term, other);
    }

    /**
     * If two nodes have an entry with the same index and term, the entries must be equal, and so must the terms of the
     * entries before them. Returns whether this node is the first to have the entry.
     */
    public boolean onStored(Object node, Entry entry, Position before) {
        Made now = new Made(entry.checksum(), before.term());
        Made then = made.putIfAbsent(entry.position(), now);
        require(then == null || then.equals(now), "%s holds another entry %s than others", node, entry);
        return then == null;
    }

    public void onCommitted(Object node, Entry entry) {
        Entry other = committed.putIfAbsent(entry.index(), entry);
        require(other == null || other.equals(entry), "%s commits %s, and another committed %s", node, entry, other);
    }

    public static void require(boolean holds, String message, @Nullable Object... arguments) {
        if (!holds) {
            throw new Violation("I11: " + String.format(Locale.ROOT, message, arguments));
        }
    }
}
