package dev.kvorum.core.command;

import dev.kvorum.core.redis.CursorKeys;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.redis.KeyListing;
import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.keys.ListingCommands;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists keys in a bucket with one slot. It merges the keys of the store with those that are only in memory, and shows
 * each as the draft has left it.
 */
final class DraftListing implements KeyListing {

    private static final int SEEK_STEPS = 8_192;
    private static final int KEY_STEPS = 512;
    private static final byte[] NOTHING = {};

    private static final Failed UNREADABLE =
            Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "the shard's leader could not read the keys from its disk");

    private final Cells cells;
    private final Draft draft;
    private final Grant grant;
    private final StoredKeys stored;
    private final NavigableSet<Key> inMemory;

    DraftListing(Cells cells, Grant grant, String command) {
        if (!cells.bucket.oneSlot()) {
            throw new CommandError(ListingCommands.needsOneSlot(command));
        }
        StoredKeys keys = cells.draft.host.storedKeys();
        if (keys == null) {
            // The leader runs the program again, on a worker thread that reads the store.
            throw new LimitPassed(command + " cannot read the store in this run");
        }
        this.cells = cells;
        this.draft = cells.draft;
        this.grant = grant;
        this.stored = keys;
        this.inMemory = inMemory(cells, keys.held.keySet());
    }

    /** Sorted only once in a run, because a loop of scans and deletions would otherwise take quadratic time. */
    static NavigableSet<Key> inMemory(Cells cells, Set<Key> held) {
        if (cells.draft.listed == null) {
            cells.draft.listed = Stream.of(held, cells.draft.changed().keySet(), cells.openKeys())
                    .flatMap(Set::stream)
                    .filter(key -> !key.isHidden())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return cells.draft.listed;
    }

    @Override
    public void spend(long steps) {
        draft.effort.spend(steps);
    }

    @Override
    public CursorKeys cursors() {
        return stored.cursors;
    }

    @Override
    public long count() {
        long[] count = {0};
        visit(NOTHING, NOTHING, (_, _) -> ++count[0] > 0);
        return count[0];
    }

    @Override
    public void visitAll(byte[] pattern, Visitor visitor) {
        visitFrom(pattern, 0, NOTHING, visitor);
    }

    @Override
    public void visitFrom(byte[] pattern, int slot, byte[] from, Visitor visitor) {
        if (slot <= cells.first.slot()) {
            visit(Glob.prefixOf(pattern, Key.MAX_BYTES), slot == cells.first.slot() ? from : NOTHING, visitor);
        }
    }

    private void visit(byte[] prefix, byte[] from, Visitor visitor) {
        for (byte[] range : readableWithin(prefix, grant, draft.effort)) {
            var walk = new Walk(range, Arrays.compareUnsigned(from, range) > 0 ? from : range, visitor);
            walk.run();
            if (walk.isStopped) {
                return;
            }
        }
    }

    /** The prefixes of the readable keys that have this one, in order. None of them extends another. */
    static List<byte[]> readableWithin(byte[] prefix, Grant grant, Effort effort) {
        List<byte[]> ranges = new ArrayList<>();
        effort.spend((long) KEY_STEPS * grant.readable().size());
        if (grant.mayRead(prefix)) {
            return List.of(prefix);
        }
        for (byte[] readable :
                grant.readable().stream().sorted(Arrays::compareUnsigned).toList()) {
            if (begins(readable, prefix) && (ranges.isEmpty() || !begins(readable, ranges.getLast()))) {
                ranges.add(readable);
            }
        }
        return Collections.unmodifiableList(ranges);
    }

    private static boolean begins(byte[] name, byte[] prefix) {
        return name.length >= prefix.length && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }

    private Kind kindOf(Key key, KvObject inStore) {
        Cell cell = cells.ifOpen(key);
        if (cell != null) {
            return cell.kind();
        }
        KvObject object = draft.changed().getOrDefault(key, stored.held.getOrDefault(key, inStore));
        Sibling value = object.newest(draft.nowMs);
        stored.hasSkippedExpired |= value == null && object.newest(0) != null;
        return value == null ? Kind.TOMBSTONE : value.kind();
    }

    /** One pass over the keys with a prefix. */
    private final class Walk {

        private final byte[] prefix;
        private final Key first;
        private final Visitor visitor;
        private @Nullable Key nextInMemory;
        private boolean isOver;
        boolean isStopped;

        Walk(byte[] prefix, byte[] from, Visitor visitor) {
            this.prefix = prefix;
            this.first = cells.selected.beside(from);
            this.visitor = visitor;
            this.nextInMemory = inMemory.ceiling(first);
        }

        void run() {
            spend(SEEK_STEPS);
            if (!stored.store.list(first.slot(), first, this::onStored)) {
                throw new ProgramAborted(UNREADABLE);
            }
            showInMemoryBefore(null);
        }

        private boolean onStored(Key key, KvObject object) {
            spend(object.valueBytes() / 4);
            showInMemoryBefore(key);
            if (key.equals(nextInMemory)) {
                nextInMemory = inMemory.higher(key);
            }
            if (!isOver) {
                show(key, object);
            }
            return !isOver;
        }

        private void showInMemoryBefore(@Nullable Key end) {
            while (!isOver && nextInMemory != null && (end == null || nextInMemory.compareTo(end) < 0)) {
                Key key = nextInMemory;
                nextInMemory = inMemory.higher(key);
                show(key, KvObject.ABSENT);
            }
        }

        private void show(Key key, KvObject inStore) {
            spend(KEY_STEPS + key.bytes().length);
            isOver = key.bucket() != first.bucket() || !begins(key.bytes(), prefix);
            Kind kind = isOver ? Kind.TOMBSTONE : kindOf(key, inStore);
            isStopped = kind != Kind.TOMBSTONE && !visitor.visit(key, kind);
            isOver |= isStopped;
        }
    }
}
