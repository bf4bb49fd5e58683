package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.ring.Slots;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the requests that arrive on one loop, by slot. Written by the loop's thread only, read by any. */
public final class SlotMeter {

    private final AtomicLongArray requests = new AtomicLongArray(Slots.COUNT);

    SlotMeter() {}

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
