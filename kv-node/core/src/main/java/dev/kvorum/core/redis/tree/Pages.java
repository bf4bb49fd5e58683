package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.NotLoaded;
import org.jspecify.annotations.Nullable;

/** Where a running program finds and leaves the pages of its slot. */
public interface Pages {
    /** For a value outside a program: it stays in one piece, and no page is loaded. */
    Pages NONE = new Pages() {
        @Override
        public boolean canPage() {
            return false;
        }

        @Override
        public byte @Nullable [] read(PageId id) {
            return null;
        }

        @Override
        public void write(PageId id, byte[] page) {
            throw new NotLoaded();
        }

        @Override
        public void drop(PageId id) {
            throw new NotLoaded();
        }

        @Override
        public PageId newId() {
            throw new NotLoaded();
        }

        @Override
        public void spend(long steps) {
            // Only programs have a budget.
        }
    };

    /** False in a quorum bucket, where a collection is always one value. */
    boolean canPage();

    /** The page; no bytes if it does not exist. Null asks for its load, and the tree then ends the run. */
    byte @Nullable [] read(PageId id);

    /** Says about how large the page is whose load was just asked for, so that too much is refused unloaded. */
    default void expect(long bytes) {}

    /** Asks for the memory to copy so many bytes out of pages. */
    default void expectCopies(long bytes) {}

    /** Charges or frees the memory of changed pages. */
    default void keep(long bytes) {}

    /** The same for the elements in a key's own value, which stay in memory. */
    default void keepInValue(long bytes) {}

    /** Whether a page is loaded at once, and {@link #makeRoom} keeps the memory of pages bounded. */
    default boolean spills() {
        return false;
    }

    /** A tree has begun to keep pages in memory. The task writes those that it has changed, and forgets all. */
    default void onOpened(Runnable close) {}

    /** May close the pages of all trees, and move the changed ones to disk. No tree may be amid a change. */
    default void makeRoom() {}

    /** Whether no answer names the chunk, so that it may still change. */
    default boolean isUnshown(PageId chunk) {
        return false;
    }

    /** Stores a page that was read or is new. */
    void write(PageId id, byte[] page);

    /** Deletes a page that was read or written. */
    void drop(PageId id);

    PageId newId();

    /** Counts work against the program's budget. */
    void spend(long steps);
}
