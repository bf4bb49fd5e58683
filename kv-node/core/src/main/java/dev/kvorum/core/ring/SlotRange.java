package dev.kvorum.core.ring;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The slots from {@code first} up to but not including {@code end}. The store sorts keys by slot, so the keys of such a
 * range lie together on disk.
 */
public record SlotRange(int first, int end) {

    public static final SlotRange ALL = new SlotRange(0, Slots.COUNT);

    public SlotRange {
        if (!isValid(first, end)) {
            throw new IllegalArgumentException("no range of slots: " + first + " to " + end);
        }
    }

    public static SlotRange of(Ring ring, int shard) {
        return new SlotRange(ring.firstSlot(shard), ring.lastSlot(shard) + 1);
    }

    public static SlotRange ofSlot(int slot) {
        return new SlotRange(slot, slot + 1);
    }

    public static SlotRange read(WireReader in) {
        int first = in.getShort();
        int end = in.getShort();
        if (!isValid(first, end)) {
            throw new MalformedException("no range of slots: " + first + " to " + end);
        }
        return new SlotRange(first, end);
    }

    private static boolean isValid(int first, int end) {
        return 0 <= first && first < end && end <= Slots.COUNT;
    }

    public void write(WireWriter out) {
        out.putShort(first).putShort(end);
    }

    public int size() {
        return end - first;
    }

    public boolean contains(int slot) {
        return first <= slot && slot < end;
    }

    public boolean overlaps(SlotRange other) {
        return first < other.end && other.first < end;
    }

    /** Divides this range into at most {@code parts} consecutive ranges, in ascending order. */
    public List<SlotRange> split(int parts) {
        int step = Math.ceilDiv(size(), parts);
        List<SlotRange> ranges = new ArrayList<>(parts);
        for (int from = first; from < end; from += step) {
            ranges.add(new SlotRange(from, Math.min(end, from + step)));
        }
        return ranges;
    }
}
