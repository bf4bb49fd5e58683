package dev.kvorum.core.ring;

import java.util.EnumSet;

/**
 * Data protocols that older builds do not know. Such a build would close its connection at the first message of one, so
 * each begins with a feature level of the cluster.
 */
public enum Feature {
    /** Replicas compare hash trees, and send only objects that differ. */
    ANTI_ENTROPY(3),
    /** Nodes keep hints for shards of which they are no replica, and buckets may be sloppy. */
    FALLBACKS(4),
    /** Replicas remove deleted and expired keys. */
    REMOVAL(4),
    /** Replicas move between nodes, and shards are split. */
    RING_CHANGES(5);

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    public static EnumSet<Feature> upTo(int level) {
        EnumSet<Feature> known = EnumSet.allOf(Feature.class);
        known.removeIf(feature -> feature.level > level);
        return known;
    }
}
