package dev.kvorum.core.handoff;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.request.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.LocalObjects.Look;
import dev.kvorum.core.shard.LongMap;
import dev.kvorum.core.shard.Surroundings;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Hinted handoff: remembers the keys whose last write some replica has not acknowledged, and sends that replica the
 * present objects when it can be reached again. So a node that was away has them without a read.
 *
 * <p>Only the keys are kept, in memory, because this node has the objects on its disk. Their number is bounded. What is
 * forgotten, or lost with this process, is found by anti-entropy.
 */
public final class Hints {

    /** How long a replica may take to acknowledge a write before it counts as missing there. */
    public static final int PATIENCE_MS = 1_000;

    /** Few, because a node that has just come back has clients to serve, too. */
    private static final int MOST_SENT_PER_TICK = 4;

    /** A write that some replicas have not acknowledged yet. */
    private static final class Late {
        final long id;
        final Key key;
        final List<NodeId> missing;
        final long untilMs;

        Late(long id, Key key, List<NodeId> missing, long untilMs) {
            this.id = id;
            this.key = key;
            this.missing = missing;
            this.untilMs = untilMs;
        }
    }

    private final Surroundings here;
    private final LocalObjects objects;
    private final LongMap<Late> late = new LongMap<>();
    private final ArrayDeque<Late> inOrder = new ArrayDeque<>();
    private final TreeMap<NodeId, LinkedHashSet<Key>> keys = new TreeMap<>();
    private int count;

    public Hints(Surroundings here, LocalObjects objects) {
        this.here = here;
        this.objects = objects;
    }

    /** How many keys wait for a replica that lacks them. */
    public int size() {
        return count;
    }

    /** Called when the clients of a write have their answers. Waits a little longer for the other replicas. */
    public void onAnswered(long id, Key key, List<NodeId> acked) {
        List<NodeId> missing = new ArrayList<>(2);
        for (NodeId replica : here.entry(here.shardOf(key)).replicas()) {
            if (!replica.equals(here.self) && !acked.contains(replica)) {
                missing.add(replica);
            }
        }
        await(id, key, missing);
    }

    private void await(long id, Key key, List<NodeId> missing) {
        if (!missing.isEmpty()) {
            Late added = new Late(id, key, missing, here.nowMs() + PATIENCE_MS);
            late.put(id, added);
            inOrder.add(added);
        }
    }

    public void onAck(NodeId from, long id) {
        Late acknowledged = late.get(id);
        if (acknowledged != null) {
            acknowledged.missing.remove(from);
            if (acknowledged.missing.isEmpty()) {
                late.remove(id);
            }
        }
    }

    public void onTick() {
        for (Late next = inOrder.peek(); next != null && next.untilMs <= here.nowMs(); next = inOrder.peek()) {
            inOrder.remove();
            late.remove(next.id);
            for (NodeId replica : next.missing) {
                remember(replica, next.key);
            }
        }
        if (count > 0 && here.serves()) {
            keys.forEach(this::handOver);
        }
    }

    /** Forgets what was kept for nodes that are no replicas any more. Otherwise a lost node would use up the space. */
    public void onRingChanged() {
        keys.forEach((replica, lacking) -> lacking.removeIf(key -> !isReplica(replica, key)));
        keys.values().removeIf(Set::isEmpty);
        count = keys.values().stream().mapToInt(Set::size).sum();
    }

    private boolean isReplica(NodeId node, Key key) {
        return here.entry(here.shardOf(key)).isReplica(node);
    }

    private void remember(NodeId replica, Key key) {
        if (!isReplica(replica, key)) {
            return;
        }
        if (count >= here.config.hintedKeys()) {
            here.trace(Event.HINT_DROPPED, here.shardOf(key));
        } else if (keys.computeIfAbsent(replica, first -> new LinkedHashSet<>()).add(key)) {
            count++;
        }
    }

    private void handOver(NodeId replica, Set<Key> lacking) {
        if (!here.view().isLive(replica)) {
            return;
        }
        Iterator<Key> next = lacking.iterator();
        for (int sent = 0; sent < MOST_SENT_PER_TICK && next.hasNext(); sent++) {
            Key key = next.next();
            next.remove();
            count--;
            objects.look(new Look.ForHint(replica, key));
        }
    }

    /** The present object of a key that the replica lacks is there, and durable. */
    public void onSeen(Look.ForHint hint, KvObject object) {
        int shard = here.shardOf(hint.key());
        if (here.serves() && isReplica(hint.replica(), hint.key())) {
            long id = here.nextId();
            here.trace(Event.HINT_SENT, shard);
            here.send(
                    hint.replica(),
                    new WriteReplica(id, here.entry(shard).epoch(), hint.key(), object, Durability.FSYNC, PATIENCE_MS));
            List<NodeId> missing = new ArrayList<>(1);
            missing.add(hint.replica());
            await(id, hint.key(), missing);
        }
    }
}
