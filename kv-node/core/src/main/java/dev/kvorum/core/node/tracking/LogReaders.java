package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.FindLogEnd;
import dev.kvorum.core.lane.WatchMessage.FindSharedLogEnd;
import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * One {@link LogReader} for each shard, and the buckets for which they read. That is one bucket with logs of its own,
 * or any number of buckets in the shards' shared logs. The share of a reader in the slots is its <b>part</b>.
 */
final class LogReaders implements LogReader.Listener {

    private static final int READER_BYTES = 768;

    final SlotRange slots;
    final boolean isShared;

    private final TrackingShell shell;
    private final LongSupplier marks;
    private final TreeMap<Integer, TrackedBucket> members = new TreeMap<>();
    private final BitSet logged = new BitSet();
    private final BitSet expiring = new BitSet();
    private List<LogReader> readers = List.of();

    private LogReaders(TrackingShell shell, LongSupplier marks, SlotRange slots, boolean isShared) {
        this.shell = shell;
        this.marks = marks;
        this.slots = slots;
        this.isShared = isShared;
    }

    static LogReaders ofOwnLogs(TrackingShell shell, LongSupplier marks, int bucket) {
        return new LogReaders(shell, marks, Key.slotsOf(bucket), false);
    }

    static LogReaders ofSharedLogs(TrackingShell shell, LongSupplier marks) {
        return new LogReaders(shell, marks, SlotRange.ALL, true);
    }

    long bytes() {
        return (long) READER_BYTES * readers.size();
    }

    /** By part. */
    List<LogReader> all() {
        return readers;
    }

    int partOf(int slot) {
        return (slot - slots.first()) * readers.size() / slots.size();
    }

    void add(TrackedBucket bucket) {
        members.put(Key.baseOf(bucket.number), bucket);
        logged.set(Key.baseOf(bucket.number));
        bucket.onParts(readers.size());
        followRing();
        long mark = nextMark();
        readers.forEach(reader -> reader.proveSoon(mark));
    }

    /** Returns whether that was the last bucket. The readers are closed then. */
    boolean remove(TrackedBucket bucket) {
        members.remove(Key.baseOf(bucket.number));
        logged.clear(Key.baseOf(bucket.number));
        setExpiring(bucket, false);
        if (members.isEmpty()) {
            readers.forEach(LogReader::close);
        }
        return members.isEmpty();
    }

    /** The leaders learn from the next question whether they must log the bucket's expiries. */
    void setExpiring(TrackedBucket bucket, boolean isExpiring) {
        expiring.set(Key.baseOf(bucket.number), isExpiring);
    }

    void prove(long mark) {
        followRing();
        readers.forEach(reader -> reader.prove(mark));
    }

    void onTick() {
        followRing();
        readers.forEach(LogReader::onTick);
    }

    private void followRing() {
        int parts = Math.min(shell.shards(), slots.size());
        if (parts != readers.size()) {
            readers.forEach(LogReader::close);
            readers = slots.split(parts).stream()
                    .map(part -> new LogReader(shell, part, this))
                    .toList();
            members.values().forEach(bucket -> bucket.onParts(parts));
        }
    }

    // ---- for the readers

    @Override
    public int bucket() {
        return members.firstEntry().getValue().number;
    }

    @Override
    public Question findEnd(SlotRange part) {
        return isShared
                ? new FindSharedLogEnd(bucket(), part, (BitSet) logged.clone(), (BitSet) expiring.clone())
                : new FindLogEnd(bucket(), part, !expiring.isEmpty());
    }

    @Override
    public long nextMark() {
        return marks.getAsLong();
    }

    /** A shared log also has the buckets that only other event loops track. */
    @Override
    public void onChanges(SlotRange part, List<KeyChange> changes) {
        int from = 0;
        while (from < changes.size()) {
            KeyChange first = changes.get(from);
            int to = from + 1;
            while (to < changes.size() && areWritesToOneBucket(first, changes.get(to))) {
                to++;
            }
            TrackedBucket bucket = members.get(first.key().baseBucket());
            if (bucket != null && first.revision() == KeyChange.FLUSHED) {
                bucket.onFlushed(part);
            } else if (bucket != null && first.revision() == KeyChange.UNLOGGED) {
                bucket.onUnlogged(part);
            } else if (bucket != null) {
                bucket.onChanges(changes.subList(from, to));
            }
            from = to;
        }
    }

    private static boolean areWritesToOneBucket(KeyChange one, KeyChange other) {
        return one.revision() >= 0
                && other.revision() >= 0
                && one.key().baseBucket() == other.key().baseBucket();
    }

    @Override
    public void onGap(SlotRange part) {
        members.values().forEach(bucket -> bucket.onGap(part));
    }

    @Override
    public void onEndFound(SlotRange part, long askedMark) {
        int number = partOf(part.first());
        members.values().forEach(bucket -> bucket.onEndFound(number, askedMark));
    }

    @Override
    public void onProved() {
        members.values().forEach(TrackedBucket::onProved);
    }
}
