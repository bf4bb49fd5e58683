package dev.kvorum.core.removal;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Lets the leader read the expired values that name pages: collections and the lists of {@link Orphans}. That read
 * deletes them. It reads hashes with expired fields too, each time removing some of those. Each replica notes such
 * values as it stores them, so a new leader carries on. Those that do not fit are left to a {@link PageSearch}, and
 * after a restart a sweep notes them again.
 */
final class PageDeletion {
    private static final int MAX_NOTED = 4_096;
    private static final int MAX_KEY_BYTES = 1 << 20;

    /**
     * No further read begins while those in progress concern so many pages, or as many as were stored lately. So
     * deletion speeds up with the writers, while one large collection goes without disturbing anybody.
     */
    private static final int LEAST_PAGES = 256;

    private static final int MAX_PAGES = 4_096;

    /** The count of stored pages is halved this often. */
    private static final int HALF_LIFE_MS = 1_000;

    /** A page may hold one element of megabytes. Only the oldest read may pass this limit. */
    private static final int MAX_HELD_BYTES = 8 << 20;

    /** A step in a hash with expired fields changes about this many pages at most. */
    private static final int PAGES_OF_HASH = 128;

    private static final int PAGE_BYTES = 4 << 10;
    private static final int RETRY_MS = 2_000;

    /** A read waits for room in the journal behind the writes of clients, and would lose its place if it gave up. */
    private static final int ANSWER_MS = 10_000;

    /**
     * @param pages about how many its next read changes, in units of {@link #PAGE_BYTES}
     * @param bytes about what is freed in the end
     */
    private record Due(long wallMs, Key key, int pages, long bytes) {
        Due at(long laterMs) {
            return new Due(laterMs, key, pages, bytes);
        }
    }

    final PageSearch search;
    private final LaneState here;
    private final Leading leading;
    private final Map<Key, Due> byKey = new HashMap<>();

    /** The newest orphan list of a slot comes first. So a tree is deleted depth first, and few of its lists wait. */
    private final TreeSet<Due> byTime =
            new TreeSet<>(Comparator.comparingLong(Due::wallMs).thenComparing(Due::key, Key.STORE_ORDER.reversed()));

    private final List<Read> reads = new ArrayList<>();
    private int keyBytes;
    private long heldBytes;
    private long storedPages;
    private long halvedMs;

    PageDeletion(LaneState here, Leading leading) {
        this.here = here;
        this.leading = leading;
        this.search = new PageSearch(here, leading, this::note);
    }

    /** Takes the newest object of a key. */
    void onChanged(Key key, KvObject object) {
        if (!byKey.isEmpty()) {
            forget(key);
        }
        note(key, object);
        if (key.isHidden() && object.deadSinceMs() == Long.MAX_VALUE) {
            storedPages += 1 + object.valueBytes() / PAGE_BYTES;
        }
    }

    /** Takes an object that may be outdated, and returns whether it expires and names pages. */
    boolean note(Key key, KvObject object) {
        Sibling value = object.latest();
        if (value == null || value.dueMs() == 0) {
            return false;
        }
        List<PageId> links = Orphans.linksOf(object);
        if ((!links.isEmpty() || losesFields(here, key, value)) && !byKey.containsKey(key)) {
            add(due(key, value, links));
        }
        return !links.isEmpty();
    }

    /** The links of an orphan list do not tell the sizes of their pages. */
    private Due due(Key key, Sibling value, List<PageId> links) {
        long ownBytes = (long) key.bytes().length + value.value().length;
        long pageBytes = PagedTree.bytesInPages(value.value());
        if (!key.isHidden() && value.dueMs() == value.endMs()) {
            return new Due(value.dueMs(), key, 1, ownBytes + pageBytes);
        }
        int pages = key.isHidden()
                ? links.stream()
                        .mapToInt(id -> id.isChunk() ? ChunkedString.CHUNK_BYTES / PAGE_BYTES : 1)
                        .sum()
                : Math.clamp(4 * pageBytes / PAGE_BYTES, 1, PAGES_OF_HASH);
        // A hash that has just lost some of its fields goes behind the others.
        long writtenMs = key.isHidden() ? 0 : Math.min(Hlc.millis(value.hlc()), here.wallMs());
        return new Due(Math.max(value.dueMs(), writtenMs + 1), key, pages, ownBytes + (long) pages * PAGE_BYTES);
    }

    /** Whether this is a hash in a leader bucket that outlives some of its fields. A sweep cannot remove those. */
    static boolean losesFields(LaneState here, Key key, Sibling value) {
        return value.dueMs() != value.endMs() && here.table().isLed(key);
    }

    /** The read of a key that only its leader may answer. */
    static ClientRequest read(Key key, Ring ring) {
        int majority = ring.factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        return new ClientRequest(key, Operation.Read.REMOVING_FIELDS, levels, null, 0, RETRY_MS);
    }

    void onTick() {
        if (here.nowMs() - halvedMs >= HALF_LIFE_MS) {
            halvedMs = here.nowMs();
            storedPages /= 2;
        }
        int freePages = Math.clamp(storedPages, LEAST_PAGES, MAX_PAGES);
        for (Read read : reads) {
            if (here.nowMs() >= read.deadlineMs) {
                read.routeAnew();
            }
            freePages -= read.isAnswered ? 0 : read.due.pages;
        }
        reads.removeIf(Read::isAnswered);
        while (hasDue() && freePages > 0) {
            freePages -= begin(byTime.first());
        }
        if (!hasDue()) {
            search.goOn();
        }
    }

    private boolean hasDue() {
        return !byTime.isEmpty() && byTime.first().wallMs <= here.wallMs();
    }

    /** Returns the pages that are now being deleted. */
    private int begin(Due due) {
        int shard = here.shardOf(due.key);
        forget(due.key);
        if (here.table().isDeleted(due.key) || !here.lane.owns(shard)) {
            return 0;
        }
        if (leading.leads(shard)) {
            reads.add(new Read(due));
            leading.take(shard, reads.getLast());
            return due.pages;
        }
        if (here.entry(shard).isReplica(here.self)) {
            add(due.at(here.wallMs() + RETRY_MS));
        }
        return 0;
    }

    private void add(Due due) {
        if (byKey.putIfAbsent(due.key, due) != null) {
            return;
        }
        byTime.add(due);
        keyBytes += due.key.bytes().length;
        while (byKey.size() > MAX_NOTED || keyBytes > MAX_KEY_BYTES) {
            Due last = byTime.last();
            forget(last.key);
            search.onForgotten(last.key, last.wallMs, last.bytes);
        }
    }

    private void forget(Key key) {
        Due due = byKey.remove(key);
        if (due != null) {
            byTime.remove(due);
            keyBytes -= key.bytes().length;
        }
    }

    private final class Read implements Leading.Call {
        final Due due;
        final long deadlineMs = here.nowMs() + ANSWER_MS;
        boolean isAnswered;
        private long bytes;

        Read(Due due) {
            this.due = due;
        }

        @Override
        public ClientRequest request() {
            return read(due.key, here.ring());
        }

        @Override
        public boolean isAnswered() {
            return isAnswered;
        }

        @Override
        public boolean hold(long wantedBytes, long expectedBytes) {
            if (isAnswered) {
                return true;
            }
            heldBytes += wantedBytes - bytes;
            bytes = wantedBytes;
            return heldBytes <= MAX_HELD_BYTES || equals(reads.getFirst());
        }

        @Override
        public void onJournaled() {
            // The read is repeated anyway unless it succeeds.
        }

        @Override
        public void answer(ClientReply reply) {
            int heldPages = (int) (bytes / PAGE_BYTES);
            if (!end()) {
                return;
            }
            if (reply instanceof ClientReply.Value value) {
                note(due.key, value.object());
            } else if (reply.equals(Effort.CROWDED)) {
                add(new Due(here.wallMs() + 1, due.key, Math.max(due.pages, heldPages), due.bytes));
            } else {
                add(due.at(here.wallMs() + RETRY_MS));
            }
        }

        @Override
        public void routeAnew() {
            if (end()) {
                add(due.at(here.wallMs() + RETRY_MS));
            }
        }

        /** Returns false if it has ended before. */
        private boolean end() {
            boolean wasRunning = !isAnswered;
            isAnswered = true;
            heldBytes -= bytes;
            bytes = 0;
            return wasRunning;
        }
    }
}
