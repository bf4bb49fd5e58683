package dev.kvorum.core.redis.tree;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/** Names a page, with the number and the bytes of all elements in it or below it. */
record Link(PageId id, long elements, long bytes) {
    /** A link's entry has the first name below it, cut to this length. */
    static final int NAME_BYTES = 128;

    /** Keeps the sums of damaged numbers from overflowing. */
    private static final long MAX_BYTES = 1L << 44;

    static Link read(WireReader in) {
        long revision = in.getLong();
        PageId id = new PageId(revision, (int) in.getVar());
        long elements = in.getVar();
        long bytes = in.getVar();
        check(elements, bytes);
        return new Link(id, elements, bytes);
    }

    static void check(long elements, long bytes) {
        if (elements < 1 || bytes < elements || bytes > MAX_BYTES) {
            throw new MalformedException("a link to " + elements + " elements of " + bytes + " bytes");
        }
    }

    /** About the size of the page itself. */
    long pageBytes() {
        return elements == 1 ? bytes : Math.min(bytes, Page.MAX_BYTES);
    }

    byte[] toBytes() {
        return new WireWriter(40)
                .putLong(id.revision())
                .putVar(id.number())
                .putVar(elements)
                .putVar(bytes)
                .toBytes();
    }
}
