package dev.kvorum.sim.world;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.state.Clocks;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;

/**
 * An observer of everything that the nodes of a simulated cluster do. The checkers need this complete view, which no
 * client and no single node has.
 */
public interface Witness {

    /**
     * Called with each new state of a key that a node hands to its disk. If the node applies several writes and stores
     * only the last result, this is called for the results in between too.
     *
     * @param homeSinceUs the virtual time since which no other node can have been the shard's home. The node had to
     *     catch up on older writes then, so a checker requires its plain overwrites to replace all values acknowledged
     *     before that time
     */
    default void onStore(Node node, Key key, KvObject object, long homeSinceUs) {}

    /** Called with all notes of a shard's journal when a change of them has become durable, before its lane hears. */
    default void onSynced(Node node, List<Note> journal) {}

    /** Called when a lane removes a key, which had this object. */
    default void onRemove(Node node, Key key, KvObject object) {}

    /** Called around each step of a lane that is not sure of the cluster's time, with the time that it goes by. */
    default void onUnsure(long clusterMs, long runsForMs) {}

    /** Called at each tick of a lane that holds no requests back for its clock. */
    default void onTime(Clocks clocks, long nowMs) {}

    /** Called when a client of a leader bucket hears by which time its request was judged. */
    default void onJudged(Object request, long begunUs, long judgedByMs) {}

    /** Whether the cluster's clock has gone back, or its nodes have disagreed about it. */
    default boolean hasTimeFallen() {
        return false;
    }

    /** Called when a process has made its lanes, before their first input. */
    default void onLanesMade(Node node) {}

    /** Called when a process ends. */
    default void onEnded(Node node) {}

    /** Called when a lane tells its node about the change log. */
    default void onLogged(Node node, LogNews news) {}

    /** Called when a lane answers a request. */
    default void onReply(Node node, ClientReply reply) {}

    /** Called when a node reports that it has settled in this epoch. */
    default void onSettled(Node node, long epoch) {}

    /**
     * Called when a node has copied a shard whose data it lacked, or deleted a shard that has moved away. {@code epoch}
     * is the shard's epoch under which the node did so.
     */
    default void onRebuilt(Node node, int shard, long epoch) {}

    /** Called when a message has reached a lane, before the lane handles the message. */
    default void onReceived(Node node, int from, ReplicationMessage message) {}

    /** Called when a lane sends a message. */
    default void onSent(Node node, int to, ReplicationMessage message) {}

    /** Called when a message for another node has added so many bytes to a frame. */
    default void onEncoded(ReplicationMessage message, int bytes) {}

    /** Called with each effect of a lane, before it is performed. */
    default void onEffect(ReplicationEffect effect) {}

    /** Called when a node's committer has synced a batch. */
    default void onBatchSynced() {}

    /** Called when a leader sends a message about a transaction to the leader of this slot, on whichever node. */
    default void onRequest(Node node, int slot, TransactionMessage message) {}

    /** How much longer the disk takes for this page. */
    default long delayUs(ReplicationEffect.Scan scan) {
        return 0;
    }

    /** By how much this message alone is delayed, so that later ones overtake it. */
    default long delayUs(ReplicationMessage message) {
        return 0;
    }

    /** Called when a leader replaces an object before it has proposed it, so that no journal will show it. */
    default void onReplacedInRound(Key key, KvObject object) {}

    /** Whether clients of this run publish through the nodes' brokers. */
    default boolean hasPublishers() {
        return false;
    }

    /** The subscribers of the cluster, for a lane that starts. */
    default Audience audience() {
        return Audience.NOBODY;
    }

    /** Called when a node asks another for a stream of these slots. */
    default void onPull(Node node, NodeId source, SlotRange slots) {}
}
