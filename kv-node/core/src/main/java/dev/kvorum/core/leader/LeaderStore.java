package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;

/** Tells counts and listings how far the store of a shard's leader can be trusted. */
record LeaderStore(ShardJournal journal) implements Leading.OwnStore {

    @Override
    public boolean isCaughtUp(SlotRange slots) {
        return journal.keys.isCaughtUp(slots);
    }

    @Override
    public boolean isComplete(SlotRange slots) {
        return isCaughtUp(slots) && journal.keys.hasStoredAllAgreed();
    }

    @Override
    public void catchUp(int bucket, SlotRange slots) {
        journal.keys.probe(bucket, slots);
    }

    @Override
    public boolean isFlushed() {
        return journal.isEmpty();
    }

    @Override
    public ClearMarks marks() {
        return journal.marks.decided();
    }

    @Override
    public boolean dropMark(int bucket, long upTo) {
        return journal.marks.drop(bucket, upTo);
    }

    @Override
    public long revisionMs() {
        return Hlc.millis(journal.leadership.clock.nextTime());
    }

    @Override
    public long timeMs() {
        return Hlc.millis(journal.leadership.clock.nextExpiryTime());
    }
}
