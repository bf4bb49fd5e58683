package dev.kvorum.core.lane;

/**
 * A fixed part of the cluster's shards: all those with {@code shard % lanes == number}. Each node runs one replication
 * machine per lane, which exchanges messages only with the machines of the same lane on other nodes. So nodes can have
 * different numbers of event loops.
 *
 * @param number from 0 to {@code lanes - 1}
 * @param lanes how many lanes there are, at least 1; the same on all nodes of a cluster
 */
public record Lane(int number, int lanes) {

    /** All shards, in a single lane. */
    public static final Lane WHOLE = new Lane(0, 1);

    public Lane {
        if (lanes < 1 || number < 0 || number >= lanes) {
            throw new IllegalArgumentException("lane " + number + " of " + lanes);
        }
    }

    public boolean owns(int shard) {
        return shard % lanes == number;
    }

    /** The lane of an id that {@link #next} returned. */
    public static int of(long id, int lanes) {
        return Math.floorMod(id, lanes);
    }

    /** The next id after this one that belongs to this lane. */
    public long next(long id) {
        return id - id % lanes + number + (id % lanes < number ? 0 : lanes);
    }
}
