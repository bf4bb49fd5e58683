package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;

/** What the runs of one request share. A leader keeps it while it loads the keys that a run has lacked. */
public final class Effort {

    /** The reply to a run that has become large while it {@link #mustStaySmall}. */
    public static final Failed CROWDED = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited all its time behind other large ones: read less at a time, or raise requestTimeoutMs");

    private static final int SMALL_BYTES = 512 << 10;

    /** Set by the leader before each run. */
    public boolean mustStaySmall;

    /** Fixed by the first run. Otherwise each run of an {@code SPOP} would ask for other pages. */
    long seed;

    long instructions;
    long steps;

    /** How many runs have ended for lack of a key or page. */
    int misses;

    /** About the memory that the pages and answers of the last run take. */
    long heldBytes;

    /** The memory that the request holds, or 0 if that is little. */
    public long largeBytes() {
        return heldBytes > SMALL_BYTES ? heldBytes : 0;
    }

    void hold(long bytes) {
        heldBytes += bytes;
        if (mustStaySmall && largeBytes() > 0) {
            throw new Discard(CROWDED);
        }
    }
}
