package dev.kvorum.storage.files;

import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers the highest synced commit number that each other node has reported, by volume id. A node that later reports
 * a lower number runs on an old copy of its data. Any thread may raise a number, without waiting. The committer stores
 * raised numbers with the next batch that it writes anyway.
 */
public final class Witnesses {

    /**
     * The prefix of the keys in the column family {@code meta} that hold the peers' commit numbers. The peer's volume
     * id of 16 bytes follows the prefix, and the value is the number as a u64.
     */
    private static final byte PREFIX = 'w';

    private static final int VOLUME_BYTES = 16;

    private final Map<String, Seen> byVolume = new ConcurrentHashMap<>();
    private final Queue<byte[]> forgotten = new ConcurrentLinkedQueue<>();

    public static byte[] firstKey() {
        return new byte[] {PREFIX};
    }

    public static byte[] behindLastKey() {
        return new byte[] {PREFIX + 1};
    }

    /**
     * Loads from the disk the commit number that a peer had reported, so that an old copy of its data is detected even
     * after this node restarts. Called only while the storage is opened.
     */
    public void load(byte[] key, byte[] value) {
        long commit = ByteBuffer.wrap(value).getLong();
        String volumeId = HexFormat.of().formatHex(key, 1, key.length);
        byVolume.put(volumeId, new Seen(key, commit));
    }

    public void saw(String volumeId, long commit) {
        Seen seen = byVolume.get(volumeId);
        if (seen == null) {
            seen = byVolume.computeIfAbsent(volumeId, unknown -> new Seen(key(volumeId), 0));
        }
        seen.raise(commit);
    }

    public long highest(String volumeId) {
        Seen seen = byVolume.get(volumeId);
        return seen == null ? 0 : seen.highest.get();
    }

    public void forget(String volumeId) {
        Seen seen = byVolume.remove(volumeId);
        if (seen != null) {
            // The committer may be storing the forgotten peer's record right now. Its deletion from RocksDB is queued
            // only after the removal from byVolume, so it reaches the disk later and wins.
            forgotten.add(seen.key);
        }
    }

    /**
     * Returns the puts and deletes that update the peers' commit numbers on disk. Each change is returned once, so the
     * only caller, the committer, must write it.
     */
    public List<Change> changes() {
        List<Change> changes = List.of();
        for (byte[] key = forgotten.poll(); key != null; key = forgotten.poll()) {
            changes = with(changes, new Change.Delete(Family.META, key));
        }
        for (Seen seen : byVolume.values()) {
            long highest = seen.highest.get();
            if (highest > seen.kept) {
                seen.kept = highest;
                changes = with(changes, new Change.Put(Family.META, seen.key, bytes(highest)));
            }
        }
        return changes;
    }

    private static List<Change> with(List<Change> changes, Change next) {
        List<Change> longer = changes.isEmpty() ? new ArrayList<>() : changes;
        longer.add(next);
        return longer;
    }

    private static byte[] key(String volumeId) {
        byte[] volume = HexFormat.of().parseHex(volumeId);
        if (volume.length != VOLUME_BYTES) {
            throw new IllegalArgumentException("a volume id has 32 hex digits, not \"" + volumeId + '"');
        }
        return ByteBuffer.allocate(1 + VOLUME_BYTES).put(PREFIX).put(volume).array();
    }

    private static byte[] bytes(long commit) {
        return ByteBuffer.allocate(Long.BYTES).putLong(commit).array();
    }

    private static final class Seen {
        private final byte[] key;
        private final AtomicLong highest;
        /**
         * The value of {@code highest} that was last handed over for storing. It avoids writing an unchanged value
         * again. Only the committer uses it.
         */
        private long kept;

        Seen(byte[] key, long kept) {
            this.key = key;
            this.highest = new AtomicLong(kept);
            this.kept = kept;
        }

        void raise(long commit) {
            long now = highest.get();
            while (commit > now && !highest.compareAndSet(now, commit)) {
                now = highest.get();
            }
        }
    }
}
