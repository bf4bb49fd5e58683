package dev.kvorum.core.ring;

/**
 * Which slots each shard has. In a new cluster the shards are numbered in the order of their slots. When P shards are
 * split, shard s keeps the first half of its slots, and the second half becomes shard s + P. So a key stays in its lane
 * (group of shards) and on its thread, and nothing has to be handed over inside a node.
 *
 * @param shards a power of two
 * @param splits how often the number of shards has doubled
 */
public record ShardLayout(int shards, int splits) {

    /** With fewer shards than the eight lanes, the halves of a shard would belong to different lanes. */
    public static final int LEAST_TO_SPLIT = 8;

    public ShardLayout {
        Checks.requireRange("number of splits", splits, 0, Integer.numberOfTrailingZeros(shards));
    }

    /** How many shards the cluster was founded with. */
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

    /** The lowest bits, one for each split, in reverse order: the first split decides the most about the position. */
    private int reversed(int bits) {
        return splits == 0 ? 0 : Integer.reverse(bits) >>> (Integer.SIZE - splits);
    }
}
