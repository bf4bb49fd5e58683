package dev.kvorum.core.shard;

import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A replica's promise to accept only one node at a time as the home (write coordinator) of a shard, which is called
 * backing it. The replica backs the node that it considers the home itself.
 *
 * <p>While a home that this node backs can be reached, no other one is backed, until the first says that it has
 * stopped. If it has been silent, or another node has been the home in this node's view for
 * {@link Claims#MOST_WAIT_MS}, this node tells it that it is not backed any more. Links preserve the order of messages,
 * so the former home hears that before any acknowledgement of this node that the next home may not know of.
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
     * A node's request to become the home (write coordinator) of a shard, which this replica has not granted yet.
     *
     * @param told the node that this replica last told the asker is the home instead; null if it has not replied
     */
    private record Asked(Yield claim, @Nullable NodeId told, long sinceMs, long untilMs) {}

    private final MachineContext here;
    private final Links links;
    private final TreeMap<Integer, Backed> backed = new TreeMap<>();
    private final TreeMap<Question, Asked> asked = new TreeMap<>();

    /** By shard: the time by which a home that was replaced without its consent must have noticed that. */
    private final TreeMap<Integer, Long> stoppedMs = new TreeMap<>();

    Backing(MachineContext here, Links links) {
        this.here = here;
        this.links = links;
    }

    void onYield(NodeId from, Yield claim) {
        if (claim.shard() < 0 || claim.shard() >= here.ring().shards()) {
            return;
        }
        long untilMs = here.nowMs() + 2 * Claims.MOST_WAIT_MS;
        asked.compute(
                new Question(claim.shard(), from),
                (key, former) -> former != null && former.claim.id() == claim.id()
                        ? new Asked(claim, former.told, former.sinceMs, untilMs)
                        : new Asked(claim, null, here.nowMs(), untilMs));
    }

    /** Called when the given node has stopped being the home. Everything that it wrote has arrived before that. */
    void onStopped(NodeId home, int shard) {
        Backed former = backed.get(shard);
        if (former != null && former.home.equals(home)) {
            backed.remove(shard);
        }
        asked.remove(new Question(shard, home));
    }

    /**
     * Called when the link (connection) to a node was closed or is a new one. Acknowledgements that this node sent
     * before do not reach it any more, and the node does not count later ones until it is backed anew.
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

    /** A node that has left a replica set is not told when the home changes, so its promise ends. */
    void forgetDepartedShards() {
        backed.keySet().removeIf(shard -> !here.entry(shard).isReplica(here.self));
    }

    /** A home may still be writing to both halves of a shard, so the promise to it holds for both. */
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
        stoppedMs.put(shard, here.nowMs() + Claims.MOST_WAIT_MS);
    }

    /**
     * The time after which no former home of the shard writes. A home that cannot hear the other replicas any more
     * notices that within a second. An increment that it makes until then is not acknowledged, but stays on its disk.
     * If it were later than those of the next home, it would count as the newest value once both nodes meet again.
     */
    long formerStoppedMs(int shard) {
        return stoppedMs.getOrDefault(shard, 0L);
    }

    /** Answers the waiting requests of nodes that want to be the home, where that can be decided by now. */
    void answer() {
        if (asked.isEmpty()) {
            return;
        }
        asked.values().removeIf(question -> question.untilMs < here.nowMs());
        List.copyOf(asked.keySet()).forEach(this::answer);
    }

    private void answer(Question question) {
        Asked waiting = asked.get(question);
        int shard = question.shard;
        if (waiting == null
                || shard >= here.ring().shards()
                || here.entry(shard).epoch() != waiting.claim.epoch()) {
            return;
        }
        NodeId home = here.home(shard);
        if (question.asker.equals(home)) {
            if (back(shard, question.asker, waiting.claim.id(), waiting.sinceMs)) {
                asked.remove(question);
                here.send(question.asker, new Yielded(waiting.claim.id(), shard));
            }
        } else if (home != null && !home.equals(waiting.told)) {
            asked.put(question, new Asked(waiting.claim, home, waiting.sinceMs, waiting.untilMs));
            here.send(question.asker, new NotHome(waiting.claim.id(), home));
        }
    }

    /**
     * Accepts the given node as the shard's only home, unless another home may still rely on this replica.
     *
     * @param sinceMs when the claim was first heard of
     */
    boolean back(int shard, NodeId home, long claim, long sinceMs) {
        Backed former = backed.get(shard);
        if (former != null && !former.home.equals(home)) {
            boolean mayStop = links.serves(former.home) && here.nowMs() - sinceMs < Claims.MOST_WAIT_MS;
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
