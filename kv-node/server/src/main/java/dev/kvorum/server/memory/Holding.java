package dev.kvorum.server.memory;

/** The bytes that one buffer or command has taken of an {@link Allowance}. Used by one thread. */
public final class Holding {

    /** A holding up to this size may use the last quarter of its allowance. */
    private static final int SMALL_BYTES = 65_536;

    private final Allowance allowance;
    private long bytes;
    private boolean isOverdraft;

    public Holding(Allowance allowance) {
        this.allowance = allowance;
    }

    public long bytes() {
        return bytes;
    }

    /** Asks for a new size, before the memory is allocated. If this returns false, the size is unchanged. */
    public boolean tryResize(long toBytes) {
        if (toBytes <= SMALL_BYTES || toBytes <= bytes) {
            return tryResizeFully(toBytes);
        }
        return grown(allowance.takeSpare(toBytes - bytes), toBytes);
    }

    /** Like {@link #tryResize}, but even a large holding may use the last quarter of the allowance. */
    public boolean tryResizeFully(long toBytes) {
        if (toBytes <= bytes) {
            resize(toBytes);
            return true;
        }
        return grown(allowance.take(toBytes - bytes), toBytes);
    }

    /** Sets the size, even beyond the limit: for memory that is allocated already. */
    public void resize(long toBytes) {
        if (toBytes != bytes) {
            allowance.add(toBytes - bytes);
            bytes = toBytes;
        }
    }

    /** Sets the size however much is taken, but only for one holding at a time, until that is released. */
    public boolean tryOverdraw(long toBytes) {
        isOverdraft |= allowance.hasOverdraft.compareAndSet(false, true);
        if (isOverdraft) {
            resize(toBytes);
        }
        return isOverdraft;
    }

    public void release() {
        resize(0);
        if (isOverdraft) {
            isOverdraft = false;
            allowance.hasOverdraft.set(false);
        }
    }

    private boolean grown(boolean taken, long toBytes) {
        bytes = taken ? toBytes : bytes;
        return taken;
    }
}
