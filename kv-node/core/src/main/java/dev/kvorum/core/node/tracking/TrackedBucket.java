package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Follows the changes of one bucket in all its shards, and finds the clients that each concerns. */
final class TrackedBucket {

    /** Clients that track prefixes may cache without telling, so during a gap they are told again and again. */
    private static final int REMIND_MS = 2_000;

    private static final int OWN_BYTES = 2_048;

    /** A client that waits until it has heard of the writes before this mark. */
    private record Waiter(ClientCache cache, long mark, long endMs, Runnable done) {}

    /** The key number of all its databases. */
    final int number;

    final LogReaders logs;
    final KeyTable<ClientCache> table;
    final Set<ClientCache> clients = new LinkedHashSet<>();

    private final TrackingShell shell;
    private final RecentChanges recent;
    private final Runnable makeRoom;
    private final long joinedMark;
    private final Set<ClientCache> byPrefix = new LinkedHashSet<>();
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    /**
     * For each part of the logs. If positive, the log has all changes that follow a read which began at this mark.
     * Otherwise the part has a gap, until a question is answered that was asked after the mark of this magnitude.
     */
    private long[] openedMarks = {};

    private int gaps;
    private int prefixes;
    private long remindedMs;
    private boolean mayEndWaits;

    TrackedBucket(TrackingShell shell, int number, LogReaders logs, RecentChanges recent, Runnable makeRoom) {
        this.shell = shell;
        this.number = number;
        this.logs = logs;
        this.recent = recent;
        this.makeRoom = makeRoom;
        this.joinedMark = logs.nextMark();
        this.table = new KeyTable<>((cache, change) -> cache.invalidate(change, logs.nextMark()));
    }

    long bytes() {
        return OWN_BYTES + table.bytes() + (long) Long.BYTES * openedMarks.length;
    }

    int prefixes() {
        return prefixes;
    }

    void addPrefixes(ClientCache cache, List<byte[]> more) {
        boolean isFirst = byPrefix.isEmpty();
        prefixes -= byPrefix.add(cache) ? 0 : cache.prefixCount();
        cache.addPrefixes(more);
        prefixes += cache.prefixCount();
        if (isFirst) {
            logs.setExpiring(this, true);
            logs.prove(nextMark());
        }
    }

    void remove(ClientCache cache) {
        table.removeAll(cache);
        clients.remove(cache);
        prefixes -= byPrefix.remove(cache) ? cache.prefixCount() : 0;
        logs.setExpiring(this, !byPrefix.isEmpty());
    }

    /** Whether no shard has a gap. */
    boolean isOpen() {
        return gaps == 0;
    }

    boolean isUnused() {
        return clients.isEmpty() && waiters.isEmpty();
    }

    void onRead(ClientCache cache, KeyUse read, long mark) {
        Key key = read.key();
        if (byPrefix.contains(cache) && cache.prefixOf(key.bytes()) == null) {
            return;
        }
        if (!covers(key, mark) || recent.mayHaveChanged(key, read.revision(), mark)) {
            table.remove(cache, key);
            cache.invalidate(new KeyChange(key, 0), nextMark());
        } else if (!byPrefix.contains(cache)) {
            long expiresAtMs = read.lastsMs() == 0 ? Long.MAX_VALUE : shell.nowMs() + read.lastsMs();
            table.add(cache, key, read.revision(), expiresAtMs);
        }
    }

    private boolean covers(Key key, long mark) {
        long openedMark = openedMarks[logs.partOf(key.slot())];
        return openedMark > 0 && openedMark <= mark;
    }

    /** The client hears of its own write directly behind the reply, without waiting for the log. */
    void onOwnChange(ClientCache cache, KeyChange change) {
        boolean wasCached = table.remove(cache, change.key());
        if (!cache.client.ignoresOwnWrites() && wasCached) {
            cache.invalidate(change, nextMark());
        } else if (cache.client.ignoresOwnWrites() && change.revision() != 0) {
            if (!cache.withdraw(change) && byPrefix.contains(cache)) {
                cache.expectOwn(change);
            }
        }
    }

    void await(ClientCache cache, int maxMs, Runnable done) {
        long mark = nextMark();
        waiters.add(new Waiter(cache, mark, shell.nowMs() + maxMs, done));
        logs.prove(mark);
    }

    void onTick() {
        table.expire(shell.nowMs());
        if (shell.nowMs() - remindedMs >= REMIND_MS && !isOpen()) {
            invalidateAllPrefixes();
        }
        mayEndWaits = true;
    }

    /** Its leaders would otherwise be asked in vain for as long as one of these clients stays connected. */
    void onDeleted() {
        invalidateAllOf(SlotRange.ALL);
        List.copyOf(clients).forEach(this::remove);
    }

    /** Hands out the tasks of the waits that are over. */
    List<Runnable> endWaits() {
        if (!mayEndWaits || waiters.isEmpty()) {
            return List.of();
        }
        mayEndWaits = false;
        long nowMs = shell.nowMs();
        long provedMark = logs.all().stream()
                .filter(LogReader::isWorthWaitingFor)
                .mapToLong(LogReader::provedMark)
                .min()
                .orElse(Long.MAX_VALUE);
        Predicate<Waiter> isOver = waiter -> waiter.mark < provedMark || nowMs >= waiter.endMs;
        List<Waiter> over = waiters.stream().filter(isOver).toList();
        waiters.removeIf(isOver);
        over.forEach(this::invalidateUnproved);
        return over.stream().map(Waiter::done).toList();
    }

    /** The table has no key of a shard with a gap. */
    private void invalidateUnproved(Waiter waiter) {
        List<LogReader> readers = logs.all();
        Predicate<LogReader> isUnproved = reader -> !reader.hasProved(waiter.mark);
        if (byPrefix.contains(waiter.cache)) {
            if (!isOpen() || readers.stream().anyMatch(isUnproved)) {
                waiter.cache.invalidateAll();
            }
        } else if (readers.stream().filter(LogReader::isOpen).anyMatch(isUnproved)) {
            table.invalidateOf(waiter.cache, key -> isUnproved.test(readers.get(logs.partOf(key.slot()))));
        }
    }

    /** As after a flush in Redis. The names follow, for the libraries that ignore that message. */
    private void invalidateAllOf(SlotRange slots) {
        for (ClientCache cache : table.clientsIn(slots)) {
            cache.invalidateAll();
            table.invalidateOf(cache, _ -> true);
        }
        invalidateAllPrefixes();
    }

    private void invalidateAllPrefixes() {
        remindedMs = shell.nowMs();
        byPrefix.forEach(ClientCache::invalidateAll);
    }

    private long nextMark() {
        return logs.nextMark();
    }

    // ---- for the readers

    /** New readers have replaced all former ones. */
    void onParts(int parts) {
        openedMarks = new long[parts];
        Arrays.fill(openedMarks, -joinedMark);
        gaps = parts;
        table.invalidateIn(SlotRange.ALL);
        invalidateAllPrefixes();
        waiters.forEach(waiter -> logs.prove(waiter.mark));
    }

    void onChanges(List<KeyChange> changes) {
        long mark = nextMark();
        for (KeyChange change : changes) {
            recent.add(change, mark, shell.nowMs());
            table.onChange(change);
        }
        for (ClientCache cache : byPrefix) {
            for (KeyChange change : changes) {
                if (cache.prefixOf(change.key().bytes()) != null && cache.client.mayRead(change.key())) {
                    cache.invalidate(change, nextMark());
                }
            }
            // One batch for each of a thousand clients could exhaust the heap before the tracker settles.
            if (cache.dueBytes() > Tracker.MIN_BACKLOG_BYTES) {
                makeRoom.run();
            }
        }
    }

    /** A read that is under way may still bring a flushed value. */
    void onFlushed(SlotRange slots) {
        int part = logs.partOf(slots.first());
        if (openedMarks[part] > 0) {
            openedMarks[part] = nextMark();
        }
        invalidateAllOf(slots);
    }

    void onGap(SlotRange slots) {
        becomeGap(slots, joinedMark);
    }

    /** An answer that is under way may be older than this news, so only a new question can end the gap. */
    void onUnlogged(SlotRange slots) {
        becomeGap(slots, nextMark());
        logs.all().get(logs.partOf(slots.first())).prove(nextMark());
    }

    private void becomeGap(SlotRange slots, long askedAfterMark) {
        int part = logs.partOf(slots.first());
        gaps += openedMarks[part] > 0 ? 1 : 0;
        openedMarks[part] = -askedAfterMark;
        table.invalidateIn(slots);
        invalidateAllPrefixes();
    }

    void onEndFound(int part, long askedMark) {
        if (openedMarks[part] < 0 && askedMark > -openedMarks[part]) {
            openedMarks[part] = nextMark();
            gaps--;
            invalidateAllPrefixes();
        }
    }

    void onProved() {
        mayEndWaits = true;
    }
}
