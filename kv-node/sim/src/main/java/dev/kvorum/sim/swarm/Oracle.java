package dev.kvorum.sim.swarm;

import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;

/**
 * Replaces the authority in simulations with client data. It decides which nodes hold which shard, and tells the nodes.
 */
interface Oracle {

    Decided newest();

    /**
     * Changes the cluster's configuration as this fault requires, for example by reordering the replicas of a shard.
     */
    void strike(Fault fault, Node node);

    /**
     * Called when fault injection ends. Does what administrators and the authority would do so that the cluster can
     * recover, such as registering the new volumes of nodes and accepting data losses.
     */
    void finish();

    /**
     * Sends the newest ring to all nodes except the given one, which has to learn of it from the messages of the
     * others. An implementation tells that node directly too if the node might never get such a message.
     */
    void tellAllBut(Node one);

    /** Called when a node reports that it has settled in this epoch. */
    void onSettled(Node node, long epoch);

    /**
     * Called when a node has copied a shard whose data it lacked, or deleted a shard that has moved away. {@code epoch}
     * is the shard's epoch under which the node did so.
     */
    void onRebuilt(Node node, int shard, long epoch);

    /**
     * Writes to this shard that were begun before this virtual time may be gone, because a person accepted a data loss.
     * 0 if nobody did; {@link Long#MAX_VALUE} until all replicas know that the loss was accepted.
     */
    long excusedUntilUs(int shard);

    /** The virtual time at which a node's volume was last replaced by an empty one; 0 if that never happened. */
    long volumeLostUs();

    /** Whether every replica has reported that it has settled in its shard's newest epoch. */
    boolean isSettled();
}
