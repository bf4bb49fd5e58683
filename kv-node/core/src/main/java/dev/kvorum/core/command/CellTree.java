package dev.kvorum.core.command;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.version.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A key's collection as a command sees it. Counts the work, bounds each element, and tells the cell of changes. */
record CellTree(Cells cells, Cell cell, PagedTree tree) implements Tree {

    private static final int SEARCH_STEPS = 64;
    private static final int ENTRY_STEPS = 48;
    private static final int ENTRY_BYTES = 56;
    private static final int MAX_READ_AHEAD_BYTES = 2 << 20;

    /** An entry also holds what orders it, such as a hash and a score, which does not count against the element. */
    private static final int ORDER_BYTES = 24;

    @Override
    public long size() {
        return tree.size();
    }

    @Override
    public <T> void loadFor(List<T> items, Consumer<T> read) {
        if (!cells.pages.spills()) {
            Tree.super.loadFor(items, read);
        }
    }

    @Override
    public int takeLookAhead() {
        return cells.takeLookAhead();
    }

    @Override
    public byte @Nullable [] get(byte[] name) {
        try {
            byte[] value = tree.get(name);
            search(name.length);
            // The command may keep the value for its answer, unless it is a score.
            cells.spend(value == null || (value.length <= Long.BYTES && cells.pages.spills()) ? 0 : value.length / 2);
            return value;
        } catch (NotLoaded lacking) {
            if (tree.sizeBytes() <= MAX_READ_AHEAD_BYTES && !cells.pages.spills() && cells.takeReadAhead()) {
                // Asks for all pages, and so ends the run too.
                tree.range(0, size());
            }
            throw lacking;
        }
    }

    /** As in Redis, setting a field to its own value breaks a {@code WATCH}, and adding a member again does not. */
    @Override
    public byte @Nullable [] put(byte[] name, byte[] value) {
        admit(name.length + value.length);
        boolean existed = cell.exists();
        byte[] former = changing(() -> tree.put(name, value));
        if (cell.kind() == Kind.MAP || !Arrays.equals(former, value)) {
            cell.onChange(existed, awaited(former == null ? 1 : 0));
        }
        return former;
    }

    @Override
    public byte @Nullable [] remove(byte[] name) {
        search(name.length);
        byte[] former = changing(() -> tree.remove(name));
        if (former != null) {
            cell.onChange(true, 0);
        }
        return former;
    }

    /** A damaged page can leave a change half done, which must then be undone. */
    private byte @Nullable [] changing(Supplier<byte @Nullable []> change) {
        try {
            return change.get();
        } catch (CommandError damaged) {
            cell.onChange(true, 0);
            throw damaged;
        }
    }

    @Override
    public long rank(byte[] name) {
        search(name.length);
        return tree.rank(name);
    }

    @Override
    public List<Entry> range(long fromRank, long toRank) {
        cells.spend(SEARCH_STEPS + Math.max(0, toRank - fromRank) * ENTRY_STEPS);
        cells.draft.effort.expect(Math.max(0, toRank - fromRank) * ENTRY_BYTES);
        cells.pages.makeRoom();
        List<Entry> entries = tree.range(fromRank, toRank);
        for (Entry entry : entries) {
            cells.spend((entry.name().length + entry.value().length) / 2);
        }
        return entries;
    }

    /** A run that cannot spill asks for all pages at once. It would otherwise be repeated for each. */
    @Override
    public List<Entry> firstOf(long fromRank, long toRank) {
        return cells.pages.spills() ? passing(tree.firstOf(fromRank, toRank)) : range(fromRank, toRank);
    }

    @Override
    public List<Entry> lastOf(long fromRank, long toRank) {
        return cells.pages.spills() ? passing(tree.lastOf(fromRank, toRank)) : range(fromRank, toRank);
    }

    private List<Entry> passing(List<Entry> portion) {
        cells.spendInPassing(SEARCH_STEPS + (long) portion.size() * ENTRY_STEPS);
        cells.pages.makeRoom();
        return portion;
    }

    @Override
    public void removeIf(long fromRank, long toRank, Predicate<Entry> test) {
        if (!cells.pages.spills()) {
            cells.spend(4 * (toRank - fromRank));
            tree.range(fromRank, toRank);
        }
        tree.removeIf(fromRank, toRank, entry -> {
            boolean isRemoved = test.test(entry);
            if (isRemoved) {
                cell.onChange(true, 0);
            }
            return isRemoved;
        });
    }

    @Override
    public void removeRange(long fromRank, long toRank) {
        if (fromRank < toRank) {
            search(0);
            cell.onChange(true, 0);
            tree.removeRange(fromRank, toRank);
        }
    }

    @Override
    public void insertAt(long rank, byte[] value) {
        admit(value.length);
        cell.onChange(size() > 0, 1);
        tree.insertAt(rank, value);
    }

    @Override
    public void insertAllAt(long rank, List<Entry> entries) {
        entries.forEach(entry -> admit(entry.name().length + entry.value().length));
        cell.onChange(size() > 0, awaited(entries.size()));
        tree.insertAllAt(rank, entries);
    }

    /** A new record of a stream may be a pending entry, for which nobody waits. */
    private long awaited(long newEntries) {
        return cell.kind() == Kind.STREAM ? 0 : newEntries;
    }

    @Override
    public void setAt(long rank, byte[] value) {
        admit(value.length);
        cell.onChange(true, 0);
        tree.setAt(rank, value);
    }

    private void admit(int bytes) {
        cells.requireFitInPiece("an element", (long) bytes - ORDER_BYTES);
        search(bytes);
    }

    private void search(int bytes) {
        cells.spendInPassing(SEARCH_STEPS + bytes / 2L);
        cells.pages.makeRoom();
    }
}
