package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.TreeDigest;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps comparing this node's shards with their other replicas, and fetches the objects that this node lacks. Each lane
 * has one instance. Each round visits the other nodes in turn: a {@link Descent} compares hash trees to find the key
 * ranges that differ, and a {@link Fetch} gets their objects. Nothing is sent unasked, so a node that is far behind
 * catches up at its own pace. A round leaves out the nodes whose {@link Digests} have just matched.
 *
 * <p>After a failure the round goes on with the next node. The next round finds the remaining differences.
 */
final class AntiEntropy {

    private static final int BETWEEN_ROUNDS_MS = 1_000;

    private final LaneState here;
    private final LocalObjects objects;
    private final Lane lane;

    private final Rehashes rehashes;
    private final Digests digests;

    /**
     * The nodes that the current round of anti-entropy has yet to visit, each with the shards that it shares with this
     * node.
     */
    private final TreeMap<NodeId, List<SlotRange>> round = new TreeMap<>();

    private final TreeMap<NodeId, Differences> differences = new TreeMap<>();
    /**
     * Shards to repair without waiting for a regular round of anti-entropy, each with the replicas still to fetch from.
     */
    private final TreeMap<Integer, List<NodeId>> urgent = new TreeMap<>();

    /**
     * While this node urgently repairs one shard: the replicas from which it has yet to fetch that shard. Null during
     * regular anti-entropy. A repair is urgent when hints for the shard were dropped, or before a sweep removes its
     * tombstones.
     */
    private @Nullable List<NodeId> hurried;

    private int hurriedShard;

    /** The shards whose catch-up has found no room. It is given up, or it would keep those of later shards waiting. */
    private final Set<Integer> lackingRoom = new TreeSet<>();

    private @Nullable Exchange exchange;
    private long nextRoundMs = Long.MIN_VALUE;
    private long comparisons;

    /** On an exhausted disk, a catch-up that has failed would fail again at once. */
    private long nextUrgentMs = Long.MIN_VALUE;

    AntiEntropy(LaneState here, LocalObjects objects, Lane lane, Rehashes rehashes) {
        this.here = here;
        this.objects = objects;
        this.lane = lane;

        this.rehashes = rehashes;
        this.digests = new Digests(here, this::onMatch);
    }

    RepairProgress.Comparing progress() {
        BitSet slots = new BitSet();
        long oldestMs = 0;
        for (Differences ofPeer : differences.values()) {
            oldestMs = Math.max(oldestMs, ofPeer.lasting(here.nowMs(), slots));
        }
        return new RepairProgress.Comparing(comparisons, slots.cardinality(), oldestMs, rehashes.slotsLeft());
    }

    void onTick() {
        digests.onTick();
        if (exchange == null) {
            beginNext();
            return;
        }
        if (hurried == null) {
            nextRoundMs = here.nowMs() + BETWEEN_ROUNDS_MS;
        } else if (exchange.isDone()) {
            hurried.remove(exchange.peer);
            urgent.values().removeIf(List::isEmpty);
        }
        if (exchange.isDone() || exchange.isOverdue() || !mayCompare(exchange.peer)) {
            exchange = null;
        } else if (exchange instanceof Fetch fetch) {
            fetch.goOn();
        }
    }

    /**
     * Starts to fetch all writes to the shard that other replicas have and this node lacks. Regular anti-entropy
     * fetches a difference only after seeing it twice, to skip writes in flight; this fetches at first sight.
     */
    void catchUp(int shard) {
        List<NodeId> peers = new ArrayList<>(here.table().row(shard).complete());
        if (peers.remove(here.self) && !peers.isEmpty()) {
            urgent.put(shard, peers);
            lackingRoom.remove(shard);
        }
    }

    boolean isCatchingUp(int shard) {
        return urgent.containsKey(shard);
    }

    boolean takeLackOfRoom(int shard) {
        return lackingRoom.remove(shard);
    }

    void forgetAnswers(int shard) {
        if (exchange instanceof Fetch fetch) {
            fetch.askAgain(shard);
        }
    }

    private boolean beginUrgent() {
        for (var shard : urgent.entrySet()) {
            for (NodeId peer : shard.getValue()) {
                if (mayCompare(peer) && here.nowMs() >= nextUrgentMs) {
                    hurried = shard.getValue();
                    hurriedShard = shard.getKey();
                    descend(peer, List.of(SlotRange.of(here.ring(), shard.getKey())));
                    return true;
                }
            }
        }
        return false;
    }

    private void descend(NodeId peer, List<SlotRange> ranges) {
        Descent descent = new Descent(here, peer);
        exchange = descent;
        descent.compare(ranges);
    }

    /**
     * Starts the next comparison with another replica. The regular comparisons alternate with those of shards that
     * {@link #catchUp} asked for, so that neither starves.
     */
    private void beginNext() {
        boolean isRoundsTurn = hurried != null && (!round.isEmpty() || here.nowMs() >= nextRoundMs);
        hurried = null;
        if (!isRoundsTurn && beginUrgent()) {
            return;
        }
        if (round.isEmpty() && here.nowMs() >= nextRoundMs) {
            planRound();
        }
        var next = round.pollFirstEntry();
        if (next != null) {
            descend(next.getKey(), next.getValue());
        }
    }

    private void planRound() {
        nextRoundMs = here.nowMs() + BETWEEN_ROUNDS_MS;
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            if (here.isComplete(shard)) {
                plan(shard);
            }
        }
        differences.keySet().retainAll(round.keySet());
        digests.onPlanned(round);
        round.entrySet().removeIf(visit -> digests.haveMatched(visit.getKey(), visit.getValue()));
    }

    void onDigest(NodeId from, TreeDigest digest) {
        digests.onDigest(from, digest);
    }

    private void onMatch(NodeId peer) {
        comparisons++;
        differences.remove(peer);
    }

    private void plan(int shard) {
        for (NodeId peer : here.table().row(shard).complete()) {
            if (mayCompare(peer)) {
                round.computeIfAbsent(peer, first -> new ArrayList<>()).add(SlotRange.of(here.ring(), shard));
            }
        }
    }

    /**
     * Whether this node may compare hash trees with the peer. Both must be voting. Any other node is starting,
     * stopping, fenced or merging.
     */
    private boolean mayCompare(NodeId peer) {
        return here.table().has(Feature.ANTI_ENTROPY)
                && here.votes()
                && here.view().isVoting(peer);
    }

    /**
     * Called when a shard's replicas have changed. Aborts the round of comparisons, which was planned for the old ones.
     */
    void onEntryChanged(int shard) {
        urgent.remove(shard);
        round.clear();
        exchange = null;
    }

    void onHashAnswer(HashAnswer answer) {
        if (exchange instanceof Descent descent) {
            descent.onAnswer(answer);
        }
    }

    void onHashesRead(HashesRead read) {
        digests.onHashesRead(read);
        if (exchange instanceof Descent descent && descent.awaits(read.id())) {
            descent.onOwnHashes(read.hashes());
            if (descent.isDone()) {
                onCompared(descent);
            }
        }
    }

    private void onCompared(Descent descent) {
        if (hurried != null) {
            BitSet slots = new BitSet();
            descent.found.keySet().forEach(slots::set);
            exchange = new Fetch(here, descent.peer, objects, new Fetch.Work(slots, slot -> {}));
            return;
        }
        comparisons++;
        Differences known = differences.computeIfAbsent(descent.peer, first -> new Differences());
        known.onCompared(descent.found, here.nowMs());
        known.doubt(here.nowMs(), slot -> rehashes.add(SlotRange.ofSlot(slot)));
        // A new node lags behind the writes to a hot slot, and reading all of that slot would only slow it further.
        BitSet due = known.due(here.nowMs(), here.table().hasMoves());
        exchange = null;
        if (here.disks.mayFetch()) {
            var work = new Fetch.Work(due, slot -> known.onFetched(slot, here.nowMs()));
            exchange = new Fetch(here, descent.peer, objects, work);
        } else if (!here.disks.isExhausted() && !due.isEmpty() && known.takeTurnToShrink(here.nowMs())) {
            // Missed deletions may be all that keeps this disk full. The slots stay due for the writes that it skips.
            var work = new Fetch.Work(due, _ -> known.onShrinking(here.nowMs()), true);
            exchange = new Fetch(here, descent.peer, objects, work);
        }
    }

    void onScanned(Scanned page) {
        if (exchange instanceof Fetch fetch && fetch.awaits(page.scanId())) {
            fetch.onOwnPage(page);
        }
    }

    void onFetchAnswer(FetchAnswer answer) {
        if (exchange instanceof Fetch fetch && here.votes()) {
            fetch.onAnswer(answer);
        }
    }

    void onMerged(long id) {
        if (exchange instanceof Fetch fetch && fetch.awaits(id)) {
            fetch.onMerged();
        }
    }

    void onFailed(long id) {
        if (exchange != null && exchange.awaits(id)) {
            exchange = null;
            if (here.disks.isExhausted()) {
                nextUrgentMs = here.nowMs() + BETWEEN_ROUNDS_MS;
            } else if (hurried != null && !here.disks.mayFetch()) {
                urgent.remove(hurriedShard);
                lackingRoom.add(hurriedShard);
            }
        }
    }
}
