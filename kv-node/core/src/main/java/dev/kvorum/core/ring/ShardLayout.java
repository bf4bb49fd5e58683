package dev.kvorum.core.ring;

/**
 * Maps the hash slots of keys to shards. In a new cluster the shards are numbered in the order of their slots.
 *
 * <p>When P shards are split, shard s keeps the first half of its slots, and the second half becomes shard s + P. A
 * shard's lane is its number modulo 8, so every key stays in its lane, and nothing has to be handed over inside a node.
 *
 * @param shards a power of two
 * @param splits how often the number of shards has doubled
 */
public record ShardLayout(int shards, int splits) {

    /**
     * The fewest shards that a cluster must have to split them. A shard's lane is its number modulo 8; with fewer
     * shards, the two halves of a shard could land in different lanes.
     */
    public static final int LEAST_TO_SPLIT = 8;

    public ShardLayout {
        Checks.requireRange("number of splits", splits, 0, Integer.numberOfTrailingZeros(shards));
    }

    /** How many shards the cluster had when it was created, before any split. */
    public int founded() {
        return shards >> splits;
    }

    /** The shard from which this one was split off. */
    public static int parentOf(int shard) {
        return shard - Integer.highestOneBit(shard);
    }

    public int shardOf(int slot) {
        int position = slot * shards / Slots.COUNT;
        return (position >> splits) + reversed(position) * founded();
    }

    int firstSlot(int shard) {
        int position = ((shard % founded()) << splits) + reversed(shard / founded());
        return position * (Slots.COUNT / shards);
    }

    /**
     * Reverses the lowest {@code splits} bits. Each split adds a higher bit to the shard number but a lower bit to the
     * shard's position among the slots, so this converts between the two.
     */
    private int reversed(int bits) {
        return splits == 0 ? 0 : Integer.reverse(bits) >>> (Integer.SIZE - splits);
    }
}
