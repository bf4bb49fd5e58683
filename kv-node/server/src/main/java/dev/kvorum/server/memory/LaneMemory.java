package dev.kvorum.server.memory;

import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Charges the requests of one lane to the node's {@link Budget}. Used on the lane's event loop. */
public final class LaneMemory implements NodeMemory {

    /** A request on one plain value stays below this, so a pipeline that fills {@code clients} can still run. */
    private static final int LARGE_ANSWER_BYTES = 2 << 20;

    /** Probes and votes wait behind these bytes. */
    private static final int MAX_UNSENT_BYTES = 8 << 20;

    private final Budget budget;

    private final Function<Key, @Nullable KvObject> cache;
    private final ToLongFunction<NodeId> unsentBytes;
    private final AtomicLong urgency;
    private final AtomicLong participantUrgency;
    private boolean isPatching;

    /** @param unsentBytes what the link to a node has not sent yet */
    public LaneMemory(Budget budget, ToLongFunction<NodeId> unsentBytes, Function<Key, @Nullable KvObject> cache) {
        this.cache = cache;

        this.budget = budget;
        this.unsentBytes = unsentBytes;
        this.urgency = budget.overdraft().addLane();
        this.participantUrgency = budget.participantOverdraft().addLane();
    }

    @Override
    public boolean grow(long fromBytes, long toBytes) {
        return take(budget.work(), toBytes - fromBytes, toBytes);
    }

    @Override
    public void release(long bytes) {
        budget.work().add(-bytes);
    }

    @Override
    public boolean takeOverdraft() {
        return !budget.work().isOverdrawn() && budget.overdraft().take(urgency.get());
    }

    @Override
    public void releaseOverdraft() {
        budget.overdraft().release();
    }

    @Override
    public boolean takeParticipantOverdraft() {
        return !budget.work().isOverdrawn() && budget.participantOverdraft().take(participantUrgency.get());
    }

    @Override
    public void releaseParticipantOverdraft() {
        budget.participantOverdraft().release();
    }

    @Override
    public void announce(long givesUpAtMs) {
        urgency.set(givesUpAtMs);
    }

    @Override
    public void announceParticipant(long givesUpAtMs) {
        participantUrgency.set(givesUpAtMs);
    }

    @Override
    public boolean isBackedUp(@Nullable NodeId receiver, long bytes) {
        if (receiver == null) {
            return bytes > LARGE_ANSWER_BYTES
                    && budget.clients().usedBytes() > budget.clients().mostBytes() / 16 * 11;
        }
        return unsentBytes.applyAsLong(receiver)
                        > Math.min(MAX_UNSENT_BYTES, budget.peers().mostBytes() / 8)
                || (bytes > LARGE_ANSWER_BYTES && !budget.peers().hasSpare());
    }

    @Override
    public @Nullable KvObject cached(Key key) {
        return cache.apply(key);
    }

    @Override
    public long programBytes() {
        return budget.commandBytes();
    }

    @Override
    public long pageBytes() {
        return budget.commandBytes() / 8 / (budget.patchingLanes().get() + (isPatching ? 0 : 1));
    }

    @Override
    public void onPagesHeld(long bytes) {
        if (isPatching != bytes > budget.commandBytes() / 128) {
            isPatching = !isPatching;
            budget.patchingLanes().addAndGet(isPatching ? 1 : -1);
        }
    }

    @Override
    public boolean takeForLargeChange(long bytes) {
        return budget.largeChanges().take(Math.min(bytes, budget.largeChanges().mostBytes()));
    }

    @Override
    public void releaseLargeChange(long bytes) {
        budget.largeChanges().add(-Math.min(bytes, budget.largeChanges().mostBytes()));
    }

    @Override
    public long replyCreditBytes() {
        return budget.clients().hasSpare() ? budget.clients().mostBytes() / 12 : 0;
    }

    /** Replies may take more than commands, so that consumers go on while producers fill the node. */
    @Override
    public boolean takeForReply(long bytes) {
        Allowance clients = budget.clients();
        return clients.takeUpTo(Math.max(clients.mostBytes() / 16 * 13, clients.mostBytes() / 2 + bytes), bytes);
    }

    @Override
    public void releaseReply(long bytes) {
        budget.clients().add(-bytes);
    }

    @Override
    public boolean isOverdrawn() {
        return budget.clients().isOverdrawn();
    }

    @Override
    public boolean hasRoomForRecords() {
        return !budget.records().isOverdrawn();
    }

    @Override
    public void countRecords(long bytes) {
        budget.records().add(bytes);
    }

    @Override
    public boolean takeReceived(long bytes) {
        return take(budget.clients(), bytes, bytes);
    }

    @Override
    public void releaseReceived(long bytes) {
        if (bytes > 0) {
            budget.clients().add(-bytes);
        }
    }

    private static boolean take(Allowance part, long moreBytes, long totalBytes) {
        return totalBytes <= SMALL_BYTES ? part.take(moreBytes) : part.takeSpare(moreBytes);
    }
}
