package dev.kvorum.core.leader;

import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Clear;
import dev.kvorum.core.lane.WatchMessage.ClearSince;
import dev.kvorum.core.lane.WatchMessage.Cleared;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.transaction.Transactions;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The requests to clear a database of one leader's shard. Each waits until no transaction or long program can write
 * what it has computed from the present values, and is answered when its mark is decided (rules F1 to F3).
 */
final class Clears {
    /** The door waits for six seconds. */
    private static final int MAX_WAIT_MS = 4_000;

    private static final int MAX_WAITING = 1_024;

    private static final class Waiting {
        final Clear question;
        final Consumer<Answer> door;
        final long endMs;

        /** The round of its mark; 0 while it has none. */
        long round;

        Waiting(Clear question, Consumer<Answer> door, long endMs) {
            this.question = question;
            this.door = door;
            this.endMs = endMs;
        }
    }

    /** Like a forwarded write, a question may take a request's usual timeout to arrive. */
    static final int MAX_AGE_MS = 2_000;

    private record Told(long time, long atMs) {}

    private final ArrayDeque<Told> told = new ArrayDeque<>(0);
    private final ShardJournal journal;
    private final LongRuns longRuns;
    private final Transactions transactions;
    private final Leadership leadership;
    private final LaneState here;
    private final List<Waiting> waiting = new ArrayList<>(0);

    Clears(ShardJournal journal, LongRuns longRuns, Transactions transactions) {
        this.journal = journal;
        this.longRuns = longRuns;
        this.transactions = transactions;
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    void onQuestion(Clear question, Consumer<Answer> door) {
        while (!told.isEmpty() && here.nowMs() - told.getFirst().atMs >= MAX_AGE_MS) {
            told.removeFirst();
        }
        if (!journal.serves() || !mayClear(question)) {
            door.accept(Unanswered.UNAVAILABLE);
        } else if (!question.since().term().equals(leadership.term) || isStale(question)) {
            told.add(new Told(leadership.clock.nextTime(), here.nowMs()));
            door.accept(new ClearSince(leadership.term, told.getLast().time));
        } else if (waiting.size() >= MAX_WAITING) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            waiting.add(new Waiting(question, door, here.nowMs() + MAX_WAIT_MS));
            leadership.becomeDue();
        }
    }

    /** The door may have stalled with this question in a queue, and must then see whether its client is still there. */
    private boolean isStale(Clear question) {
        return !hasMark(question) && (told.isEmpty() || question.since().time() < told.getFirst().time);
    }

    /** The door may know of a level, a split or a bucket before this node does. */
    private boolean mayClear(Clear question) {
        Key any = new Key(question.bucket(), new byte[0]);
        SlotRange slots = Key.hasSlot(any.bucket()) ? Key.slotsOf(any.bucket()) : leadership.slots;
        return here.table().has(Feature.CLEARING)
                && here.table().isLed(any)
                && !here.table().isDeleted(any)
                && slots.equals(question.slots());
    }

    /** Whether long programs in this key's bucket must not begin, because a series of them would starve a request. */
    boolean waitIn(Key key) {
        return !waiting.isEmpty()
                && waiting.stream()
                        .anyMatch(one -> one.round == 0 && Key.baseOf(one.question.bucket()) == key.baseBucket());
    }

    void resume() {
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(this::goOn);
            holdUpTransactions();
        }
    }

    private void goOn(Waiting one) {
        int bucket = one.question.bucket();
        if (one.round == 0 && (hasMark(one.question) || putsMark(bucket))) {
            one.round = journal.marks.round();
        }
        if (one.round > 0 && one.round <= journal.decided()) {
            end(one, new Cleared());
        } else if (one.round == 0 && transactions.isInDoubtIn(bucket)) {
            end(one, Unanswered.UNAVAILABLE);
        } else if (here.nowMs() >= one.endMs) {
            end(one, one.round == 0 ? Unanswered.OVERLOADED : Unanswered.UNAVAILABLE);
        }
    }

    /** Rule F1. */
    private boolean hasMark(Clear question) {
        return journal.marks.latest().revisionOf(question.bucket())
                > question.since().time();
    }

    /** Rule F2. */
    private boolean putsMark(int bucket) {
        boolean isFree = !longRuns.mayChange(bucket) && !transactions.mayCommitIn(bucket);
        if (isFree) {
            transactions.abortIn(bucket);
            journal.marks.put(bucket);
        }
        return isFree;
    }

    private void holdUpTransactions() {
        transactions.holdUp(waiting.stream()
                .filter(one -> one.round == 0)
                .map(one -> one.question.bucket())
                .distinct()
                .toList());
    }

    private void end(Waiting one, Answer answer) {
        waiting.remove(one);
        one.door.accept(answer);
    }

    /** Called at each tick, and when a round is decided. */
    void onProgress() {
        if (!waiting.isEmpty()) {
            leadership.becomeDue();
        }
    }

    void end() {
        List.copyOf(waiting).forEach(one -> end(one, Unanswered.UNAVAILABLE));
    }
}
