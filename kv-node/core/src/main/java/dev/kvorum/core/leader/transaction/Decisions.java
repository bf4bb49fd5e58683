package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Retry;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionMessage.Commit;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The attempts that have committed in one leader's slots, until all participants have applied them (rules T6, T9 and
 * T10). A decision is stored as the attempt's id, and two bytes for each slot with an intent. One without slots
 * clears a database, and concerns all.
 */
final class Decisions {

    private static final int COMMIT_MS = 2_000;

    private static final class Decision {
        final AttemptId attempt;
        final Key key;
        final long round;

        /** Those that may still have their intent. */
        final TreeSet<Integer> slots = new TreeSet<>();

        /** The shards whose answer is awaited. */
        final Set<Integer> asked = new HashSet<>();

        final Retry retry = new Retry();

        /**
         * Rule T6. The round's number would say so too early: a new term answers the questions that have waited for its
         * first round before the decisions hear of that round, and get their interval.
         */
        boolean isDecided;

        /** Of the change log. */
        long interval;

        Decision(AttemptId attempt, Key key, long round) {
            this.attempt = attempt;
            this.key = key;
            this.round = round;
        }
    }

    private final LaneTransactions lane;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;
    private final Map<AttemptId, Decision> open = new LinkedHashMap<>(0);
    private final ArrayDeque<Decision> undecided = new ArrayDeque<>(0);

    Decisions(LaneTransactions lane, ShardJournal journal) {
        this.lane = lane;
        this.journal = journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    int size() {
        return open.size();
    }

    /** Puts the decision into the next round. */
    void commit(AttemptId attempt, Key first, Collection<Integer> slots) {
        Key key = JournalRecords.key(JournalRecords.DECISION, first, attempt);
        WireWriter value = attempt.write(new WireWriter());
        slots.forEach(value::putShort);
        journal.records.put(key, value.toBytes());
        add(attempt, key, slots);
    }

    void adopt(Key key, WireReader value) {
        AttemptId attempt = AttemptId.read(value);
        List<Integer> slots = new ArrayList<>();
        while (value.remaining() > 0) {
            slots.add(value.getShort());
        }
        add(attempt, key, slots);
    }

    private void add(AttemptId attempt, Key key, Collection<Integer> slots) {
        var decision = new Decision(attempt, key, journal.want());
        decision.slots.addAll(
                slots.isEmpty() ? IntStream.range(0, Slots.COUNT).boxed().toList() : slots);
        decision.retry.begin(here.nowMs());
        open.put(attempt, decision);
        undecided.add(decision);
    }

    void onDecided() {
        while (!undecided.isEmpty() && undecided.element().round <= journal.decided()) {
            Decision decision = undecided.remove();
            decision.isDecided = true;
            decision.interval = journal.log.decidedInterval();
            send(decision);
        }
    }

    private void send(Decision decision) {
        for (int slot : decision.slots) {
            int shard = here.ring().shardOf(slot);
            if (decision.asked.add(shard)) {
                lane.ask(
                        leadership,
                        decision.key,
                        slot,
                        new Commit(decision.attempt, decision.interval, decision.round == 1),
                        COMMIT_MS,
                        reply -> onReply(decision, shard, reply));
            }
        }
    }

    private void onReply(Decision decision, int shard, ClientReply reply) {
        decision.asked.remove(shard);
        if (reply instanceof ClientReply.Participated(Done(SlotRange slots, long _), var _)) {
            decision.slots.subSet(slots.first(), slots.end()).clear();
        }
        boolean isOver = decision.slots.isEmpty() || here.table().isDeleted(decision.key);
        if (isOver && open.remove(decision.attempt) != null) {
            journal.records.forget(decision.key);
        }
    }

    boolean has(AttemptId attempt) {
        return open.containsKey(attempt);
    }

    /** A participant has asked, and so has missed the commit if there is one. */
    void onAsked(AttemptId attempt) {
        Decision decision = open.get(attempt);
        if (decision != null && decision.isDecided) {
            send(decision);
        }
    }

    void onTick() {
        if (open.isEmpty()) {
            return;
        }
        for (Decision decision : open.values()) {
            if (decision.isDecided && decision.retry.fires(here.nowMs())) {
                send(decision);
            }
        }
    }
}
