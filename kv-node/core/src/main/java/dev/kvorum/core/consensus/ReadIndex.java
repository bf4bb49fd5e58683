package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.ReadReady;
import dev.kvorum.core.consensus.ConsensusEffect.Refused;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Linearizable reads that append nothing to the log (Raft dissertation 6.4). The leader notes its commit index and
 * starts a round of heartbeats. When a majority has answered that round, no later leader had been elected at its start,
 * so the noted index was the latest one. A state that is applied up to there may answer the reads. One round runs at a
 * time; reads that arrive meanwhile take the next one.
 */
final class ReadIndex {

    /**
     * A linearizable read for which a majority has confirmed that this replica still leads. It is answered when the log
     * is applied up to {@code index}.
     */
    private record Confirmed(long requestId, long index) {}

    private final ReplicaState own;
    private final ArrayDeque<Long> waiting = new ArrayDeque<>();
    private final List<Long> asking = new ArrayList<>();
    private final ArrayDeque<Confirmed> confirmed = new ArrayDeque<>();
    private long round;
    private long index;

    ReadIndex(ReplicaState own) {
        this.own = own;
    }

    int size() {
        return waiting.size() + asking.size() + confirmed.size();
    }

    /**
     * The number of the latest batch of linearizable reads. Every heartbeat carries it and every reply repeats it, so
     * the leader can tell which replies were sent after the batch began.
     */
    long round() {
        return round;
    }

    boolean isAsking() {
        return !asking.isEmpty();
    }

    void add(long requestId) {
        waiting.add(requestId);
    }

    /**
     * Starts a new batch with all waiting reads, unless an earlier batch still awaits its heartbeat replies. Returns
     * whether it did; the caller then sends heartbeats at once, to confirm that it still leads.
     */
    boolean begin() {
        if (isAsking() || waiting.isEmpty()) {
            return false;
        }
        if (!own.hasCommittedInTerm()) {
            return false; // reads wait: until it commits in its own term, a leader's commit index may be stale
        }
        round++;
        index = own.commit();
        asking.addAll(waiting);
        waiting.clear();
        return true;
    }

    /**
     * Marks the current batch of reads as confirmed. Called when a majority has answered the heartbeats sent for it.
     */
    void confirm() {
        asking.forEach(requestId -> confirmed.add(new Confirmed(requestId, index)));
        asking.clear();
    }

    void release(long appliedIndex, Consumer<? super ConsensusEffect> out) {
        while (!confirmed.isEmpty() && confirmed.getFirst().index <= appliedIndex) {
            out.accept(new ReadReady(confirmed.removeFirst().requestId));
        }
    }

    void refuseAll(Refusal refusal, Consumer<? super ConsensusEffect> out) {
        confirmed.forEach(read -> out.accept(new Refused(read.requestId, refusal)));
        asking.forEach(requestId -> out.accept(new Refused(requestId, refusal)));
        waiting.forEach(requestId -> out.accept(new Refused(requestId, refusal)));
    }

    void describe(WireWriter out) {
        out.putVar(round).putVar(index).putList(waiting, out::putVar);
        out.putList(asking, out::putVar);
        out.putList(confirmed, read -> out.putVar(read.index).putVar(read.requestId));
    }
}
