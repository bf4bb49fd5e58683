package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.CloseTransfer;
import dev.kvorum.core.consensus.ConsensusEffect.LoadChunk;
import dev.kvorum.core.consensus.ConsensusEffect.Trace;
import dev.kvorum.core.consensus.ConsensusInput.ChunkLoaded;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Chunk;
import dev.kvorum.core.consensus.packet.ConsensusMessage.ChunkTaken;
import java.util.function.Consumer;

/**
 * Sends snapshots of the applied state to replicas that need entries which the leader's log no longer has (Raft
 * dissertation, chapter 5).
 */
final class Transfers {

    /**
     * How many snapshots are sent at a time. Each one stays open on the disk and takes bandwidth, so further replicas
     * wait for their turn.
     */
    private static final int MAX = 2;

    private final ReplicaState own;
    private long lastId;
    private int open;

    /**
     * Creates the snapshot sender for one term of leadership.
     *
     * @param lastId the last transfer id that this replica used in an earlier term. New transfers get higher ids, so a
     *     late piece of an old transfer is not mistaken for part of a new one
     */
    Transfers(ReplicaState own, long lastId) {
        this.own = own;
        this.lastId = lastId;
    }

    long lastId() {
        return lastId;
    }

    void begin(long nowMs, Progress to, Consumer<? super ConsensusEffect> out) {
        if (to.transfer == null && open < MAX && isHeard(nowMs, to)) {
            open++;
            to.transfer = new Transfer(++lastId, nowMs);
            out.accept(new Trace(new ConsensusTrace.TransferBegan(to.id, lastId)));
            load(nowMs, to.transfer, out);
        }
    }

    void end(Progress to, Consumer<? super ConsensusEffect> out) {
        if (to.transfer != null) {
            out.accept(new CloseTransfer(to.transfer.id));
            to.transfer = null;
            open--;
        }
    }

    void onLoaded(long nowMs, Progress to, ChunkLoaded loaded, Consumer<? super ConsensusEffect> out) {
        Transfer transfer = to.transfer;
        if (transfer != null && transfer.offset == loaded.offset()) {
            transfer.mark = loaded.mark();
            transfer.askedMs = nowMs;
            own.send(to.id, new Chunk(loaded.mark(), loaded.offset(), loaded.totalBytes(), loaded.bytes()), out);
        }
    }

    void onTaken(long nowMs, Progress from, ChunkTaken taken, Consumer<? super ConsensusEffect> out) {
        Transfer transfer = from.transfer;
        if (transfer != null && transfer.isOf(taken.markIndex()) && taken.nextOffset() != transfer.offset) {
            transfer.offset = taken.nextOffset();
            load(nowMs, transfer, out);
        }
    }

    /**
     * Sends a piece of a snapshot again when the receiver did not confirm it in time. Ends the transfer when the
     * receiver has not been heard for an election timeout.
     */
    void onTick(long nowMs, Progress to, Consumer<? super ConsensusEffect> out) {
        Transfer transfer = to.transfer;
        if (transfer == null) {
            return;
        }
        if (!isHeard(nowMs, to)) {
            end(to, out);
        } else if (nowMs - transfer.askedMs >= own.config.timing().resendMs()) {
            load(nowMs, transfer, out);
        }
    }

    private void load(long nowMs, Transfer transfer, Consumer<? super ConsensusEffect> out) {
        transfer.askedMs = nowMs;
        out.accept(new LoadChunk(
                transfer.id, transfer.offset, own.config.compaction().chunkBytes()));
    }

    private boolean isHeard(long nowMs, Progress to) {
        return nowMs - to.heardMs < own.config.timing().electionMs();
    }
}
