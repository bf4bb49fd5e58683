package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.Tree.Entry;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;

/**
 * A form byte and a row of entries, each a name and a value with their lengths. Immutable. Only the entries' offsets
 * are decoded: a search compares in place, and a change copies bytes.
 */
final class Page {
    /** The entries are elements. */
    static final byte LEAF = 1;

    /** The values are links. */
    static final byte INNER = 2;

    /** The first value is a link, and the other two are leaves. */
    static final byte ROOT = 3;

    static final int MAX_BYTES = 8 << 10;
    static final byte[] NO_NAME = {};
    static final Page NO_ELEMENTS = new Page(new byte[] {LEAF}, new int[] {1}, 0);
    static final Page NO_LINKS = new Page(new byte[] {INNER}, new int[] {1}, 0);

    /** A read by name loads a whole leaf for one element. */
    private static final int MAX_NAMED_BYTES = 4 << 10;

    private static final int MAX_CHANGED_BYTES = 2 << 10;
    /** A leaf with so many elements is split at half that size. With fewer, the links would cost what that saves. */
    private static final int MANY_ELEMENTS = 24;

    private static final int MAX_LINKS = 128;
    private static final int MAX_NUMBER_BYTES = 8;

    final byte[] bytes;
    final int count;

    /** Where each entry begins, and where the last one ends. */
    private final int[] offsets;

    /** In an inner page, the number of elements before each link, and that of all. */
    private final long[] ranks;

    private final long elementBytes;

    private Page(byte[] bytes, int[] offsets, int count) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.count = count;
        ranks = new long[links() + 1];
        elementBytes = isLeaf() ? bytes.length - 1 : countLinks();
    }

    private Page(byte[] bytes, int[] offsets, long[] ranks, long elementBytes) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.count = ranks.length - 1;
        this.ranks = ranks;
        this.elementBytes = elementBytes;
    }

    /** Fills {@link #ranks} and returns the bytes below. It reads in place, because each command parses inner pages. */
    private long countLinks() {
        long below = 0;
        for (int link = 0; link < ranks.length - 1; link++) {
            int end = offsets[link + 1];
            int at = afterNumber(bytes, start(bytes, after(bytes, offsets[link])) + Long.BYTES, end);
            int bytesAt = afterNumber(bytes, at, end);
            long elements = number(at, bytesAt);
            long linkBytes = number(bytesAt, afterNumber(bytes, bytesAt, end));
            Link.check(elements, linkBytes);
            ranks[link + 1] = ranks[link] + elements;
            below += linkBytes;
        }
        return below;
    }

    private static int afterNumber(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && bytes[at] < 0) {
            at++;
        }
        if (at >= end || at - from > MAX_NUMBER_BYTES) {
            throw new MalformedException("a link with a broken number");
        }
        return at + 1;
    }

    private long number(int from, int to) {
        long value = 0;
        for (int at = to - 1; at >= from; at--) {
            value = value << 7 | (bytes[at] & 0x7F);
        }
        return value;
    }

    /** Whether two inner pages of equal length differ only in the names and counts of their links. */
    static boolean haveSameLinks(byte[] one, byte[] other) {
        int at = 1;
        int differs = mismatch(one, other, at);
        while (differs >= 0) {
            int link = after(one, at);
            int end = after(one, link);
            if (differs < end) {
                int id = start(one, link);
                int idEnd = afterNumber(one, id + Long.BYTES, end);
                if (after(other, at) != link || !Arrays.equals(one, link, idEnd, other, link, idEnd)) {
                    return false;
                }
                differs = mismatch(one, other, end);
            }
            at = end;
        }
        return true;
    }

    /** The first offset from this one on at which two arrays of equal length differ; -1 if there is none. */
    static int mismatch(byte[] one, byte[] other, int from) {
        int found = Arrays.mismatch(one, from, one.length, other, from, other.length);
        return found < 0 ? -1 : from + found;
    }

    static Page of(byte form, byte[] name, byte[] value) {
        byte[] bytes = new WireWriter(name.length + value.length + 16)
                .putByte(form)
                .putBytes(name)
                .putBytes(value)
                .toBytes();
        return new Page(bytes, new int[] {1, bytes.length}, 1);
    }

    /** Throws {@link #damaged} unless the bytes have one of the forms from {@link #LEAF} to the given one. */
    static Page parse(byte[] bytes, byte highestForm) {
        if (bytes.length == 0 || bytes[0] < LEAF || bytes[0] > highestForm) {
            throw damaged();
        }
        try {
            int[] offsets = new int[bytes[0] == ROOT ? 4 : Math.min(bytes.length / 16, MAX_LINKS) + 4];
            int count = 0;
            for (int at = 1; at < bytes.length; at = after(bytes, after(bytes, at))) {
                offsets[count++] = at;
                offsets = count < offsets.length ? offsets : Arrays.copyOf(offsets, 4 * count);
            }
            offsets[count] = bytes.length;
            if (bytes[0] == ROOT && count != 3) {
                throw damaged();
            }
            return new Page(bytes, offsets, count);
        } catch (MalformedException _) {
            throw damaged();
        }
    }

    static CommandError damaged() {
        return new CommandError("ERR the stored collection is damaged or lacks a page: delete the key or restore it");
    }

    /** The end of the name or value whose length stands at this offset. */
    static int after(byte[] bytes, int offset) {
        if (offset < bytes.length && bytes[offset] >= 0 && offset + bytes[offset] < bytes.length) {
            return offset + 1 + bytes[offset];
        }
        WireReader in = new WireReader(bytes, offset, bytes.length - offset);
        int length = in.getCount(1);
        return in.position() + length;
    }

    /** The start of the name or value whose length stands at this offset. */
    static int start(byte[] bytes, int offset) {
        int at = offset;
        while (bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    boolean isLeaf() {
        return bytes[0] == LEAF;
    }

    int links() {
        return bytes[0] == INNER ? count : isLeaf() ? 0 : 1;
    }

    long elements() {
        return isLeaf() ? count : ranks[links()];
    }

    long elementBytes() {
        return elementBytes;
    }

    int bytesOf(int from, int to) {
        return offsets[to] - offsets[from];
    }

    /** Whether a leaf that is changed by name should be split, so that further changes publish fewer bytes. */
    boolean isLargeForChanges() {
        return isLeaf() && count > 1 && nameBytes(count - 1) > 0 && isLargeForChanges(count, bytes.length);
    }

    static boolean isLargeForChanges(long elements, long bytes) {
        return bytes > (elements < MANY_ELEMENTS ? MAX_CHANGED_BYTES : MAX_CHANGED_BYTES / 2);
    }

    boolean fits() {
        if (!isLeaf()) {
            return count <= MAX_LINKS && bytes.length <= MAX_BYTES;
        }
        return count <= 1 || bytes.length <= (nameBytes(count - 1) == 0 ? MAX_BYTES : MAX_NAMED_BYTES);
    }

    private int nameBytes(int at) {
        return after(bytes, offsets[at]) - start(bytes, offsets[at]);
    }

    byte[] name(int at, int mostBytes) {
        int start = start(bytes, offsets[at]);
        return Arrays.copyOfRange(bytes, start, start + Math.min(mostBytes, nameBytes(at)));
    }

    byte[] value(int at) {
        return Arrays.copyOfRange(bytes, start(bytes, after(bytes, offsets[at])), offsets[at + 1]);
    }

    Link link(int at) {
        int start = start(bytes, after(bytes, offsets[at]));
        return Link.read(new WireReader(bytes, start, offsets[at + 1] - start));
    }

    /** Adds those elements of a leaf that lie between the ranks. */
    void addTo(List<Entry> entries, long from, long to) {
        for (int at = Math.clamp(from, 0, count); at < Math.min(to, count); at++) {
            entries.add(new Entry(name(at, Integer.MAX_VALUE), value(at)));
        }
    }

    /** The rank of the first element below a link. */
    long rankOf(int at) {
        return ranks[at];
    }

    /** The link below which this rank lies, or the nearest. */
    int linkAt(long rank) {
        int found = Arrays.binarySearch(ranks, rank);
        return Math.clamp(found >= 0 ? found : ~found - 1, 0, count - 1);
    }

    /** Compares an entry's name with the first bytes of another name. */
    int compare(int at, byte[] name, int length) {
        return Arrays.compareUnsigned(bytes, start(bytes, offsets[at]), after(bytes, offsets[at]), name, 0, length);
    }

    /** The name's place in a leaf; if it is absent, the complement of the place that it would get. */
    int find(byte[] name) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, name, name.length);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return ~low;
    }

    Page slice(int from, int to) {
        byte[] part = Arrays.copyOfRange(bytes, offsets[from] - 1, offsets[to]);
        part[0] = bytes[0];
        int[] starts = new int[to - from + 1];
        for (int at = from; at <= to; at++) {
            starts[at - from] = bytesOf(from, at) + 1;
        }
        return new Page(part, starts, to - from);
    }

    Page plus(Page following) {
        return splice(count, count, following);
    }

    /** Replaces the entries from one place to just before the other. */
    Page splice(int from, int to, Page added) {
        if (added.bytes[0] != bytes[0]) {
            throw damaged();
        }
        int growth = added.bytes.length - 1 - bytesOf(from, to);
        byte[] next = Arrays.copyOf(bytes, bytes.length + growth);
        System.arraycopy(added.bytes, 1, next, offsets[from], added.bytes.length - 1);
        System.arraycopy(bytes, offsets[to], next, offsets[to] + growth, bytesOf(to, count));
        int more = added.count - (to - from);
        int[] starts = Arrays.copyOf(offsets, count + more + 1);
        for (int at = 0; at < added.count; at++) {
            starts[from + at] = offsets[from] + added.bytesOf(0, at);
        }
        for (int at = to; at <= count; at++) {
            starts[at + more] = offsets[at] + growth;
        }
        return bytes[0] == INNER ? withLinks(from, to, added, next, starts) : new Page(next, starts, count + more);
    }

    /** Reads only the links that are replaced, because most changes replace one link on each level. */
    private Page withLinks(int from, int to, Page added, byte[] next, int[] starts) {
        long[] sums = Arrays.copyOf(ranks, starts.length);
        long below = elementBytes + added.elementBytes;
        for (int at = from; at < to; at++) {
            below -= link(at).bytes();
        }
        for (int at = 1; at <= added.count; at++) {
            sums[from + at] = ranks[from] + added.ranks[at];
        }
        for (int at = to + 1; at <= count; at++) {
            sums[from + added.count + at - to] = sums[from + added.count] + ranks[at] - ranks[to];
        }
        return new Page(next, starts, sums, below);
    }

    /** About the steps of work that a changed copy takes. */
    int steps() {
        return bytes.length / 64 + count / 16 + 2 * links();
    }
}
