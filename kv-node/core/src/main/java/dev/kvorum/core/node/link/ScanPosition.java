package dev.kvorum.core.node.link;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;

/**
 * A cursor for listing the keys of one bucket. Keys are ordered by hash slot and then by their bytes, so a cursor is
 * valid on every node and after ring changes. It points just after {@code key}, or to the start of the slot if {@code
 * key} is empty.
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
public record ScanPosition(int slot, byte[] key) implements Comparable<ScanPosition> {
    public static ScanPosition before(int slot) {
        return new ScanPosition(slot, new byte[0]);
    }

    public static ScanPosition behind(Key key) {
        return new ScanPosition(key.slot(), key.bytes());
    }

    public boolean isEnd() {
        return slot == Slots.COUNT;
    }

    @Override
    public int compareTo(ScanPosition that) {
        return slot != that.slot ? Integer.compare(slot, that.slot) : Arrays.compareUnsigned(key, that.key);
    }

    public static ScanPosition read(WireReader in) {
        int slot = in.getShort();
        byte[] key = in.getBytes();
        if (slot > Slots.COUNT || key.length > Key.MAX_BYTES || (key.length > 0 && slot == Slots.COUNT)) {
            throw new MalformedException("no position of a scan");
        }
        return new ScanPosition(slot, key);
    }

    public void write(WireWriter out) {
        out.putShort(slot).putBytes(key);
    }
}
