package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One client of a {@link Tracker}: the prefixes that it has asked for, and what it has yet to be told. Some libraries
 * ignore the message to forget everything, so a client without prefixes also gets the names of all that it has read.
 */
public final class ClientCache {

    /** Names are taken in batches of this weight, because all keys of a cache may become due at once. */
    static final int BATCH_BYTES = 256 << 10;

    /** A client with prefixes for which more is due is told to forget everything instead. */
    private static final int MAX_DUE_BYTES = 2 << 20;

    private static final int MAX_OWN_BYTES = 64 << 10;
    private static final int PREFIX_BYTES = 64;

    /** The client's connection. It must not use the tracker within these calls. */
    public interface Client {

        boolean mayRead(Key key);

        /** Whether it has asked not to hear of its own writes ({@code NOLOOP}). */
        boolean ignoresOwnWrites();

        /** Something {@linkplain #isDue is due}, and nothing was before. */
        void onDue();
    }

    /**
     * What a client must forget.
     *
     * @param isAll whether it must first forget everything
     * @param messages in each, the names of one prefix that one request has changed, or else a single name
     */
    public record Invalidations(boolean isAll, List<List<Key>> messages) {}

    final Client client;

    private final LongConsumer charge;
    private final NavigableSet<byte[]> prefixes = new TreeSet<>(Arrays::compareUnsigned);

    /** With the mark at which each became due. */
    private final SequencedMap<KeyChange, Long> due = new LinkedHashMap<>();

    /** The client's own writes that the logs have yet to bring. */
    private final SequencedSet<KeyChange> own = new LinkedHashSet<>();

    private long dueBytes;
    private long ownBytes;
    private boolean isAllDue;

    ClientCache(Client client, LongConsumer charge) {
        this.client = client;
        this.charge = charge;
    }

    public List<byte[]> prefixes() {
        return List.copyOf(prefixes);
    }

    public int prefixCount() {
        return prefixes.size();
    }

    /** A prefix of this client with which the given one begins, or that begins with it. */
    public byte @Nullable [] overlapping(byte[] prefix) {
        return overlapping(prefixes, prefix);
    }

    /** The same among some that are in unsigned order. None begins with another, so only the nearest can match. */
    public static byte @Nullable [] overlapping(NavigableSet<byte[]> others, byte[] prefix) {
        byte[] above = others.ceiling(prefix);
        return above != null && begins(above, prefix) ? above : prefixOf(others, prefix);
    }

    byte @Nullable [] prefixOf(byte[] name) {
        return prefixOf(prefixes, name);
    }

    private static byte @Nullable [] prefixOf(NavigableSet<byte[]> prefixes, byte[] name) {
        byte[] below = prefixes.floor(name);
        return below != null && begins(name, below) ? below : null;
    }

    private static boolean begins(byte[] name, byte[] prefix) {
        return Arrays.equals(name, 0, Math.min(name.length, prefix.length), prefix, 0, prefix.length);
    }

    static long weight(List<byte[]> some) {
        return some.stream()
                .mapToLong(prefix -> (long) PREFIX_BYTES + prefix.length)
                .sum();
    }

    void addPrefixes(List<byte[]> more) {
        long before = weight(prefixes());
        if (more.stream().anyMatch(prefix -> prefix.length == 0)) {
            prefixes.clear();
        }
        prefixes.addAll(more);
        charge.accept(weight(prefixes()) - before);
    }

    public boolean isDue() {
        return isAllDue || !due.isEmpty();
    }

    /** Whether a name that was due at this mark has not been taken. */
    public boolean isDueAt(long mark) {
        return !due.isEmpty() && due.firstEntry().getValue() <= mark;
    }

    long dueBytes() {
        return dueBytes;
    }

    void invalidate(KeyChange change, long mark) {
        if (own.remove(change)) {
            chargeOwn(-change.weightBytes());
            return;
        }
        boolean wasDue = isDue();
        if ((!isAllDue || prefixes.isEmpty()) && due.putIfAbsent(change, mark) == null) {
            chargeDue(change.weightBytes());
        }
        if (dueBytes > MAX_DUE_BYTES && !prefixes.isEmpty()) {
            invalidateAll();
        } else if (!wasDue) {
            client.onDue();
        }
    }

    void invalidateAll() {
        boolean wasDue = isDue();
        isAllDue = true;
        if (!prefixes.isEmpty()) {
            dropBacklog();
        }
        if (!wasDue) {
            client.onDue();
        }
    }

    /** Replaces the names that are due by the message to forget everything. */
    void dropBacklog() {
        isAllDue = true;
        due.clear();
        chargeDue(-dueBytes);
    }

    /** Returns false if the logs have not brought this change of the client yet. */
    boolean withdraw(KeyChange change) {
        boolean wasDue = due.remove(change) != null;
        chargeDue(wasDue ? -change.weightBytes() : 0);
        return wasDue;
    }

    void expectOwn(KeyChange change) {
        chargeOwn(own.add(change) ? change.weightBytes() : 0);
        while (ownBytes > MAX_OWN_BYTES) {
            chargeOwn(-own.removeFirst().weightBytes());
        }
    }

    /**
     * Takes a batch of what was due at this mark. The client must get it behind the replies to all reads that the
     * tracker has heard of. To be spared its own writes, it should first await the replies owed at the mark.
     */
    public Invalidations take(long mark) {
        boolean isAll = isAllDue;
        isAllDue = false;
        long restBytes = dueBytes - BATCH_BYTES;
        List<List<Key>> messages = new ArrayList<>();
        KeyChange last = null;
        while (isDueAt(mark) && dueBytes > restBytes) {
            KeyChange change = due.pollFirstEntry().getKey();
            chargeDue(-change.weightBytes());
            if (last == null || !shareMessage(last, change)) {
                messages.add(new ArrayList<>(1));
            }
            messages.getLast().add(change.key());
            last = change;
        }
        return new Invalidations(isAll, messages);
    }

    private boolean shareMessage(KeyChange one, KeyChange other) {
        byte[] prefix = prefixOf(one.key().bytes());
        return one.revision() == other.revision()
                && prefix != null
                && begins(other.key().bytes(), prefix);
    }

    void close() {
        charge.accept(-weight(prefixes()) - dueBytes - ownBytes);
        prefixes.clear();
        due.clear();
        own.clear();
        dueBytes = 0;
        ownBytes = 0;
        isAllDue = false;
    }

    private void chargeDue(long bytes) {
        dueBytes += bytes;
        charge.accept(bytes);
    }

    private void chargeOwn(long bytes) {
        ownBytes += bytes;
        charge.accept(bytes);
    }
}
