package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.leader.journal.LeaderLane;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** What the transactions of one lane's leaders share: the way to other leaders, the counts, and bounds on memory. */
public final class LaneTransactions {

    /** Each takes a thread. */
    private static final int MAX_SCANS = 4;

    public final TransactionCounts counts = new TransactionCounts();
    final RecentPages recentPages = new RecentPages();
    final ConvoyMemory convoyMemory;

    long pinnedBytes;
    public final Views views;

    /** Set before the first step. */
    public Leading.Counter counter = (_, _) -> OptionalLong.empty();

    private final LaneState here;
    private final LongMap<Consumer<ClientReply>> asked = new LongMap<>();
    private final Set<Leadership> awaitingScans = new LinkedHashSet<>(0);
    private int scans;

    public LaneTransactions(LeaderLane lane) {
        this.here = lane.here;
        this.views = new Views(lane);
        this.convoyMemory = new ConvoyMemory(here);
    }

    /** Counts a client's request in a bucket with {@code crossSlot}. */
    public void countRequest() {
        counts.requests++;
    }

    /**
     * Sends a message to the leader of a slot. The reply comes in a later step, also if it is a failure, and is dropped
     * after the end of the sender's term.
     */
    void ask(
            Leadership sender,
            Key inBucket,
            int slot,
            TransactionMessage message,
            int timeoutMs,
            Consumer<ClientReply> then) {
        int majority = here.ring().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        long id = here.nextId();
        asked.put(id, reply -> {
            if (!sender.hasEnded()) {
                then.accept(reply);
            }
        });
        Key inSlot = inBucket.hiddenIn(slot, new byte[1]);
        here.emit(new ReplicationEffect.Request(
                id, new ClientRequest(inSlot, new Operation.Participate(message), levels, null, 0, timeoutMs)));
    }

    /** Whether another {@link RangeScan} may begin. If not, the leader is resumed when one has ended. */
    boolean mayScan(Leadership leadership) {
        if (scans >= MAX_SCANS) {
            awaitingScans.add(leadership);
        }
        return scans < MAX_SCANS;
    }

    void onScanBegun() {
        scans++;
    }

    void onScanEnded() {
        scans--;
        awaitingScans.stream().filter(leadership -> !leadership.hasEnded()).forEach(Leadership::becomeDue);
        awaitingScans.clear();
    }

    public void onReplied(long id, ClientReply reply) {
        Objects.requireNonNull(asked.remove(id)).accept(reply);
    }
}
