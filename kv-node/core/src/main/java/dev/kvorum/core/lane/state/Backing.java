package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.ring.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which node this replica backs as each shard's home. To back a node is to accept it as the only home. A replica backs
 * only the node that it would itself choose as the home.
 *
 * <p>Normally the replica backs a new home only after the old one has said that it has stopped. It stops waiting for
 * that if the old home is unreachable, or if the new one has waited for {@link Claims#MAX_WAIT_MS}. It then tells the
 * old home that it no longer backs it. Connections preserve the order of messages, so the old home learns this before
 * any later acknowledgement arrives. It therefore never counts an acknowledgement of a write that the new home may have
 * missed.
 */
final class Backing {

    private record Backed(NodeId home, long claim) {}

    private record Question(int shard, NodeId asker) implements Comparable<Question> {
        @Override
        public int compareTo(Question that) {
            return shard != that.shard ? Integer.compare(shard, that.shard) : asker.compareTo(that.asker);
        }
    }

    /**
     * Another node's claim to be a shard's home, which this replica does not back yet.
     *
     * @param told the node that this replica last named to the asker as the home; null if it has not replied
     */
    private record Asked(Yield claim, @Nullable NodeId told, long sinceMs, long untilMs) {}

    private final LaneState here;
    private final Links links;
    private final Replica replica;
    private final TreeMap<Integer, Backed> backed = new TreeMap<>();
    private final TreeMap<Question, Asked> asked = new TreeMap<>();

    /**
     * By shard: when the former home is sure to have stopped writing. Set when this replica gives up on a home that has
     * not resigned, for example an unreachable one, which needs time to notice. If this node succeeds it, it delays
     * increments until then, so that they win over the former home's.
     */
    private final TreeMap<Integer, Long> stoppedMs = new TreeMap<>();

    Backing(LaneState here, Links links, Replica replica) {
        this.replica = replica;
        this.here = here;
        this.links = links;
    }

    void onYield(NodeId from, Yield claim) {
        if (claim.shard() < 0 || claim.shard() >= here.ring().shards()) {
            return;
        }
        long untilMs = here.nowMs() + 2 * Claims.MAX_WAIT_MS;
        asked.compute(
                new Question(claim.shard(), from),
                (key, former) -> former != null && former.claim.id() == claim.id()
                        ? new Asked(claim, former.told, former.sinceMs, untilMs)
                        : new Asked(claim, null, here.nowMs(), untilMs));
    }

    /**
     * Called when a node reports that it has resigned as the shard's home, so this replica may back a successor.
     * Messages arrive in order, so all writes of that node are already here.
     */
    void onStopped(NodeId home, int shard) {
        Backed former = backed.get(shard);
        if (former != null && former.home.equals(home)) {
            backed.remove(shard);
        }
        asked.remove(new Question(shard, home));
    }

    /**
     * Called when the connection to a node has closed or reopened. This replica stops backing that node. That is safe:
     * acknowledgements on the old connection no longer arrive, and the node asks for backing again before it relies on
     * new ones.
     */
    void onLinkChanged(NodeId node) {
        backed.entrySet().removeIf(entry -> {
            boolean isLeft = entry.getValue().home.equals(node);
            if (isLeft) {
                leave(entry.getKey());
            }
            return isLeft;
        });
        asked.keySet().removeIf(question -> question.asker.equals(node));
    }

    /**
     * Forgets the backed home of each shard that this node no longer replicates. Former replicas are not told when the
     * home changes, so the record would go stale.
     */
    void forgetDepartedShards() {
        backed.keySet().removeIf(shard -> !here.entry(shard).isReplica(here.self));
    }

    /**
     * Called after shards were split. The home that this replica backed for the parent shard stays backed for both
     * halves, because it may still be writing to both.
     */
    void onSplit(int formerShards) {
        for (int shard = formerShards; shard < here.ring().shards(); shard++) {
            Backed whole = backed.get(shard % formerShards);
            if (whole != null && !whole.home.equals(here.self)) {
                backed.put(shard, whole);
            }
            if (stoppedMs.containsKey(shard % formerShards)) {
                stoppedMs.put(shard, formerStoppedMs(shard % formerShards));
            }
        }
    }

    private void leave(int shard) {
        stoppedMs.put(shard, here.nowMs() + Claims.MAX_WAIT_MS);
    }

    /**
     * The time by which all former homes of the shard have stopped writing. A home that is cut off needs up to a second
     * to notice, and may store unacknowledged increments until then. Its successor delays its own increments until this
     * time. Otherwise a stale increment could have the later timestamp, and win when the two nodes meet again.
     */
    long formerStoppedMs(int shard) {
        return stoppedMs.getOrDefault(shard, 0L);
    }

    /** Answers the waiting claims of other nodes. A claim that cannot be backed yet keeps waiting until it expires. */
    void answer() {
        if (!asked.isEmpty()) {
            asked.entrySet().removeIf(request -> request.getValue().untilMs < here.nowMs() || answer(request));
        }
    }

    /** Returns whether the request was granted. */
    private boolean answer(Map.Entry<Question, Asked> request) {
        NodeId asker = request.getKey().asker;
        int shard = request.getKey().shard;
        Asked waiting = request.getValue();
        if (shard >= here.ring().shards() || here.entry(shard).epoch() != waiting.claim.epoch()) {
            return false;
        }
        NodeId home = here.home(shard);
        if (asker.equals(home)) {
            if (back(shard, asker, waiting.claim.id(), waiting.sinceMs)) {
                here.send(asker, new Yielded(waiting.claim.id(), shard));
                return true;
            }
        } else if (home != null && !home.equals(waiting.told)) {
            request.setValue(new Asked(waiting.claim, home, waiting.sinceMs, waiting.untilMs));
            here.send(asker, new NotHome(waiting.claim.id(), home));
        }
        return false;
    }

    /**
     * Backs the node {@code home} as the shard's only home. Returns false, and changes nothing, while this replica must
     * still wait for the previous home to stop.
     *
     * @param claim the id of its request, which this replica quotes if it later withdraws its backing
     * @param sinceMs when this replica first heard that request; the wait for the previous home starts then
     */
    boolean back(int shard, NodeId home, long claim, long sinceMs) {
        Backed former = backed.get(shard);
        if (former == null && replica.holdsWrite(shard, home)) {
            // The former home's resignation has overtaken that write. The new one would not find it, and repeat its
            // number.
            return false;
        }
        if (former != null && !former.home.equals(home)) {
            boolean mayStop = links.serves(former.home) && here.nowMs() - sinceMs < Claims.MAX_WAIT_MS;
            if (former.home.equals(here.self) || mayStop) {
                return false;
            }
            here.send(former.home, new NotHome(former.claim, home));
            leave(shard);
        }
        backed.put(shard, new Backed(home, claim));
        return true;
    }
}
