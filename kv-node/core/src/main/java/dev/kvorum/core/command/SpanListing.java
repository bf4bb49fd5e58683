package dev.kvorum.core.command;

import dev.kvorum.core.command.ListedKeys.Listing;
import dev.kvorum.core.redis.CursorKeys;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.redis.KeyListing;
import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.ListedKey;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Lists keys in a run that spans slots. It merges the {@link ListedKeys} of each shard with the run's own changes. */
final class SpanListing implements KeyListing {

    private static final int SHARD_STEPS = 256;
    private static final int KEY_STEPS = 64;

    private static final byte[] NOTHING = {};
    private static final Key LOWEST = new Key(0, NOTHING);

    private final Cells cells;
    private final Draft draft;
    private final Grant grant;
    private final ListedKeys listed;
    private final NavigableSet<Key> inMemory;

    SpanListing(Cells cells, Grant grant, Span span) {
        this.cells = cells;
        this.draft = cells.draft;
        this.grant = grant;
        this.listed = span.listed();
        this.inMemory = DraftListing.inMemory(cells, span.changed());
    }

    @Override
    public void spend(long steps) {
        draft.effort.spend(steps);
    }

    @Override
    public CursorKeys cursors() {
        return listed.cursors;
    }

    @Override
    public void visitAll(byte[] pattern, Visitor visitor) {
        visit(filter(pattern), LOWEST, visitor, listed::wantAll);
    }

    @Override
    public void visitFrom(byte[] pattern, int slot, byte[] from, Visitor visitor) {
        visit(filter(pattern), from.length > 0 ? cells.selected.beside(from) : before(slot), visitor, listed::wantSome);
    }

    /** A hidden key follows all keys of clients in its slot. */
    private Key before(int slot) {
        return slot == 0 ? LOWEST : cells.first.hiddenIn(slot - 1, NOTHING);
    }

    /** Null if the user may read none of the keys. */
    private @Nullable KeyFilter filter(byte[] pattern) {
        byte[] prefix = Glob.prefixOf(pattern, Key.MAX_BYTES);
        boolean isPlain = pattern.length == prefix.length + 1 && pattern[prefix.length] == '*';
        List<Key> prefixes = readableWithin(prefix);
        return prefixes.isEmpty()
                ? null
                : new KeyFilter(prefixes, isPlain ? KeyFilter.ANY : KeyFilter.sent(pattern), false);
    }

    private List<Key> readableWithin(byte[] prefix) {
        return DraftListing.readableWithin(prefix, grant, draft.effort).stream()
                .map(cells.selected::beside)
                .toList();
    }

    private void visit(@Nullable KeyFilter filter, Key from, Visitor visitor, ObjIntConsumer<KeyFilter> want) {
        if (filter == null) {
            return;
        }
        SlotRange slots = filter.slots();
        int slot = Math.max(slots.first(), from.isHidden() ? from.slot() + 1 : from.slot());
        Key start = Collections.max(List.of(from, before(slot)));
        while (slot < slots.end()) {
            Listing listing = require(filter, slot, start, want);
            Key unread = listing.next;
            if (unread != null && unread.slot() == slot) {
                if (!walk(filter, listing.keys, start, unread, visitor)) {
                    return;
                }
                start = unread;
                continue;
            }
            slot = Math.min(slots.end(), unread == null ? listed.shardOf(slot).end() : unread.slot());
            if (!walk(filter, listing.keys, start, before(slot), visitor)) {
                return;
            }
            if (slot < slots.end() && !visitor.skip(listing.skipped, slot)) {
                return;
            }
            start = before(slot);
        }
    }

    private Listing require(KeyFilter filter, int slot, @Nullable Key from, ObjIntConsumer<KeyFilter> want) {
        spend((long) SHARD_STEPS * filter.prefixes().size());
        Listing listing = listed.find(filter, slot, from);
        if (listing == null) {
            want.accept(filter, slot);
            cells.guesses.onKey();
            throw new NotLoaded();
        }
        return listing;
    }

    /** Shows the keys from {@code start} up to {@code end}. Returns false if the visitor needs no more. */
    private boolean walk(KeyFilter filter, List<ListedKey> stored, Key start, Key end, Visitor visitor) {
        int found = Collections.binarySearch(
                stored, new ListedKey(start, Kind.TOMBSTONE, 0), Comparator.comparing(ListedKey::key));
        int at = found < 0 ? ~found : found;
        Key own = inMemory.ceiling(start);
        while (true) {
            ListedKey next = at < stored.size() ? stored.get(at) : null;
            Key key = next == null || (own != null && own.compareTo(next.key()) < 0) ? own : next.key();
            if (key == null || key.compareTo(end) >= 0) {
                return true;
            }
            spend((long) KEY_STEPS * filter.prefixes().size());
            Kind kind = next == null || key.equals(own) ? kindInMemory(key) : kindOf(next);
            if (kind != Kind.TOMBSTONE && filter.hasInRange(key) && !visitor.visit(key, kind)) {
                return false;
            }
            at += next != null && key.equals(next.key()) ? 1 : 0;
            own = key.equals(own) ? inMemory.higher(key) : own;
        }
    }

    private Kind kindOf(ListedKey listedKey) {
        return listedKey.endMs() != 0 && listedKey.endMs() <= draft.nowMs ? Kind.TOMBSTONE : listedKey.kind();
    }

    private Kind kindInMemory(Key key) {
        Cell cell = cells.ifOpen(key);
        if (cell != null) {
            return cell.kind();
        }
        Sibling value = draft.object(key).newest(draft.nowMs);
        return value == null ? Kind.TOMBSTONE : value.kind();
    }

    @Override
    public long count() {
        List<Key> prefixes = readableWithin(NOTHING);
        if (prefixes.isEmpty()) {
            return 0;
        }
        // A key that the run has found expired must not count either.
        spend((long) KEY_STEPS * cells.openKeys().size());
        inMemory.addAll(cells.openKeys());
        var filter = new KeyFilter(prefixes, KeyFilter.ANY, true);
        SlotRange slots = filter.slots();
        long[] count = {0};
        for (int slot = slots.first(); slot < slots.end(); ) {
            Listing listing = require(filter, slot, null, listed::wantAll);
            Key start = before(slot);
            slot = Math.min(slots.end(), listed.shardOf(slot).end());
            var _ = walk(filter, listing.keys, start, before(slot), (_, _) -> ++count[0] > 0);
            count[0] += listing.filter.onlyCounts() ? listing.count - countedInMemory(listing, start, before(slot)) : 0;
        }
        return count[0];
    }

    /** How many of the keys in memory the participant has counted. */
    private long countedInMemory(Listing listing, Key start, Key end) {
        return inMemory.subSet(start, end).stream()
                .filter(key ->
                        listing.filter.hasInRange(key) && listed.stored(key).newest(Hlc.millis(listing.time)) != null)
                .count();
    }
}
