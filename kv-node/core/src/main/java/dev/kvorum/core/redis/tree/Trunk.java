package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.Tree.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The elements of a collection that lie in pages. All changes go by rank, so names only serve to find one. */
final class Trunk {

    /** A page that a range needs, and the rank of its first element. */
    private record Part(Link link, long rank) {}

    private final OpenPages pages;

    /** The link to the top page, or none. */
    private Page top;

    Trunk(OpenPages pages, Page top) {
        this.pages = pages;
        this.top = top;
    }

    Page top() {
        return top;
    }

    long size() {
        return top.elements();
    }

    /** The name's rank; if it is absent, the complement of the rank that it would get. */
    long find(byte[] name) {
        int near = pages.lastLeaf.find(name);
        if (near >= 0 || (~near > 0 && ~near < pages.lastLeaf.count)) {
            return shifted(near, pages.lastRank);
        }
        long rank = 0;
        Page page = top;
        for (int depth = 0; !page.isLeaf(); depth++) {
            int at = linkFor(page, name, rank);
            rank += page.rankOf(at);
            page = pages.get(page.link(at), depth);
        }
        pages.lastLeaf = page;
        pages.lastRank = rank;
        return shifted(page.find(name), rank);
    }

    /** Adds to the rank in a result of {@link #find}. */
    static long shifted(long found, long by) {
        return found >= 0 ? found + by : found - by;
    }

    private int linkFor(Page page, byte[] name, long pageRank) {
        int low = 0;
        int high = page.count - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            int order = page.compare(middle, name, Math.min(name.length, Link.NAME_BYTES));
            if (order == 0 && name.length >= Link.NAME_BYTES) {
                order = leafAt(pageRank + page.rankOf(middle)).compare(0, name, name.length);
            }
            if (order <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    Page leafAt(long rank) {
        long rest = rank;
        Page page = top;
        for (int depth = 0; !page.isLeaf(); depth++) {
            int at = page.linkAt(rest);
            rest -= page.rankOf(at);
            page = pages.get(page.link(at), depth);
        }
        pages.lastLeaf = page;
        pages.lastRank = rank - rest;
        return page;
    }

    /** The rank of the first element in the leaf that holds this rank. */
    long startOfLeaf(long rank) {
        leafAt(rank);
        return pages.lastRank;
    }

    long endOfLeaf(long rank) {
        return startOfLeaf(rank) + pages.lastLeaf.count;
    }

    /** Adds the elements between the ranks. It asks for all pages of a level before it misses one. */
    void addTo(List<Entry> entries, long from, long to) {
        if (from >= pages.lastRank && to <= pages.lastRank + pages.lastLeaf.count) {
            pages.lastLeaf.addTo(entries, from - pages.lastRank, to - pages.lastRank);
            return;
        }
        List<Part> level = from < to ? List.of(new Part(top.link(0), 0)) : List.of();
        long copiedBytes = 0;
        for (int depth = 0; !level.isEmpty(); depth++) {
            for (Part part : level) {
                pages.ask(part.link, depth);
            }
            List<Part> below = new ArrayList<>();
            for (Part part : level) {
                Page page = pages.get(part.link, depth);
                if (page.isLeaf()) {
                    copiedBytes += page.bytes.length;
                    pages.expectCopies(copiedBytes);
                    page.addTo(entries, from - part.rank, to - part.rank);
                    continue;
                }
                int last = page.linkAt(to - 1 - part.rank);
                for (int at = page.linkAt(from - part.rank); at <= last; at++) {
                    below.add(new Part(page.link(at), part.rank + page.rankOf(at)));
                }
            }
            level = below;
        }
    }

    /** Removes elements, adds some, or replaces one. Only the pages on the paths to both ranks are read. */
    void splice(long from, long to, Page added) {
        pages.lastLeaf = Page.NO_ELEMENTS;
        top = top.count == 0 ? pages.add(added) : new Splice(from, to, added).below(top, 0, 0);
        while (top.count > 1) {
            top = pages.add(top);
        }
    }

    /** One replacement on its way through the levels. Each step returns the links that replace those it was given. */
    private final class Splice {
        private final long from;
        private final long to;
        private final Page added;
        private final long sizeAfter;

        Splice(long from, long to, Page added) {
            this.from = from;
            this.to = to;
            this.added = added;
            this.sizeAfter = size() - (to - from) + added.count;
        }

        Page below(Page page, long rank, int depth) {
            int first = page.linkAt(from - rank);
            int last = Math.max(first, page.linkAt(to - 1 - rank));
            Page links = within(page.link(first), rank + page.rankOf(first), depth);
            if (last > first) {
                links = links.plus(within(page.link(last), rank + page.rankOf(last), depth));
            }
            Page next = page.splice(first, last + 1, links);
            return from == to ? next : merged(merged(next, first, depth), first - 1, depth);
        }

        private Page within(Link link, long rank, int depth) {
            if (added.count == 0 && from <= rank && to >= rank + link.elements()) {
                pages.drop(link.id());
                return Page.NO_LINKS;
            }
            Page page = pages.get(link, depth);
            if (page.isLeaf()) {
                return inLeaf(link.id(), page, rank);
            }
            Page next = below(page, rank, depth + 1);
            if (next.count == 1 && next.elements() == sizeAfter) {
                pages.drop(link.id());
                return next;
            }
            return Arrays.equals(next.bytes, page.bytes)
                    ? OpenPages.linkTo(link.id(), page)
                    : pages.put(link.id(), next);
        }

        /** A full leaf at either end is not split, or the leaves of a queue would stay half empty. */
        private Page inLeaf(PageId id, Page leaf, long rank) {
            Page next =
                    leaf.splice(Math.clamp(from - rank, 0, leaf.count), Math.clamp(to - rank, 0, leaf.count), added);
            boolean isInside = to > 0 && from < size();
            if (isInside && added.count > 0 && next.isLargeForChanges()) {
                return pages.split(id, next);
            } else if (isInside || next.fits()) {
                return pages.put(id, next);
            }
            int at = to == 0 ? 0 : 1;
            return OpenPages.linkTo(id, leaf).splice(at, at, pages.add(added));
        }
    }

    /** Two neighbours become one page if that could grow by a third before it is split again. */
    private Page merged(Page page, int at, int depth) {
        if (at < 0 || at + 1 >= page.count) {
            return page;
        }
        Link left = page.link(at);
        Link right = page.link(at + 1);
        // The leaves of a list have no names, and are not split for their number of elements.
        long elements = page.name(at + 1, 1).length == 0 ? 0 : left.elements() + right.elements();
        if (Page.isLargeForChanges(elements * 4 / 3, (left.bytes() + right.bytes()) * 4 / 3)) {
            return page;
        }
        Page both = pages.get(left, depth).plus(pages.get(right, depth));
        pages.drop(right.id());
        return page.splice(at, at + 2, pages.put(left.id(), both));
    }
}
