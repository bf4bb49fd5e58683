package dev.kvorum.core.version;

import java.util.List;

/**
 * How a replica in a simulated {@link History} writes, merges and restarts. This class uses the production logic.
 * Subclasses override a method with a planted bug, which the tests must catch.
 */
class HistoryRules {

    /** How a replica numbers its writes after a crash. */
    enum Restart {
        NEW_ACTOR,
        /**
         * A planted bug: after a crash, the replica keeps its actor, and numbers new writes from the highest sequence
         * number on its disk. So it may reuse the number of a write that the crash lost.
         */
        ACTOR_AS_ON_DISK,
        /**
         * A planted bug: after a crash, the replica keeps its actor, and numbers new writes above every sequence number
         * that it ever used. Their versions then claim to include the writes that the crash lost, which other replicas
         * may still hold.
         */
        ACTOR_ABOVE_A_CEILING
    }

    private final String name;

    HistoryRules(String name) {
        this.name = name;
    }

    KvObject write(KvObject object, Version context, Sibling fresh) {
        return object.write(context, fresh);
    }

    KvObject merge(KvObject left, KvObject right) {
        return left.merge(right);
    }

    Version contextOf(KvObject object, List<Sibling> shown) {
        return object.contextOf(shown, 0);
    }

    Version contextAfterWrite(KvObject object, Version sent, Dot written) {
        return object.contextAfterWrite(sent, written);
    }

    Restart restart() {
        return Restart.NEW_ACTOR;
    }

    @Override
    public final String toString() {
        return name;
    }
}
