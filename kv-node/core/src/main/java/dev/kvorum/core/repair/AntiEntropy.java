package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationFlaw;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.Surroundings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps comparing the shards of one lane with their other replicas, and fetches what this node lacks. A round takes one
 * other node after the other: a {@link Descent} finds the slots that differ, and a {@link Fetch} gets their objects.
 * Nothing is sent unasked, so a node that is far behind catches up at its own pace.
 *
 * <p>After a failure the round goes on with the next node. The next round finds what is left.
 */
final class AntiEntropy {

    private static final int BETWEEN_ROUNDS_MS = 1_000;

    private final Surroundings here;
    private final LocalObjects objects;
    private final Lane lane;
    private final Throttle throttle;
    private final Rehashes rehashes;

    /** The nodes that this round has yet to take, each with the shards that it shares with this node. */
    private final TreeMap<NodeId, List<SlotRange>> round = new TreeMap<>();

    private final TreeMap<NodeId, Differences> differences = new TreeMap<>();
    private @Nullable Exchange exchange;
    private long nextRoundMs = Long.MIN_VALUE;
    private long comparisons;

    AntiEntropy(Surroundings here, LocalObjects objects, Lane lane, Throttle throttle, Rehashes rehashes) {
        this.here = here;
        this.objects = objects;
        this.lane = lane;
        this.throttle = throttle;
        this.rehashes = rehashes;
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
        if (exchange == null) {
            beginNext();
            return;
        }
        nextRoundMs = here.nowMs() + BETWEEN_ROUNDS_MS;
        if (exchange.isDone() || exchange.isOverdue() || !mayCompare(exchange.peer)) {
            exchange = null;
        } else if (exchange instanceof Fetch fetch) {
            fetch.goOn();
        }
    }

    private void beginNext() {
        if (round.isEmpty() && here.nowMs() >= nextRoundMs) {
            planRound();
        }
        var next = round.pollFirstEntry();
        if (next != null) {
            Descent descent = new Descent(here, next.getKey());
            exchange = descent;
            descent.compare(next.getValue());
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
    }

    private void plan(int shard) {
        for (NodeId peer : here.table().row(shard).complete()) {
            if (mayCompare(peer)
                    && (round.isEmpty()
                            || round.containsKey(peer)
                            || !here.config.has(ReplicationFlaw.TREE_OF_ONE_PEER))) {
                round.computeIfAbsent(peer, first -> new ArrayList<>()).add(SlotRange.of(here.ring(), shard));
            }
        }
    }

    /** A node that does not vote is starting, stopping, fenced, or copying its shards anyway. */
    private boolean mayCompare(NodeId peer) {
        return here.table().compares() && here.votes() && here.view().isVoting(peer);
    }

    /** The round was planned for the former replicas, so it is given up. */
    void onEntryChanged() {
        round.clear();
        exchange = null;
    }

    void onHashAnswer(HashAnswer answer) {
        if (exchange instanceof Descent descent) {
            descent.onAnswer(answer);
        }
    }

    void onHashesRead(HashesRead read) {
        if (exchange instanceof Descent descent && descent.awaits(read.id())) {
            descent.onOwnHashes(read.hashes());
            if (descent.isDone()) {
                onCompared(descent);
            }
        }
    }

    private void onCompared(Descent descent) {
        comparisons++;
        Differences known = differences.computeIfAbsent(descent.peer, first -> new Differences());
        known.onCompared(descent.found, here.nowMs());
        if (!here.config.has(ReplicationFlaw.TREE_ALWAYS_TRUSTED)) {
            known.doubt(here.nowMs(), slot -> rehashes.add(SlotRange.ofSlot(slot)));
        }
        var work = new Fetch.Work(known.due(here.nowMs()), slot -> known.onFetched(slot, here.nowMs()));
        exchange = here.isDiskFull() ? null : new Fetch(here, descent.peer, objects, throttle, work);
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
        }
    }
}
