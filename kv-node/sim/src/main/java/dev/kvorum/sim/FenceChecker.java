package dev.kvorum.sim;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that replicas refuse writes that were sent under an outdated epoch. A replica whose epoch for the shard is
 * newer than that of a write must not acknowledge the write. An acknowledgement must name the epoch that the replica
 * has when it sends it. No node may ever go back to an older epoch.
 */
final class FenceChecker {

    /**
     * A write that a replica received: the epoch of the shard under which it was sent, and the replica's own epoch at
     * that moment. It names the slot, because a split may renumber the shards before the acknowledgement.
     */
    private record Asked(int slot, long epoch, long epochThere) {}

    private record Question(int replica, int coordinator, long id) {}

    private final Map<Question, Asked> asked = new HashMap<>();
    private final TreeMap<Integer, Long> reached = new TreeMap<>();

    void onReceived(Node node, int from, ReplicationMessage message) {
        long epoch = node.ring().epoch();
        if (epoch < reached.getOrDefault(node.index(), 0L)) {
            throw new Violation("I12: " + node + " acts under epoch " + epoch + ", it was at "
                    + reached.get(node.index()) + " before");
        }
        reached.put(node.index(), epoch);
        if (message instanceof WriteReplica write) {
            int shard = node.ring().shardOf(write.key().slot());
            long there = node.ring().entry(shard).epoch();
            Question question = new Question(node.index(), from, write.id());
            Asked former = asked.get(question);
            // A write is resent in each new epoch of its shard. The replica may acknowledge it if any attempt was at
            // least as new as the replica's own epoch, so keep such an attempt for the check in onSent.
            if (former == null || (former.epoch < write.epoch() && former.epoch < former.epochThere)) {
                asked.put(question, new Asked(write.key().slot(), write.epoch(), there));
            }
        }
    }

    void onSent(Node node, int to, ReplicationMessage message) {
        if (message instanceof WriteAck ack) {
            Asked write = asked.get(new Question(node.index(), to, ack.id()));
            if (write == null) {
                throw new Violation("I12: " + node + " acknowledges to node " + to + " what it was not asked");
            }
            long now = node.ring().entry(node.ring().shardOf(write.slot)).epoch();
            if (write.epoch < write.epochThere) {
                throw new Violation(
                        "I12: " + node + " took a write of epoch " + write.epoch + " under " + write.epochThere);
            }
            if (ack.epoch() != now) {
                throw new Violation("I12: " + node + " acknowledges under epoch " + ack.epoch() + ", is at " + now);
            }
        }
    }
}
