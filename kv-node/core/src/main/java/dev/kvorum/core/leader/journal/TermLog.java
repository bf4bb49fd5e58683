package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.lane.state.ChangeRecorder;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * What one term gives the change log: each decided round as a whole, and its word that an interval is complete (rules
 * P1 to P5 of {@code docs/internals/change-log.md}).
 */
public final class TermLog {

    /** Changes that a transaction has made in a later round, but that belong to the interval of its decision. */
    private record Committed(long round, long interval, StoredObject stored) {}

    private final Leadership leadership;
    private final Rounds rounds;
    private final ChangeRecorder recorder;
    private final ArrayDeque<Committed> committed = new ArrayDeque<>(0);

    /** The latest mark of each bucket number that this term has decided or adopted. */
    private final TreeMap<Integer, LoggedMark> marks = new TreeMap<>();

    private long markedInterval;
    private long session;
    private long adoptedInterval;
    private long adoptedTime;

    /** The term cannot tell how its shard was at the end of any earlier interval. */
    private long firstInterval;

    private long sentInterval;
    private long decidedInterval;

    /** An interval is complete only when the first of these rounds is decided, and the second is published. */
    private long awaitedRound;

    private long unrecordedRound;

    TermLog(Leadership leadership, Rounds rounds) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.recorder = leadership.here.recorder;
        this.session = recorder.session();
    }

    /** The interval of the last round that is decided. */
    public long decidedInterval() {
        return decidedInterval;
    }

    /** Rule P3. */
    void adopt(Journal journal) {
        adoptedInterval = journal.interval();
        adoptedTime = journal.time();
        firstInterval = journal.interval();
        recorder.follow(journal.interval());
    }

    /** Rule P1. */
    void onProposing(Round round) {
        round.interval = recorder.open();
        sentInterval = round.interval;
    }

    /** The interval to which the changes of a proposed round belong. */
    long intervalOf(Round round) {
        return round.number == 1 ? adoptedInterval : round.interval;
    }

    /** Rule P4: the next round has this change of a transaction that was decided in that interval. */
    public void onCommitted(long interval, StoredObject stored) {
        if (recorder.session() != 0 && !StagedChange.isCommit(stored)) {
            committed.add(new Committed(rounds.sent() + 1, interval, stored));
        }
    }

    /** Rule P4: a transaction may belong to any interval up to this one, so the earlier ones give no point. */
    public void onInDoubt(long interval) {
        firstInterval = Math.max(firstInterval, interval);
    }

    void onDecided(Round round) {
        decidedInterval = round.interval;
        while (!committed.isEmpty() && committed.element().round <= round.number) {
            Committed change = committed.remove();
            if (change.interval < round.interval) {
                recorder.record(change.interval, change.stored.key(), change.stored.object());
            }
        }
        if (recorder.session() != 0) {
            round.changes.values().forEach(change -> record(intervalOf(round), change.stored));
        }
        if (recorder.closing(leadership.shard) != 0) {
            leadership.becomeDue();
        }
    }

    private void record(long interval, StoredObject stored) {
        Key key = stored.key();
        if (JournalRecords.isRecord(key) || StagedChange.isCommit(stored)) {
            return;
        }
        if (leadership.here.beingCleared.get(key.baseBucket())) {
            // A flush is shown as such, and not again as the deletions that follow it.
            recorder.record(interval, key, stored.object());
        } else {
            recorder.recordChange(interval, key, stored.object());
        }
    }

    /** Like {@link #onCommitted}, for a mark. */
    void onMarkCommitted(long interval, int bucket, long revision) {
        var mark = new LoggedMark(bucket, leadership.slots, revision);
        onCommitted(interval, new StoredObject(mark.key(), mark.object()));
    }

    void onFlush(long interval, int bucket) {
        recorder.recordFlush(interval, bucket);
    }

    void onMark(Round round, int bucket, long revision) {
        var mark = new LoggedMark(bucket, leadership.slots, revision);
        marks.put(bucket, mark);
        markedInterval = intervalOf(round);
        recordMark(mark);
    }

    private void recordMark(LoggedMark mark) {
        recorder.record(markedInterval, mark.key(), mark.object());
    }

    /** Rule P2: an object of a staged change. A later term may have deleted a chunk, but then no round follows. */
    void onStaged(long interval, StoredObject stored) {
        recorder.recordChange(interval, stored.key(), stored.object());
    }

    /** Rule P2: a page with its adopted patches. If this leader is deposed, it may have loaded a later one. */
    void onPatched(Key key, KvObject page) {
        awaitedRound = rounds.sent() + 1;
        if (!page.isAbsent() && page.highestHlc() <= adoptedTime) {
            recorder.record(adoptedInterval, key, page);
        }
    }

    /** The deletion of a staged change's commit record is in the next round. */
    void onStagedPublished() {
        awaitedRound = rounds.sent() + 1;
    }

    /**
     * Rule P8: what this term has decided so far is not recorded, so the replicas must get it as copies. They get no
     * marks, so the term records those again, and reports no interval before the last of them.
     */
    void onOrder(Publishing publishing) {
        if (session != recorder.session()) {
            session = recorder.session();
            unrecordedRound = rounds.sent() == 0 ? 0 : rounds.sent() + 1;
            marks.values().forEach(this::recordMark);
            firstInterval = Math.max(firstInterval, markedInterval);
        }
        if (recorder.closing(leadership.shard) != 0) {
            if (rounds.published() < unrecordedRound) {
                publishing.flush(0, _ -> {});
            }
            leadership.becomeDue();
        }
    }

    /**
     * Tells the lane about the closing interval as soon as it can.
     *
     * @param isUnfinished whether an intent or a staged change may still add to an interval
     */
    void goOn(LongPredicate isUnfinished) {
        long closing = recorder.closing(leadership.shard);
        if (closing == 0) {
            return;
        }
        if (closing < firstInterval) {
            recorder.onTooLate(leadership.shard);
        } else if (sentInterval <= closing || rounds.sent() < awaitedRound) {
            rounds.withoutHurry(rounds::want);
        } else if (isRecorded(closing) && !isUnfinished.test(closing)) {
            recorder.onComplete(leadership.shard, leadership.slots);
        }
    }

    /** Rule P2. Once a round of a later interval is decided, no successor can add to this one. */
    private boolean isRecorded(long interval) {
        return decidedInterval > interval
                && rounds.decided() >= awaitedRound
                && rounds.published() >= unrecordedRound
                && rounds.adopted.isEmpty()
                && committed.stream().noneMatch(change -> change.interval <= interval);
    }
}
