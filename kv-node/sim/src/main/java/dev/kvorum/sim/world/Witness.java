package dev.kvorum.sim.world;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;

/**
 * Is told everything that the nodes of a simulated cluster do. The checkers need this complete view, which no client
 * and no single node has.
 */
public interface Witness {

    /**
     * Called when a replication state machine stores an object. Also called for an object that a later write replaced
     * before it was stored.
     *
     * @param homeSinceUs since when this node could have been the home of the shard without interruption, which
     *     coordinates its writes; a write without a context must replace everything that was acknowledged before
     */
    void onStore(Node node, Key key, KvObject object, long homeSinceUs);

    /** Called when a replication state machine removes a key, which had this object. */
    void onRemove(Node node, Key key, KvObject object);

    /** Called when a replication state machine answers a request. */
    void onReply(Node node, ClientReply reply);

    /** Called when a node reports that it uses the ring of this epoch and has finished all work begun before. */
    void onSettled(Node node, long epoch);

    /** Called when a node has copied all data of a shard that it lacked, under the shard's entry of this epoch. */
    void onRebuilt(Node node, int shard, long epoch);

    /** Called when a message has reached a replication state machine, before the machine handles the message. */
    void onReceived(Node node, int from, ReplicationMessage message);

    /** Called when a replication state machine sends a message. */
    void onSent(Node node, int to, ReplicationMessage message);
}
