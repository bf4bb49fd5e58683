package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;

/**
 * The {@link ClearMarks} of one leader. Each is a record of the journal until the values that it hides are deleted, and
 * stays in memory for the rest of the term.
 */
public final class JournalMarks {
    private static final int TRIM_EVERY_MS = 500;

    private record Undecided(long round, int bucket, long revision, long decidedIn) {}

    private final Leadership leadership;
    private final Rounds rounds;
    private final JournalRecords records;
    private final TermLog log;
    private final List<Leading.Listener> listeners;

    /** The revisions of the records, by bucket number. */
    private final TreeMap<Integer, Long> recorded = new TreeMap<>();

    private final ArrayDeque<Undecided> undecided = new ArrayDeque<>(0);
    private ClearMarks latest = ClearMarks.NONE;
    private ClearMarks decided = ClearMarks.NONE;
    private long round;
    private long trimRound;
    private long trimmedMs;

    JournalMarks(
            Leadership leadership,
            Rounds rounds,
            JournalRecords records,
            TermLog log,
            List<Leading.Listener> listeners) {
        this.log = log;
        this.leadership = leadership;
        this.rounds = rounds;
        this.records = records;
        this.listeners = listeners;
    }

    /** For requests, whose answers wait for {@link #round}. */
    public ClearMarks latest() {
        return latest;
    }

    /** For readers of the store. It is valid once the first round is decided. */
    public ClearMarks decided() {
        return decided;
    }

    /** The round of the latest mark. */
    public long round() {
        return round;
    }

    void adopt(StoredObject stored) {
        int bucket = ClearMarks.bucketOf(stored.key());
        long revision = stored.object().highestHlc();
        recorded.put(bucket, revision);
        latest = latest.with(bucket, revision);
        decided = latest;
    }

    /** Hides all present values with this bucket number, from the next round on. */
    public void put(int bucket) {
        put(bucket, Long.MAX_VALUE);
    }

    /** The same for a transaction that was decided in this interval of the change log. */
    public void put(int bucket, long decidedIn) {
        Key key = ClearMarks.recordOf(bucket);
        if (recorded.containsKey(bucket)) {
            records.delete(key);
        }
        KvObject mark = records.put(key, new byte[0]);
        round = rounds.want();
        recorded.put(bucket, mark.highestHlc());
        latest = latest.with(bucket, mark.highestHlc());
        undecided.add(new Undecided(round, bucket, mark.highestHlc(), decidedIn));
        log.onMarkCommitted(decidedIn, bucket, mark.highestHlc());
    }

    /** Called before anything of the round is answered or published. */
    void onDecided(Round decidedRound) {
        long number = decidedRound.number;
        if (number == 1) {
            recorded.forEach((bucket, revision) -> log.onMark(decidedRound, bucket, revision));
            for (int bucket : recorded.keySet()) {
                listeners.forEach(each -> each.onMarkAdopted(leadership.shard, bucket));
            }
        }
        while (!undecided.isEmpty() && undecided.element().round <= number) {
            Undecided mark = undecided.remove();
            decided = decided.with(mark.bucket, mark.revision);
            log.onFlush(Math.min(decidedRound.interval, mark.decidedIn), mark.bucket);
            log.onMark(decidedRound, mark.bucket, mark.revision);
            listeners.forEach(each -> each.onCleared(leadership.shard, mark.bucket));
        }
    }

    /** Deletes the record, unless it is later than this time. Returns whether it is gone. */
    public boolean drop(int bucket, long upTo) {
        Long revision = recorded.get(bucket);
        if (revision != null && revision <= upTo) {
            recorded.remove(bucket);
            records.delete(ClearMarks.recordOf(bucket));
        }
        return !recorded.containsKey(bucket);
    }

    /**
     * A mark may last for hours, and would hold up each flush and fill the journal with the rounds behind it. It is
     * small, so it moves on with each round, and gets a round of its own if a flush awaits a later one.
     */
    void renew(Publishing publishing) {
        if (!recorded.isEmpty()) {
            long upTo = rounds.isWanted() ? rounds.decided() : publishing.awaitedRound();
            recorded.keySet().forEach(bucket -> records.renew(ClearMarks.recordOf(bucket), upTo));
        }
    }

    /** A journal with a mark is never empty, so the replicas would keep the objects of its last round. */
    void onTick() {
        long nowMs = leadership.here.nowMs();
        if (!recorded.isEmpty()
                && rounds.sent() > trimRound
                && rounds.holdsAtMost(recorded.size())
                && nowMs - trimmedMs >= TRIM_EVERY_MS) {
            trimRound = rounds.want();
            trimmedMs = nowMs;
        }
    }
}
