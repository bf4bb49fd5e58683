package dev.kvorum.core.command;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.Pages;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pages of one run in one slot, as hidden keys. */
final class DraftPages implements Pages {

    private static final byte[] ABSENT = {};

    /** About the heap for a page's key, object and offsets. */
    private static final int PAGE_BYTES = 512;

    /** The pages that the run has read in all its slots. */
    static final class Reads {
        final Set<Key> keys = new LinkedHashSet<>();
        long bytes;
    }

    private final Cells cells;
    private final Key inSlot;
    private final Draft draft;
    private final @Nullable Spill spill;
    private final Reads read;
    private int made;

    /** What closes each tree that has pages in memory. */
    private final List<Runnable> open = new ArrayList<>(0);

    /** The changed pages that are in the draft. */
    private final Set<PageId> written = new LinkedHashSet<>(0);

    private long heldBytes;

    /** Pages from this number on were made after the last answer that may name chunks. */
    private int firstUnshown;

    DraftPages(Cells cells, Key inSlot, Reads read) {
        this.inSlot = inSlot;
        this.read = read;
        this.cells = cells;
        this.draft = cells.draft;
        this.spill = draft.host.spill();
    }

    /** A run that spans slots never spills. */
    DraftPages inSlotOf(Key other) {
        return new DraftPages(cells, other, read);
    }

    int hiddenBucket() {
        return inSlot.hidden(ABSENT).bucket();
    }

    @Override
    public boolean canPage() {
        return cells.bucket.isLed();
    }

    @Override
    public byte @Nullable [] read(PageId id) {
        Key key = key(id);
        byte[] page =
                spill == null || written.contains(id) ? null : spill.pages().get(id);
        if (page == null && (draft.changed().containsKey(key) || draft.keys.load(List.of(key)))) {
            Sibling value = draft.object(key).newest(draft.nowMs);
            page = value == null ? ABSENT : value.value();
        }
        boolean isNew = read.keys.add(key);
        if (isNew && page == null) {
            cells.guesses.onPageLacked();
        } else if (isNew && page != null) {
            cells.guesses.onPageRead();
            expect(page.length + (cells.bounds.isWide() ? (long) PAGE_BYTES : 0));
        }
        return page;
    }

    @Override
    public void expect(long bytes) {
        read.bytes += bytes;
        if (read.keys.size() > cells.bounds.pages() || read.bytes > cells.bounds.pageBytes()) {
            throw new LimitPassed("a command or transaction may read at most " + cells.bounds.pages() + " pages and "
                    + cells.bounds.pageBytes() + " bytes of collections: use smaller ranges, or a scan");
        }
        heldBytes += bytes;
        draft.effort.holdPage(bytes);
    }

    @Override
    public void write(PageId id, byte[] page) {
        spend(page.length / 8);
        change(id, editOf(page));
    }

    static Edit editOf(byte[] page) {
        return new Edit(Kind.LIST, "", page, 0, Edit.Basis.NONE, 0);
    }

    @Override
    public void drop(PageId id) {
        change(id, Edit.DELETION);
    }

    private void change(PageId id, Edit edit) {
        draft.change(key(id), edit);
        if (spill != null) {
            written.add(id);
        }
    }

    @Override
    public void expectCopies(long bytes) {
        if (cells.bounds.isWide()) {
            draft.effort.expect(bytes);
        }
    }

    @Override
    public void keep(long bytes) {
        heldBytes += bytes;
        draft.effort.keep(bytes);
    }

    @Override
    public void keepInValue(long bytes) {
        draft.effort.keep(bytes);
    }

    @Override
    public boolean spills() {
        return spill != null;
    }

    @Override
    public void onOpened(Runnable close) {
        if (spill != null) {
            open.add(close);
        }
    }

    /** Forgets all pages at once. Those near the top of a tree are soon read again, which costs little. */
    @Override
    public void makeRoom() {
        if (spill != null && heldBytes > spill.memoryBytes) {
            open.forEach(Runnable::run);
            open.clear();
            read.keys.clear();
            draft.effort.keep(-heldBytes);
            heldBytes = 0;
            moveTo(spill.pages());
        }
    }

    /** Leaves all changed pages in one place. */
    void end() {
        if (spill != null && !spill.pages().isEmpty()) {
            moveTo(spill.pages());
        }
    }

    private void moveTo(SpilledPages spilled) {
        int before = spilled.ids().size();
        for (PageId id : written) {
            KvObject object = Objects.requireNonNull(draft.changed().remove(key(id)));
            spilled.put(id, Objects.requireNonNull(object.latest()).value());
        }
        written.clear();
        draft.effort.keep((long) SpilledPages.PLACE_BYTES * (spilled.ids().size() - before));
    }

    @Override
    public boolean isUnshown(PageId chunk) {
        return chunk.revision() == draft.keys.unique()
                ? chunk.index() >= firstUnshown
                : chunk.revision() > draft.keys.shownUpTo() && !draft.effort.hasShownChunks;
    }

    void onShown() {
        firstUnshown = made;
        draft.effort.hasShownChunks = true;
    }

    @Override
    public PageId newId() {
        return new PageId(draft.keys.unique(), made++);
    }

    @Override
    public void spend(long steps) {
        cells.spendInPassing(steps);
    }

    private Key key(PageId id) {
        return inSlot.hidden(id.name());
    }
}
