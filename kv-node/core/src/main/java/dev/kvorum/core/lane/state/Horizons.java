package dev.kvorum.core.lane.state;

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
 * before the horizon, which may come from a late message or hint. A value that it has just fetched from another replica
 * is safe: tombstones are removed only after all replicas have dropped the deleted values. A horizon only rises, and is
 * on the disk before anything is removed.
 */
public final class Horizons {
    private long[] horizonsMs = new long[0];
    private long[] announcedMs = new long[0];
    private final BitSet known = new BitSet();

    /** The time before which the shard's tombstones may be gone, in milliseconds since 1970; 0 if none was removed. */
    public long ms(int shard) {
        return shard < horizonsMs.length ? horizonsMs[shard] : 0;
    }

    /**
     * The lowest timestamp that a new write of the shard may get. Replicas may refuse an older value, because they
     * cannot tell it from a deleted one whose tombstone was removed.
     */
    public long leastHlc(int shard) {
        return shard < announcedMs.length ? Hlc.next(announcedMs[shard], -1) : 0;
    }

    /**
     * What a sweep that keeps tombstones for {@code keepMs} adds to its horizon; normally 0. If a wrong clock has left
     * the shard's horizon far ahead, its writes get timestamps with a lead, and a horizon without it would not reach
     * them. That lead shrinks after an hour without a sweep, so such tombstones are kept for at most half an hour.
     */
    public long sweepLeadMs(int shard, long wallMs, long keepMs) {
        long leadMs = leadMs(shard, 0, wallMs);
        return leadMs == 0 ? 0 : leadMs + Math.max(0, keepMs - Hlc.LEAD_STEP_MS / 2);
    }

    /** Whether the timestamps that the shard's writes get now have reached {@code horizonMs}. */
    public boolean hasPassed(int shard, long shardTime, long wallMs, long horizonMs) {
        return wallMs + leadMs(shard, shardTime, wallMs) >= horizonMs;
    }

    private long leadMs(int shard, long shardTime, long wallMs) {
        return Hlc.leadMs(wallMs, Hlc.millis(Math.max(shardTime, leastHlc(shard))));
    }

    /**
     * Makes new writes of the shard get timestamps after {@code horizonMs}. Tombstones up to that time are about to be
     * removed, and replicas will then refuse unknown values that are older.
     */
    public void announce(int shard, long horizonMs) {
        if (shard >= announcedMs.length) {
            announcedMs = Arrays.copyOf(announcedMs, 2 * shard + 1);
            horizonsMs = Arrays.copyOf(horizonsMs, announcedMs.length);
        }
        announcedMs[shard] = Math.max(announcedMs[shard], horizonMs);
    }

    /** Raises the shard's horizon in memory. Returns the note that the caller must write to the disk. */
    public Note raise(int shard, long horizonMs) {
        announce(shard, horizonMs);
        known.set(shard);
        horizonsMs[shard] = Math.max(horizonsMs[shard], horizonMs);
        return new Note(
                new WireWriter().putByte(Note.HORIZON).putShort(shard).toBytes(),
                new WireWriter().putLong(horizonsMs[shard]).toBytes());
    }

    /**
     * After a split, gives each new shard its parent's horizon. Returns the notes that the caller must write to the
     * disk.
     */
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

    /** Loads a horizon from its note at the start of the process. */
    public void restore(Note note) {
        raise(new WireReader(note.name(), 1, Short.BYTES).getShort(), new WireReader(note.content()).getLong());
    }

    /**
     * Whether merging the incoming object might bring back a value whose tombstone is removed. A horizon may lie ahead
     * of the cluster's time, {@code wallMs}, so a value that expires before the horizon may still be live.
     */
    public boolean mayRevive(int shard, KvObject local, KvObject incoming, long wallMs) {
        long horizonMs = ms(shard);
        if (horizonMs == 0) {
            return false;
        }
        for (Sibling sibling : incoming.siblings()) {
            if (Hlc.millis(sibling.hlc()) < horizonMs
                    && sibling.isLive(Math.min(horizonMs, wallMs))
                    && !local.version().covers(sibling.dot())) {
                return true;
            }
        }
        return false;
    }
}
