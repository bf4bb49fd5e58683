package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Compare;
import dev.kvorum.core.lane.WatchMessage.Compared;
import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.lane.WatchMessage.Counted;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Counts the replicas that hold a client's earlier writes, for {@code WAIT}. The home flushes its journal, and sends
 * its hash of the slots behind the writes that it has sent. A replica with the same hash holds the same objects. If so
 * many agree that they meet every majority, these objects include each write that a majority has synced. Any other
 * write is known to be among them only if this node has been the home since before it.
 */
final class ReplicaCounts {

    private static final int ANSWER_MS = 1_000;

    private record Count(
            int needed, int wanted, List<NodeId> awaited, List<NodeId> same, long endMs, Consumer<Answer> door) {}

    private record Sync(NodeId home, long id, long storeFailures) {}

    private final LaneState here;
    private final Leading leading;
    private final BiConsumer<NodeId, WatchMessage> send;
    private final TreeMap<Long, Count> counts = new TreeMap<>();
    private final LongMap<Sync> syncs = new LongMap<>();
    private long storeFailures;
    private long storeFailedMs = Long.MIN_VALUE;

    ReplicaCounts(LaneState here, Leading leading, BiConsumer<NodeId, WatchMessage> send) {
        this.here = here;
        this.leading = leading;
        this.send = send;
    }

    /** Whether something that began at this time may be younger than a write that no majority has synced. */
    static boolean isAfterWeakWrite(long sinceMs, CountReplicas question, long nowMs) {
        return question.weakAgeMs() > 0 && sinceMs > nowMs - question.weakAgeMs();
    }

    void onQuestion(CountReplicas question, Consumer<Answer> door) {
        int shard = Watching.shardOf(here, question.slots());
        Claim tenure = shard < 0 || here.hasStopped(shard) ? null : here.homes.tenure(shard);
        if (tenure == null) {
            door.accept(Unanswered.UNAVAILABLE);
        } else if (isAfterWeakWrite(Math.max(tenure.sinceMs, storeFailedMs), question, here.nowMs())) {
            door.accept(Unanswered.FORGOTTEN);
        } else if (here.table().hasLeaderBucket()) {
            leading.flushAfterIntents(shard, time -> {
                if (time.isPresent()) {
                    compare(shard, question, door);
                } else {
                    door.accept(Unanswered.UNAVAILABLE);
                }
            });
        } else {
            compare(shard, question, door);
        }
    }

    private void compare(int shard, CountReplicas question, Consumer<Answer> door) {
        OptionalLong hash = here.hashes.of(question.slots());
        Row row = here.table().row(shard);
        List<NodeId> asked = row.voters().stream()
                .filter(voter -> voter.equals(here.self) || here.isLive(voter))
                .toList();
        if (hash.isEmpty() || !asked.contains(here.self)) {
            door.accept(Unanswered.UNAVAILABLE);
            return;
        }
        long id = here.nextId();
        int needed = row.toSeeAll(row.majority());
        counts.put(
                id,
                new Count(
                        needed,
                        question.wanted(),
                        new ArrayList<>(asked),
                        new ArrayList<>(),
                        here.nowMs() + ANSWER_MS,
                        door));
        var compare = new Compare(id, row.epoch(), question.slots(), hash.getAsLong(), question.durability());
        asked.forEach(voter -> send.accept(voter, compare));
    }

    void onCompare(NodeId home, Compare compare) {
        int shard = Watching.shardOf(here, compare.slots());
        boolean isSame = shard >= 0
                && here.votes()
                && here.entry(shard).epoch() == compare.epoch()
                && here.hashes.of(compare.slots()).equals(OptionalLong.of(compare.hash()));
        if (isSame && compare.durability() == Durability.FSYNC) {
            // The hash includes objects on their way to the disk. Even an empty write syncs all earlier ones.
            long id = here.nextId();
            syncs.put(id, new Sync(home, compare.id(), storeFailures));
            here.emit(new ReplicationEffect.WriteJournals(id, List.of()));
        } else {
            send.accept(home, new Compared(compare.id(), isSame));
        }
    }

    /** Returns whether the answer was for this class. */
    boolean onNotes(OfNotes answer) {
        Sync sync = syncs.remove(answer.id());
        if (sync != null) {
            boolean isSynced = answer instanceof NotesWritten && sync.storeFailures == storeFailures;
            send.accept(sync.home, new Compared(sync.id, isSynced));
        }
        return sync != null;
    }

    void onStoreFailed() {
        storeFailures++;
        storeFailedMs = here.nowMs();
    }

    void onCompared(NodeId from, Compared answer) {
        Count count = counts.get(answer.id());
        if (count != null && count.awaited.remove(from)) {
            if (answer.isSame()) {
                count.same.add(from);
            }
            if (count.awaited.isEmpty() || holders(count) >= count.wanted) {
                end(answer.id());
            }
        }
    }

    private int holders(Count count) {
        return count.same.contains(here.self) && count.same.size() >= count.needed ? count.same.size() : 0;
    }

    void look() {
        while (!counts.isEmpty() && here.nowMs() >= counts.firstEntry().getValue().endMs) {
            end(counts.firstKey());
        }
    }

    private void end(long id) {
        Count count = Objects.requireNonNull(counts.remove(id));
        count.door.accept(new Counted(holders(count)));
    }
}
