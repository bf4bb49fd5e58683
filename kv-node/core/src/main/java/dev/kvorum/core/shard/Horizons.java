package dev.kvorum.core.shard;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Keeps each shard's horizon: the time before which deleted and expired keys may have been removed. Without its
 * tombstone, a replica cannot tell a deleted value from one that it has missed. So it refuses an unknown value from
 * before the horizon, unless it has just asked another replica for it. A horizon only rises, and is on the disk before
 * anything is removed.
 */
public final class Horizons {
    private long[] horizonsMs = new long[0];
    private long[] announcedMs = new long[0];
    private final BitSet known = new BitSet();

    /** The time before which the shard's tombstones may be gone, in milliseconds since 1970; 0 if none was removed. */
    public long ms(int shard) {
        return shard < horizonsMs.length ? horizonsMs[shard] : 0;
    }

    /** A timestamp that new writes must exceed, or other replicas would refuse them. */
    public long leastHlc(int shard) {
        return shard < announcedMs.length ? Hlc.next(announcedMs[shard], -1) : 0;
    }

    /** Makes new writes get timestamps after this horizon, because other replicas may soon refuse older ones. */
    public void announce(int shard, long horizonMs) {
        if (shard >= announcedMs.length) {
            announcedMs = Arrays.copyOf(announcedMs, 2 * shard + 1);
            horizonsMs = Arrays.copyOf(horizonsMs, announcedMs.length);
        }
        announcedMs[shard] = Math.max(announcedMs[shard], horizonMs);
    }

    /** Raises the shard's horizon in memory. Returns the record that the caller must write to the disk. */
    public Note raise(int shard, long horizonMs) {
        announce(shard, horizonMs);
        known.set(shard);
        horizonsMs[shard] = Math.max(horizonsMs[shard], horizonMs);
        return new Note(
                new WireWriter().putByte(Note.HORIZON).putShort(shard).toBytes(),
                new WireWriter().putLong(horizonsMs[shard]).toBytes());
    }

    /** Gives shards that were split off the horizons of their parents. Returns the records to write to the disk. */
    List<Note> inherit(ShardLayout layout, Lane lane) {
        List<Note> notes = new ArrayList<>(0);
        for (int shard = layout.founded(); shard < layout.shards(); shard++) {
            if (lane.owns(shard) && !known.get(shard)) {
                int parent = ShardLayout.parentOf(shard);
                notes.add(raise(shard, ms(parent)));
                announce(shard, announcedMs[parent]);
            }
        }
        return notes;
    }

    /** Loads a horizon that an earlier process wrote to the disk. */
    public void restore(Note note) {
        raise(new WireReader(note.name(), 1, Short.BYTES).getShort(), new WireReader(note.content()).getLong());
    }

    /** Whether merging the incoming object might bring back a value whose tombstone is removed. */
    boolean mayRevive(int shard, KvObject local, KvObject incoming) {
        long horizonMs = ms(shard);
        if (horizonMs == 0) {
            return false;
        }
        for (Sibling sibling : incoming.siblings()) {
            if (Hlc.millis(sibling.hlc()) < horizonMs
                    && sibling.isLive(horizonMs)
                    && !local.version().covers(sibling.dot())) {
                return true;
            }
        }
        return false;
    }
}
