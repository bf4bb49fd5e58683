package dev.kvorum.core.redis.tree;

import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.version.ExpiringHash;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A collection while a program works on it. A small one is a single leaf, which is the key's value. Of a larger one,
 * the value holds the first and last few elements and a link to the pages between them, so most pushes and pops touch
 * no page. After an exception from a change, the tree must not be used again.
 */
public final class PagedTree implements Tree {
    /** Head and tail hold at most four quarters. One stays when they overflow, and three are fetched when empty. */
    private static final int QUARTER_BYTES = 1_000;

    private static final int QUARTER_ELEMENTS = 16;

    private final Pages pages;
    private final OpenPages open;
    private final Trunk trunk;

    /** Holds all elements while the trunk is empty. */
    private Page head;

    private Page tail;

    private long chargedBytes;

    private PagedTree(Pages pages, Page head, Page top, Page tail) {
        this.pages = pages;
        this.open = new OpenPages(pages);
        this.trunk = new Trunk(open, top);
        this.head = head;
        this.tail = tail;
        this.chargedBytes = bytesInValue();
    }

    /** Opens a key's value; no bytes give an empty tree. Damaged bytes cause a command's error, here or later. */
    public static PagedTree open(byte[] value, Pages pages) {
        if (!isRoot(value)) {
            Page all = value.length == 0 ? Page.NO_ELEMENTS : Page.parse(value, Page.LEAF);
            return new PagedTree(pages, all, Page.NO_LINKS, Page.NO_ELEMENTS);
        }
        Page root = Page.parse(value, Page.ROOT);
        Page top = Page.of(Page.INNER, Page.NO_NAME, root.value(0));
        return new PagedTree(pages, Page.parse(root.value(1), Page.LEAF), top, Page.parse(root.value(2), Page.LEAF));
    }

    /** Whether some elements of a key's collection lie outside its value. */
    public static boolean isPaged(byte[] value) {
        return !isLeaf(value) && treesIn(value).stream().anyMatch(PagedTree::isRoot);
    }

    static boolean isRoot(byte[] tree) {
        return tree.length > 0 && tree[0] == Page.ROOT;
    }

    /** The value itself, or the two trees of a hash with expiring fields. */
    public static List<byte[]> treesIn(byte[] value) {
        if (!ExpiringHash.isFormOf(value)) {
            return List.of(value);
        }
        ExpiringHash hash = ExpiringHash.of(value);
        return List.of(hash.lasting(), hash.expiring());
    }

    /** The size that a key's collection has as one value. */
    public static long sizeBytesOf(byte[] value) {
        long bytes = value.length;
        for (byte[] tree : treesIn(value)) {
            bytes += open(tree, Pages.NONE).sizeBytes() - tree.length;
        }
        return bytes;
    }

    /** Whether a collection's value or a page is sure to name no pages. */
    public static boolean isLeaf(byte[] value) {
        return value.length == 0 || value[0] == Page.LEAF;
    }

    /** The pages that a collection's value or a page names; none if the bytes are damaged. */
    public static List<PageId> linksOf(byte[] value) {
        if (isLeaf(value)) {
            return List.of();
        }
        try {
            List<PageId> ids = new ArrayList<>();
            for (byte[] tree : treesIn(value)) {
                Page page = isLeaf(tree) ? Page.NO_LINKS : Page.parse(tree, Page.ROOT);
                for (int at = 0; at < page.links(); at++) {
                    ids.add(page.link(at).id());
                }
            }
            return Collections.unmodifiableList(ids);
        } catch (CommandError _) {
            return List.of();
        }
    }

    /** Whether two versions of an inner page are sure to have the same {@link #linksOf links}. */
    public static boolean haveSameLinks(byte[] one, byte[] other) {
        try {
            return one.length > 0
                    && one.length == other.length
                    && one[0] == Page.INNER
                    && other[0] == Page.INNER
                    && Page.haveSameLinks(one, other);
        } catch (MalformedException _) {
            return false;
        }
    }

    /** The bytes of a collection or chunked string that lie outside its key's value; 0 if the value is damaged. */
    public static long bytesInPages(byte[] value) {
        try {
            long bytes = 0;
            for (byte[] tree : treesIn(value)) {
                bytes += isLeaf(tree) ? 0 : Page.parse(tree, Page.ROOT).elementBytes();
            }
            return bytes;
        } catch (CommandError _) {
            return 0;
        }
    }

    /** The value of a collection in one piece, given its entries in their order. */
    public static byte[] valueOf(List<Tree.Entry> entries) {
        WireWriter out = new WireWriter().putByte(Page.LEAF);
        entries.forEach(entry -> out.putBytes(entry.name()).putBytes(entry.value()));
        return out.toBytes();
    }

    /** A page that only serves to name these pages. */
    public static byte[] linking(List<PageId> ids) {
        WireWriter out = new WireWriter().putByte(Page.INNER);
        ids.forEach(id -> out.putBytes(Page.NO_NAME).putBytes(new Link(id, 1, 1).toBytes()));
        return out.toBytes();
    }

    /** Writes the pages that have changed since the last call, and returns the key's value. */
    public byte[] save() {
        open.save();
        if (trunk.size() == 0) {
            return head.bytes;
        }
        WireWriter out = new WireWriter(head.bytes.length + tail.bytes.length + 64).putByte(Page.ROOT);
        for (byte[] part : List.of(trunk.top().value(0), head.bytes, tail.bytes)) {
            out.putBytes(Page.NO_NAME).putBytes(part);
        }
        return out.toBytes();
    }

    /** The size that the collection has as one value. */
    public long sizeBytes() {
        return head.bytes.length + trunk.top().elementBytes() + tail.elementBytes();
    }

    /** A tree with the same elements in pages of its own. */
    public PagedTree copy(Pages into) {
        pages.spend(sizeBytes());
        pages.keepInValue(bytesInValue());
        if (!pages.spills()) {
            pages.expectCopies(2 * sizeBytes());
            // Asks for the pages level by level, not one by one.
            trunk.addTo(new ArrayList<>(), 0, trunk.size());
        }
        PagedTree copy = new PagedTree(into, head, Page.NO_LINKS, tail);
        for (long rank = 0; rank < trunk.size(); rank = copy.trunk.size()) {
            pages.makeRoom();
            copy.trunk.splice(rank, rank, trunk.leafAt(rank));
        }
        return copy;
    }

    @Override
    public long size() {
        return tailRank() + tail.count;
    }

    private long bytesInValue() {
        return (long) head.bytes.length + tail.bytes.length;
    }

    private long tailRank() {
        return head.count + trunk.size();
    }

    @Override
    public byte @Nullable [] get(byte[] name) {
        return valueAt(find(name));
    }

    @Override
    public byte @Nullable [] put(byte[] name, byte[] value) {
        long found = find(name);
        byte[] former = valueAt(found);
        if (former == null) {
            place(~found, ~found, name, value);
        } else if (!Arrays.equals(former, value)) {
            place(found, found + 1, name, value);
        }
        return former;
    }

    @Override
    public byte @Nullable [] remove(byte[] name) {
        long found = find(name);
        byte[] former = valueAt(found);
        if (former != null) {
            removeRange(found, found + 1);
        }
        return former;
    }

    @Override
    public long rank(byte[] name) {
        long found = find(name);
        return found >= 0 ? found : ~found;
    }

    private long find(byte[] name) {
        int inHead = head.find(name);
        if (inHead != ~head.count || trunk.size() == 0) {
            return inHead;
        }
        int inTail = tail.find(name);
        return inTail != ~0 ? Trunk.shifted(inTail, tailRank()) : Trunk.shifted(trunk.find(name), head.count);
    }

    private byte @Nullable [] valueAt(long found) {
        return found < 0 ? null : range(found, found + 1).getFirst().value();
    }

    @Override
    public List<Entry> range(long fromRank, long toRank) {
        List<Entry> entries = new ArrayList<>();
        head.addTo(entries, fromRank, toRank);
        trunk.addTo(entries, inTrunk(fromRank), inTrunk(toRank));
        tail.addTo(entries, fromRank - tailRank(), toRank - tailRank());
        return entries;
    }

    @Override
    public List<Entry> firstOf(long fromRank, long toRank) {
        if (fromRank < head.count || fromRank >= tailRank()) {
            return range(fromRank, fromRank < head.count ? Math.min(toRank, head.count) : toRank);
        }
        return range(fromRank, Math.min(toRank, head.count + trunk.endOfLeaf(inTrunk(fromRank))));
    }

    @Override
    public List<Entry> lastOf(long fromRank, long toRank) {
        if (toRank <= head.count || toRank > tailRank()) {
            return range(toRank > tailRank() ? Math.max(fromRank, tailRank()) : fromRank, toRank);
        }
        return range(Math.max(fromRank, head.count + trunk.startOfLeaf(inTrunk(toRank - 1))), toRank);
    }

    /** Changes each leaf once. */
    @Override
    public void removeIf(long fromRank, long toRank, Predicate<Entry> test) {
        long rank = fromRank;
        for (long left = toRank - fromRank; left > 0; ) {
            pages.makeRoom();
            List<Entry> portion = firstOf(rank, rank + left);
            pages.spend(portion.size());
            List<Entry> kept = portion.stream().filter(test.negate()).toList();
            if (kept.isEmpty()) {
                removeRange(rank, rank + portion.size());
            } else if (kept.size() < portion.size()) {
                place(rank, rank + portion.size(), Page.parse(valueOf(kept), Page.LEAF));
            }
            rank += kept.size();
            left -= portion.size();
        }
    }

    private long inTrunk(long rank) {
        return Math.clamp(rank - head.count, 0, trunk.size());
    }

    @Override
    public void removeRange(long fromRank, long toRank) {
        boolean reachesEnd = toRank >= size();
        long from = inTrunk(fromRank);
        long to = inTrunk(toRank);
        tail = without(tail, fromRank - tailRank(), toRank - tailRank());
        head = without(head, fromRank, toRank);
        if (from < to) {
            trunk.splice(from, to, Page.NO_ELEMENTS);
            if (trunk.size() > 0 && fromRank == 0) {
                fillHead();
            } else if (trunk.size() > 0 && reachesEnd) {
                fillTail();
            }
        }
        settle();
    }

    private static Page without(Page leaf, long fromRank, long toRank) {
        int from = Math.clamp(fromRank, 0, leaf.count);
        int to = Math.clamp(toRank, 0, leaf.count);
        return from < to ? leaf.splice(from, to, Page.NO_ELEMENTS) : leaf;
    }

    private void fillHead() {
        Page leaf = trunk.leafAt(0);
        head = leaf.slice(0, endOfFirst(leaf, 3));
        if (head.count > 0) {
            trunk.splice(0, head.count, Page.NO_ELEMENTS);
        }
    }

    private void fillTail() {
        Page leaf = trunk.leafAt(trunk.size() - 1);
        tail = leaf.slice(startOfLast(leaf, 3), leaf.count);
        if (tail.count > 0) {
            trunk.splice(trunk.size() - tail.count, trunk.size(), Page.NO_ELEMENTS);
        }
    }

    @Override
    public void insertAt(long rank, byte[] value) {
        place(rank, rank, Page.NO_NAME, value);
    }

    /** Adds about a leaf at a time, so the pages above it change once for all its entries. */
    @Override
    public void insertAllAt(long rank, List<Entry> entries) {
        int from = 0;
        long bytes = 0;
        for (int to = 1; to <= entries.size(); to++) {
            bytes += entries.get(to - 1).name().length + entries.get(to - 1).value().length;
            if (bytes >= 3 * QUARTER_BYTES || to == entries.size()) {
                pages.makeRoom();
                place(rank + from, rank + from, Page.parse(valueOf(entries.subList(from, to)), Page.LEAF));
                from = to;
                bytes = 0;
            }
        }
    }

    @Override
    public void setAt(long rank, byte[] value) {
        place(rank, rank + 1, Page.NO_NAME, value);
    }

    private void place(long from, long to, byte[] name, byte[] value) {
        place(from, to, Page.of(Page.LEAF, name, value));
    }

    /** The ranks lie within the head, the tail, or one leaf. */
    private void place(long from, long to, Page element) {
        if (to <= head.count) {
            head = head.splice((int) from, (int) to, element);
        } else if (from >= tailRank()) {
            tail = tail.splice((int) (from - tailRank()), (int) (to - tailRank()), element);
        } else {
            trunk.splice(inTrunk(from), inTrunk(to), element);
        }
        settle();
    }

    private void settle() {
        balance();
        pages.keepInValue(bytesInValue() - chargedBytes);
        chargedBytes = bytesInValue();
    }

    /** Moves what head and tail hold too much into the trunk, or joins them if that is empty. */
    private void balance() {
        pages.spend(head.steps() + (long) tail.steps());
        if (trunk.size() == 0 && tail.count > 0) {
            head = head.plus(tail);
            tail = Page.NO_ELEMENTS;
        }
        if (trunk.size() == 0 && (head.bytes.length <= Page.MAX_BYTES || !pages.canPage())) {
            return;
        }
        if (!isWithin(head, 0, head.count, 4)) {
            int cut = endOfFirst(head, 1);
            trunk.splice(0, 0, head.slice(cut, head.count));
            head = head.slice(0, cut);
        }
        if (!isWithin(tail, 0, tail.count, 4)) {
            int cut = startOfLast(tail, 1);
            trunk.splice(trunk.size(), trunk.size(), tail.slice(0, cut));
            tail = tail.slice(cut, tail.count);
        }
    }

    private static int endOfFirst(Page leaf, int quarters) {
        int end = 0;
        while (end < leaf.count && isWithin(leaf, 0, end + 1, quarters)) {
            end++;
        }
        return end;
    }

    private static int startOfLast(Page leaf, int quarters) {
        int start = leaf.count;
        while (start > 0 && isWithin(leaf, start - 1, leaf.count, quarters)) {
            start--;
        }
        return start;
    }

    private static boolean isWithin(Page leaf, int from, int to, int quarters) {
        return to - from <= quarters * QUARTER_ELEMENTS && leaf.bytesOf(from, to) <= quarters * QUARTER_BYTES;
    }
}
