package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;

/** What the runs of one request share. A leader keeps it while it loads the keys that a run has lacked. */
public final class Effort {

    /** Ends an attempt that has found no memory. No client gets it: the request waits, and starts again. */
    public static final Failed CROWDED = Failed.notApplied(ErrorCode.OVERLOADED, "the request must wait for memory");

    /** Charges what a run keeps in memory. */
    public interface Memory {

        /** Returns whether the run may take {@code bytes}. It will probably need {@code expectedBytes} in the end. */
        boolean hold(long bytes, long expectedBytes);
    }

    private final Memory memory;

    /** Fixed by the first run. Otherwise each run of an {@code SPOP} would ask for other pages. */
    long seed;

    long instructions;
    long steps;

    /** How many runs have ended for lack of a key or page. */
    int misses;

    /** About the memory that the pages and answers of the last run take. */
    long heldBytes;

    public Effort(Memory memory) {
        this.memory = memory;
    }

    void hold(long bytes) {
        heldBytes += bytes;
        require(heldBytes, heldBytes);
    }

    /** A page is loaded in two forms, and its elements are copied into the answer, which is then encoded. */
    void holdPage(long bytes) {
        heldBytes += bytes;
        require(heldBytes, 5 * heldBytes);
    }

    /** Asks for the memory of a result before the time for it is spent. */
    void expect(long bytes) {
        require(heldBytes + bytes, heldBytes + bytes + bytes / 4);
    }

    private void require(long bytes, long expectedBytes) {
        if (!memory.hold(bytes, expectedBytes)) {
            throw new ProgramAborted(CROWDED);
        }
    }
}
