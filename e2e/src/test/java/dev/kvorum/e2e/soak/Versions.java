package dev.kvorum.e2e.soak;

import java.util.NavigableSet;
import java.util.TreeSet;

/** The versions that a read of one key may return. The key has one writer, who numbers its writes from 1. */
final class Versions {

    static final long ABSENT = 0;

    /** What the key's bucket promises. */
    enum Promise {
        /** A read returns the last write that was acknowledged or read, or a later one whose outcome is unknown. */
        LATEST,
        /** The same, but the key may have been evicted. */
        LATEST_OR_EVICTED,
        /** A read may return any earlier state. */
        EVENTUAL
    }

    private final String key;
    private final NavigableSet<Long> unknown = new TreeSet<>();
    private long attempted;
    private long latest = ABSENT;
    private boolean isEvicted;

    Versions(String key) {
        this.key = key;
    }

    long next() {
        return ++attempted;
    }

    void onAcknowledged(long version) {
        latest = version;
        isEvicted = false;
        unknown.headSet(version, true).clear();
    }

    void onUnknown(long version) {
        unknown.add(version);
    }

    void onRead(long version, Promise promise) {
        if (promise == Promise.EVENTUAL) {
            require(version <= latest || unknown.contains(version), version);
        } else if (unknown.contains(version)) {
            onAcknowledged(version);
        } else if (version == ABSENT && promise == Promise.LATEST_OR_EVICTED) {
            isEvicted = true;
        } else {
            require(version == latest && !isEvicted, version);
        }
    }

    private void require(boolean isRight, long version) {
        if (!isRight) {
            throw new AssertionError("%s has version %d, but the latest is %d%s, and unknown are %s"
                    .formatted(key, version, latest, isEvicted ? ", which was evicted" : "", unknown));
        }
    }
}
