package dev.kvorum.server.access;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The latest slow commands of a node, which each user sees only as far as they are its own. Of a command it keeps the
 * name and one key, and never a value. May be used from any thread.
 */
public final class SlowLog {

    public static final long SLOW_NS = 10_000_000;
    public static final int MAX_ENTRIES = 1_024;

    /** Of a longer key, an entry holds only the beginning. */
    public static final int MAX_KEY_BYTES = 1_024;

    private static final long SPACING_NS = 1_000_000;

    /** A command that ended at {@code atMs} on the cluster's clock. */
    public record Entry(long id, long atMs, long tookNs, Sent sent) {}

    /** Who sent what. */
    public record Sent(String user, String address, String clientName, List<String> words) {}

    private final LongSupplier clusterMs;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private volatile long lastNs;
    private long nextId;

    SlowLog(LongSupplier clusterMs) {
        this.clusterMs = clusterMs;
    }

    /** Under load every command is slow, so only one in a millisecond is noted. */
    public boolean takes(long startNs, long endNs) {
        return endNs - startNs >= SLOW_NS && Math.abs(endNs - lastNs) >= SPACING_NS;
    }

    public synchronized void add(Sent sent, long startNs, long endNs) {
        lastNs = endNs;
        entries.addFirst(new Entry(nextId++, clusterMs.getAsLong(), endNs - startNs, sent));
        if (entries.size() > MAX_ENTRIES) {
            entries.removeLast();
        }
    }

    /** The user's entries, newest first. */
    public synchronized List<Entry> of(String user) {
        return entries.stream().filter(entry -> entry.sent.user.equals(user)).toList();
    }

    public synchronized void reset(String user) {
        entries.removeIf(entry -> entry.sent.user.equals(user));
    }
}
