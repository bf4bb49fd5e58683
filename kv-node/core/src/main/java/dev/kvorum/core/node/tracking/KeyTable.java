package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which clients may have cached which keys of one bucket. An entry leaves when its client is told to forget the key.
 *
 * @param <C> a client
 */
final class KeyTable<C> {

    private static final int ENTRY_BYTES = 296;
    private static final long NEVER = Long.MAX_VALUE;

    /** A gap concerns one shard, and must not take as long as all keys. So entries are also grouped by slots. */
    private static final int GROUP_SLOTS = 64;

    /** The entries of one key form a list, and so do those of one group. */
    private static final class Entry<C> {
        final Key key;
        final C client;
        final long number;
        long revision = Long.MAX_VALUE;
        long expiresAtMs = NEVER;

        @Nullable
        Entry<C> previous;

        @Nullable
        Entry<C> next;

        @Nullable
        Entry<C> previousInGroup;

        @Nullable
        Entry<C> nextInGroup;

        Entry(Key key, C client, long number) {
            this.key = key;
            this.client = client;
            this.number = number;
        }
    }

    private final BiConsumer<C, KeyChange> invalidate;

    /** The first entry of each key. The key that was read longest ago comes first. */
    private final SequencedMap<Key, Entry<C>> byKey = new LinkedHashMap<>();

    private final Map<C, Map<Key, Entry<C>>> byClient = new LinkedHashMap<>();
    private final TreeSet<Entry<C>> byExpiry = new TreeSet<>(
            Comparator.<Entry<C>>comparingLong(entry -> entry.expiresAtMs).thenComparingLong(entry -> entry.number));
    private final List<@Nullable Entry<C>> byGroup =
            new ArrayList<>(Collections.nCopies(SlotRange.ALL.size() / GROUP_SLOTS, null));
    private long lastNumber;
    private long entries;
    private long bytes;

    /** @param invalidate gets the revision 0 unless a write is the cause. It must not use the table */
    KeyTable(BiConsumer<C, KeyChange> invalidate) {
        this.invalidate = invalidate;
    }

    int keys() {
        return byKey.size();
    }

    long entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    boolean hasAnyOf(C client) {
        return byClient.containsKey(client);
    }

    /** The client may still have what it has read before, so the lowest revision and the earliest expiry count. */
    void add(C client, Key key, long revision, long expiresAtMs) {
        Entry<C> entry = byClient.computeIfAbsent(client, _ -> new LinkedHashMap<>())
                .computeIfAbsent(key, _ -> link(client, key));
        entry.revision = Math.min(entry.revision, revision);
        if (expiresAtMs < entry.expiresAtMs) {
            byExpiry.remove(entry);
            entry.expiresAtMs = expiresAtMs;
            byExpiry.add(entry);
        }
    }

    private Entry<C> link(C client, Key key) {
        var entry = new Entry<>(key, client, ++lastNumber);
        entry.next = byKey.putLast(key, entry);
        if (entry.next != null) {
            entry.next.previous = entry;
        }
        entry.nextInGroup = byGroup.set(key.slot() / GROUP_SLOTS, entry);
        if (entry.nextInGroup != null) {
            entry.nextInGroup.previousInGroup = entry;
        }
        entries++;
        bytes += weight(key);
        return entry;
    }

    /** The name counts twice, so that an eviction frees memory although the name is then due. */
    private static long weight(Key key) {
        return ENTRY_BYTES + 2L * key.bytes().length;
    }

    void onChange(KeyChange change) {
        for (Entry<C> entry = byKey.get(change.key()); entry != null; entry = entry.next) {
            if (entry.revision < change.revision()) {
                remove(entry);
                invalidate.accept(entry.client, change);
            }
        }
    }

    void expire(long nowMs) {
        while (!byExpiry.isEmpty() && byExpiry.first().expiresAtMs <= nowMs) {
            drop(byExpiry.first());
        }
    }

    /** Invalidates the oldest key. The table must not be empty. */
    void evict() {
        for (Entry<C> entry = byKey.firstEntry().getValue(); entry != null; entry = entry.next) {
            drop(entry);
        }
    }

    void invalidateIn(SlotRange slots) {
        entriesIn(slots).forEach(this::drop);
    }

    void invalidateOf(C client, Predicate<Key> which) {
        Map<Key, Entry<C>> own = byClient.get(client);
        if (own != null) {
            own.values().stream()
                    .filter(entry -> which.test(entry.key))
                    .toList()
                    .forEach(this::drop);
        }
    }

    List<C> clientsIn(SlotRange slots) {
        return entriesIn(slots).stream().map(entry -> entry.client).distinct().toList();
    }

    private List<Entry<C>> entriesIn(SlotRange slots) {
        List<Entry<C>> found = new ArrayList<>();
        for (int group = slots.first() / GROUP_SLOTS; group * GROUP_SLOTS < slots.end(); group++) {
            for (Entry<C> entry = byGroup.get(group); entry != null; entry = entry.nextInGroup) {
                if (slots.contains(entry.key.slot())) {
                    found.add(entry);
                }
            }
        }
        return found.reversed();
    }

    private void drop(Entry<C> entry) {
        remove(entry);
        invalidate.accept(entry.client, new KeyChange(entry.key, 0));
    }

    /** Returns whether there was such an entry. */
    boolean remove(C client, Key key) {
        Map<Key, Entry<C>> own = byClient.get(client);
        Entry<C> entry = own == null ? null : own.get(key);
        if (entry != null) {
            remove(entry);
        }
        return entry != null;
    }

    void removeAll(C client) {
        Map<Key, Entry<C>> own = byClient.remove(client);
        if (own != null) {
            own.values().forEach(this::remove);
        }
    }

    /** The entry keeps its {@code next}, for a caller that walks along the list. */
    private void remove(Entry<C> entry) {
        if (entry.next != null) {
            entry.next.previous = entry.previous;
        }
        if (entry.previous != null) {
            entry.previous.next = entry.next;
        } else if (entry.next != null) {
            byKey.put(entry.key, entry.next);
        } else {
            byKey.remove(entry.key);
        }
        if (entry.nextInGroup != null) {
            entry.nextInGroup.previousInGroup = entry.previousInGroup;
        }
        if (entry.previousInGroup != null) {
            entry.previousInGroup.nextInGroup = entry.nextInGroup;
        } else {
            byGroup.set(entry.key.slot() / GROUP_SLOTS, entry.nextInGroup);
        }
        byClient.computeIfPresent(entry.client, (_, own) -> {
            own.remove(entry.key);
            return own.isEmpty() ? null : own;
        });
        byExpiry.remove(entry);
        entries--;
        bytes -= weight(entry.key);
    }
}
