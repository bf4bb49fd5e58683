package dev.kvorum.core.lane.state;

import dev.kvorum.core.request.DiskUse;
import dev.kvorum.core.request.Growth;

/**
 * Bounds what consumers add to a full disk or bucket. Whatever is removed is credited, so workers that finish their
 * jobs never use it up. Growth counts only up to what was granted, because the last writes of producers may be stored
 * at the same time.
 */
public final class Allowance {
    private long grantedBytes;
    private long usedBytes;

    /** Whether a request may go on. Those in flight may pass the limit. */
    public boolean admits(Growth growth, long maxBytes) {
        if (growth.use() == DiskUse.GROWS || (growth.use() == DiskUse.CONSUMES && usedBytes >= maxBytes)) {
            return false;
        }
        grantedBytes += growth.bytes();
        return true;
    }

    boolean isInUse() {
        return grantedBytes > 0 || usedBytes > 0;
    }

    /** A key has grown by so much, or shrunk if that is negative. */
    public void onStoring(long moreBytes) {
        long countedBytes = Math.min(moreBytes, grantedBytes);
        grantedBytes -= Math.max(0, countedBytes);
        usedBytes = Math.max(0, usedBytes + countedBytes);
    }

    /** There is room again. */
    public void reset() {
        grantedBytes = 0;
        usedBytes = 0;
    }
}
