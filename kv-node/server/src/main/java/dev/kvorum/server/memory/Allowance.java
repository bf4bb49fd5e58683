package dev.kvorum.server.memory;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One part of the {@link Budget}: a limit, and the bytes that are taken. The last quarter is kept for small {@link
 * Holding}s, so that a few large commands cannot lock out all other clients. May be used from any thread.
 */
public final class Allowance {

    private final long mostBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    /** Whether some holding has {@linkplain Holding#tryOverdraw overdrawn} it, and is not released yet. */
    final AtomicBoolean hasOverdraft = new AtomicBoolean();

    public Allowance(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    public long mostBytes() {
        return mostBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** How often somebody has asked for more than was left. */
    public long refusals() {
        return refusals.get();
    }

    /** Whether less than three quarters are taken. */
    public boolean hasSpare() {
        return usedBytes() < spareBytes();
    }

    public boolean isOverdrawn() {
        return usedBytes() > mostBytes;
    }

    /** Takes these bytes if they are within the limit. */
    public boolean take(long bytes) {
        return takeUpTo(mostBytes, bytes);
    }

    /** Takes these bytes if they leave the last quarter free. */
    boolean takeSpare(long bytes) {
        return takeUpTo(spareBytes(), bytes);
    }

    /** Counts bytes that are allocated already, even beyond the limit. A negative number gives bytes back. */
    public void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    private long spareBytes() {
        return mostBytes - mostBytes / 4;
    }

    boolean takeUpTo(long levelBytes, long bytes) {
        for (long used = usedBytes(); used + bytes <= levelBytes; used = usedBytes()) {
            if (usedBytes.compareAndSet(used, used + bytes)) {
                return true;
            }
        }
        refusals.incrementAndGet();
        return false;
    }
}
