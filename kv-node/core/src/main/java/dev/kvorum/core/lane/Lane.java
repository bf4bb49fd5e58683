package dev.kvorum.core.lane;

/**
 * A fixed subset of the cluster's shards: all those with {@code shard % lanes == number}. Each node runs one machine
 * per lane, which exchanges messages only with those of the same lane on other nodes. Lanes are distributed over a
 * node's event loops, so nodes can have different numbers of loops.
 *
 * @param number from 0 to {@code lanes - 1}
 * @param lanes how many lanes there are, at least 1; the same on all nodes of a cluster
 */
public record Lane(int number, int lanes) {

    /** The lane that holds all shards, for when they are not divided. */
    public static final Lane WHOLE = new Lane(0, 1);

    public Lane {
        if (lanes < 1 || number < 0 || number >= lanes) {
            throw new IllegalArgumentException("lane " + number + " of " + lanes);
        }
    }

    public boolean owns(int shard) {
        return shard % lanes == number;
    }

    /**
     * The number of the lane that issued this id with {@link #next}. Used to route an answer to the lane that asked.
     */
    public static int of(long id, int lanes) {
        return Math.floorMod(id, lanes);
    }

    /**
     * The next id for a request to another node or the disk: the smallest number above {@code id} with this lane's
     * remainder. {@link #of} uses the remainder to route the answer back.
     */
    public long next(long id) {
        return id - id % lanes + number + (id % lanes < number ? 0 : lanes);
    }
}
