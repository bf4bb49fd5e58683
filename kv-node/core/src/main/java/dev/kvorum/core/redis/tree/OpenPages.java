package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.NotLoaded;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pages that one tree has read or changed. Nothing is written before {@link #save}. */
final class OpenPages {
    /** No tree is so high, so a longer path is a circle of damaged links. */
    private static final int MAX_DEPTH = 24;

    private final Pages pages;
    private final Map<PageId, Page> open = new HashMap<>();
    private final Set<PageId> asked = new HashSet<>();
    private final Set<PageId> changed = new LinkedHashSet<>();
    private final Set<PageId> unstored = new HashSet<>();

    /** The leaf of the last search, and its rank. A value is read next, and set algebra asks for names in order. */
    Page lastLeaf = Page.NO_ELEMENTS;

    long lastRank;
    private boolean isOpen;

    OpenPages(Pages pages) {
        this.pages = pages;
    }

    /** The page, or null after asking for its load. */
    @Nullable
    Page ask(Link link, int depth) {
        Page page = open.get(link.id());
        if (page == null) {
            if (asked.contains(link.id())) {
                return null;
            }
            byte[] bytes = pages.read(link.id());
            if (bytes == null) {
                asked.add(link.id());
                pages.expect(link.pageBytes());
                return null;
            }
            page = Page.parse(bytes, Page.INNER);
            pages.spend(page.count);
            hold(link.id(), page);
        }
        if (page.elements() != link.elements() || depth > MAX_DEPTH) {
            throw Page.damaged();
        }
        return page;
    }

    Page get(Link link, int depth) {
        Page page = ask(link, depth);
        if (page == null) {
            throw new NotLoaded();
        }
        return page;
    }

    void expectCopies(long bytes) {
        pages.expectCopies(bytes);
    }

    /** Keeps the entries in new pages, and returns the links to them. */
    Page add(Page page) {
        PageId id = pages.newId();
        unstored.add(id);
        return put(id, page);
    }

    /** Replaces a page, splits it if need be, and returns the links to its parts. */
    Page put(PageId id, Page page) {
        pages.spend(page.steps());
        if (!page.fits()) {
            return split(id, page);
        }
        Page former = hold(id, page);
        pages.keep(page.bytes.length - (changed.add(id) || former == null ? 0L : former.bytes.length));
        return linkTo(id, page);
    }

    private @Nullable Page hold(PageId id, Page page) {
        if (!isOpen) {
            isOpen = true;
            pages.onOpened(this::close);
        }
        return open.put(id, page);
    }

    private void close() {
        save();
        open.clear();
        lastLeaf = Page.NO_ELEMENTS;
        isOpen = false;
    }

    Page split(PageId id, Page page) {
        return put(id, page.slice(0, page.count / 2)).plus(add(page.slice(page.count / 2, page.count)));
    }

    static Page linkTo(PageId id, Page page) {
        return Page.of(
                Page.INNER,
                page.name(0, Link.NAME_BYTES),
                new Link(id, page.elements(), page.elementBytes()).toBytes());
    }

    /** Deletes a page that has lost its link, if it is open. Others are deleted in the background. */
    void drop(PageId id) {
        if (open.remove(id) != null) {
            changed.add(id);
        }
    }

    void save() {
        for (PageId id : changed) {
            Page page = open.get(id);
            if (page != null) {
                pages.write(id, page.bytes);
            } else if (!unstored.contains(id)) {
                pages.drop(id);
            }
        }
        changed.clear();
        unstored.clear();
    }
}
