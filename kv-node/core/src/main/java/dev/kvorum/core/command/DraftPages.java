package dev.kvorum.core.command;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.Pages;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pages of one run, as hidden keys of its slot. */
final class DraftPages implements Pages {

    private static final byte[] ABSENT = {};

    private final Cells cells;
    private final Draft draft;
    private final Set<Key> read = new LinkedHashSet<>();
    private long readBytes;
    private int made;

    DraftPages(Cells cells) {
        this.cells = cells;
        this.draft = cells.draft;
    }

    @Override
    public boolean canPage() {
        return cells.bucket.isLed();
    }

    @Override
    public byte @Nullable [] read(PageId id) {
        Key key = key(id);
        byte[] page = null;
        if (draft.changed().containsKey(key) || draft.keys.load(List.of(key))) {
            Sibling value = draft.object(key).newest(draft.nowMs);
            page = value == null ? ABSENT : value.value();
        }
        if (read.add(key) && page != null) {
            expect(page.length);
        }
        return page;
    }

    @Override
    public void expect(long bytes) {
        readBytes += bytes;
        if (read.size() > cells.bounds.pages() || readBytes > cells.bounds.pageBytes()) {
            throw new LimitPassed("a command or transaction may read at most " + cells.bounds.pages() + " pages and "
                    + cells.bounds.pageBytes() + " bytes of collections: use smaller ranges, or a scan");
        }
        draft.effort.holdPage(bytes);
    }

    @Override
    public void write(PageId id, byte[] page) {
        spend(page.length / 8);
        draft.change(key(id), new Edit(Kind.LIST, "", page, 0, Edit.Basis.NONE, 0));
    }

    @Override
    public void drop(PageId id) {
        draft.change(key(id), Edit.DELETION);
    }

    @Override
    public void expectCopies(long bytes) {
        if (cells.bounds.isWide()) {
            draft.effort.expect(bytes);
        }
    }

    @Override
    public void keep(long bytes) {
        draft.effort.keep(bytes);
    }

    @Override
    public PageId newId() {
        return new PageId(draft.keys.unique(), made++);
    }

    @Override
    public void spend(long steps) {
        cells.spendOnPages(steps);
    }

    private Key key(PageId id) {
        return cells.first.hidden(id.name());
    }
}
