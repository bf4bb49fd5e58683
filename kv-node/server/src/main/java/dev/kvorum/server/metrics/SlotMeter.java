package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.ring.Slots;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the requests that arrive on one loop, by slot and by key. Written by the loop's thread only, read by any. */
public final class SlotMeter {

    private final AtomicLongArray requests = new AtomicLongArray(Slots.COUNT);

    final KeySketch keys = new KeySketch(new SplittableRandom(1));

    SlotMeter() {}

    /** Counts a request for this key. */
    public void asked(Key key) {
        asked(key.slot());
        keys.asked(key);
    }

    /** Counts a request for a key of this slot. */
    public void asked(int slot) {
        requests.setOpaque(slot, requests.getPlain(slot) + 1);
    }

    /** Adds the requests of each shard to {@code shards}, which has one element per shard. */
    void addTo(long[] shards, ShardLayout layout) {
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            shards[layout.shardOf(slot)] += requests.getOpaque(slot);
        }
    }
}
