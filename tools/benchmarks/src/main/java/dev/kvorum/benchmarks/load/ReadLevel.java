package dev.kvorum.benchmarks.load;

/** How many replicas a read consults. */
public enum ReadLevel {
    /** A majority, so that a read sees every acknowledged write. In etcd this is a linearizable read. */
    QUORUM,
    /** One replica, which may return a stale value. In etcd this is a serializable read. */
    ONE;

    public static ReadLevel parse(String word) {
        return switch (word) {
            case "quorum" -> QUORUM;
            case "one" -> ONE;
            default -> throw new IllegalArgumentException("--read takes quorum and one, not \"" + word + '"');
        };
    }
}
