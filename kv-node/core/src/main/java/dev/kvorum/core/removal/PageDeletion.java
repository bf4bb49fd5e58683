package dev.kvorum.core.removal;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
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
 * values as it stores them, so a new leader carries on. What a node has forgotten is found by its next sweep.
 */
final class PageDeletion {
    private static final int MAX_NOTED = 4_096;
    private static final int MAX_KEY_BYTES = 1 << 20;

    /** No further read begins while those in progress concern so many pages. */
    private static final int MAX_PAGES = 64;

    /** A step in a paged hash may change more pages than that, so only two run at once. */
    private static final int PAGES_OF_HASH = MAX_PAGES / 2;

    private static final int RETRY_MS = 2_000;

    private record Due(long wallMs, Key key, int pages) {}

    private final LaneState here;
    private final Leading leading;
    private final Map<Key, Due> byKey = new HashMap<>();
    private final TreeSet<Due> byTime =
            new TreeSet<>(Comparator.comparingLong(Due::wallMs).thenComparing(Due::key, Key.STORE_ORDER));
    private final List<Read> reads = new ArrayList<>();
    private int keyBytes;

    PageDeletion(LaneState here, Leading leading) {
        this.here = here;
        this.leading = leading;
    }

    /** Takes the newest object of a key. */
    void onChanged(Key key, KvObject object) {
        if (!byKey.isEmpty()) {
            forget(key);
        }
        note(key, object);
    }

    /** Takes an object that may be outdated, and returns whether it expires and names pages. */
    boolean note(Key key, KvObject object) {
        Sibling value = object.latest();
        if (value == null || value.dueMs() == 0) {
            return false;
        }
        int pages = Orphans.linksOf(object).size();
        if ((pages > 0 || losesFields(here, key, value)) && !byKey.containsKey(key)) {
            add(new Due(
                    value.dueMs(), key, value.hasExpiringFields() && pages > 0 ? PAGES_OF_HASH : Math.max(1, pages)));
        }
        return pages > 0;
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
        reads.removeIf(Read::isAnswered);
        while (!byTime.isEmpty() && byTime.first().wallMs <= here.wallMs() && pagesInProgress() < MAX_PAGES) {
            Due due = byTime.first();
            Due retry = new Due(here.wallMs() + RETRY_MS, due.key, due.pages);
            int shard = here.shardOf(due.key);
            forget(due.key);
            if (here.table().isDeleted(due.key)) {
                continue;
            }
            if (here.table().row(shard).replicas().contains(here.self)) {
                add(retry);
            }
            if (leading.leads(shard)) {
                reads.add(new Read(retry));
                leading.take(shard, reads.getLast());
            }
        }
    }

    private int pagesInProgress() {
        return reads.stream().mapToInt(read -> read.due.pages).sum();
    }

    private void add(Due due) {
        byKey.put(due.key, due);
        byTime.add(due);
        keyBytes += due.key.bytes().length;
        while (byKey.size() > MAX_NOTED || keyBytes > MAX_KEY_BYTES) {
            forget(byTime.last().key);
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
        private long endMs = here.nowMs() + RETRY_MS;

        Read(Due due) {
            this.due = due;
        }

        @Override
        public ClientRequest request() {
            return read(due.key, here.ring());
        }

        @Override
        public boolean isAnswered() {
            return here.nowMs() >= endMs;
        }

        @Override
        public void onJournaled() {
            // The read is repeated anyway unless it succeeds.
        }

        @Override
        public void answer(ClientReply reply) {
            endMs = here.nowMs();
            if (reply instanceof ClientReply.Value value && due.equals(byKey.get(due.key))) {
                onChanged(due.key, value.object());
            }
        }

        @Override
        public void routeAnew() {
            endMs = here.nowMs();
        }
    }
}
