package dev.kvorum.core.redis.tree;

import dev.kvorum.core.wire.WireWriter;

/** Identifies a page within its slot: the revision of the request that made it, and a number within that request. */
public record PageId(long revision, int number) {
    /** The bytes of the page's hidden key. They are fewer than those of any receipt. */
    public byte[] name() {
        return new WireWriter(12).putLong(revision).putInt(number).toBytes();
    }
}
