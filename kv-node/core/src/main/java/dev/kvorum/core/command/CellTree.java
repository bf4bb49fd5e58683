package dev.kvorum.core.command;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.version.Kind;
import java.util.Arrays;
import java.util.List;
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
    public byte @Nullable [] get(byte[] name) {
        try {
            byte[] value = tree.get(name);
            search(name.length + (value == null ? 0 : value.length));
            return value;
        } catch (NotLoaded lacking) {
            if (tree.sizeBytes() <= MAX_READ_AHEAD_BYTES && cells.takeReadAhead()) {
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
        boolean existed = size() > 0;
        byte[] former = changing(() -> tree.put(name, value));
        if (cell.kind() == Kind.MAP || !Arrays.equals(former, value)) {
            cell.onChange(existed, former == null ? 1 : 0);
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
        List<Entry> entries = tree.range(fromRank, toRank);
        for (Entry entry : entries) {
            cells.spend((entry.name().length + entry.value().length) / 2);
        }
        return entries;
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
    public void setAt(long rank, byte[] value) {
        admit(value.length);
        cell.onChange(true, 0);
        tree.setAt(rank, value);
    }

    private void admit(int bytes) {
        cells.requireFit("an element", (long) bytes - ORDER_BYTES);
        cells.draft.effort.keep(bytes);
        search(bytes);
    }

    private void search(int bytes) {
        cells.spend(SEARCH_STEPS + bytes / 2L);
    }
}
