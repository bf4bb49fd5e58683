package dev.kvorum.core.command;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What the runs of one request share. A leader keeps it while it loads the keys that a run has lacked. */
public final class Effort {

    /** Ends an attempt that has found no memory. No client gets it: the request waits, and starts again. */
    public static final Failed CROWDED = Failed.notApplied(ErrorCode.OVERLOADED, "the request must wait for memory");

    private static final long STEPS_BETWEEN_LOOKS = 1 << 17;

    /** Charges what a run keeps in memory. */
    public interface Memory {

        /** Returns whether the run may take {@code bytes}. It will probably need {@code expectedBytes} in the end. */
        boolean hold(long bytes, long expectedBytes);
    }

    final Bounds bounds;

    private final Memory memory;

    private volatile @Nullable Failed interruption;
    private BooleanSupplier isOverdue = () -> false;
    private boolean hasPassedBounds;
    private boolean lacksMemory;

    /** Fixed by the first run. Otherwise each run of an {@code SPOP} would ask for other pages. */
    long seed;

    long instructions;
    long steps;

    /** Whether an answer may name chunks of a string. */
    boolean hasShownChunks;

    /** By the commands that have changed something in the scripts of the last run. */
    Purpose ofScripts = Purpose.REMOVES;

    /** How many runs have ended for lack of a key or page. */
    int misses;

    /** About the memory that the pages and answers of the last run take. */
    long heldBytes;

    public Effort(Memory memory) {
        this(memory, Bounds.NARROW);
    }

    public Effort(Memory memory, Bounds bounds) {
        this.memory = memory;
        this.bounds = bounds;
    }

    /** Draws the same random numbers as the earlier runs, and counts how often they have lacked keys. */
    public void continueAfter(Effort earlier) {
        seed = earlier.seed;
        misses = earlier.misses;
        if (earlier.bounds.equals(bounds)) {
            steps = earlier.steps;
            instructions = earlier.instructions;
        }
    }

    /** The same with new limits, for a run whose keys come from other nodes. Its deadline bounds all runs. */
    public void repeat(Effort earlier) {
        seed = earlier.seed;
        misses = earlier.misses;
    }

    /**
     * Lets a run also pass its limit on work by taking too long. Code that is not compiled yet is fifty times slower.
     */
    public void endWhen(BooleanSupplier overdue) {
        isOverdue = overdue;
    }

    public boolean hasShownChunks() {
        return hasShownChunks;
    }

    /** Whether a run has ended at one of its {@link Bounds}. */
    public boolean hasPassedBounds() {
        return hasPassedBounds;
    }

    /** Whether a larger reservation might have let the run go on. */
    public boolean lacksMemory() {
        return lacksMemory;
    }

    /** Ends the run soon, with this reply and without an effect. May be called from any thread. */
    public void interrupt(Failed reply) {
        interruption = reply;
    }

    @Nullable
    RuntimeException interruption() {
        Failed reply = interruption;
        return reply == null ? null : new ProgramAborted(reply);
    }

    /** The reply to a request that has passed a limit. */
    Failed refusal(LimitPassed passed) {
        lacksMemory |= passed.isOnMemory();
        return passed(Failed.notApplied(ErrorCode.VALUE_TOO_LARGE, passed.reason()));
    }

    Failed passed(Failed refusal) {
        hasPassedBounds = true;
        return refusal;
    }

    /** The reply to a request whose run has ended with this exception. */
    public Failed replyTo(Throwable ending) {
        return switch (ending) {
            case LimitPassed passed -> refusal(passed);
            case ProgramAborted aborted when aborted.failed != null -> aborted.failed;
            case Scratch.Damaged _ -> Spill.DAMAGED;
            case UncheckedIOException _ -> Spill.NO_ROOM;
            default -> Draft.unexpected(ending);
        };
    }

    public boolean isWide() {
        return bounds.isWide();
    }

    /** Counts work against the limit of all runs. */
    public void spend(long more) {
        RuntimeException ending = interruption();
        if (ending != null) {
            throw ending;
        }
        boolean looksAtTime = (steps + more) / STEPS_BETWEEN_LOOKS > steps / STEPS_BETWEEN_LOOKS;
        if (more > bounds.workOfAllRuns() - steps || (looksAtTime && isOverdue.getAsBoolean())) {
            throw tooMuchWork();
        }
        steps += more;
    }

    static LimitPassed tooMuchWork() {
        return new LimitPassed("this is too much work for one command or transaction: use smaller ranges, or a scan");
    }

    /** Charges what a wide run keeps, or frees. The limits of other runs keep this small. */
    void keep(long moreBytes) {
        if (bounds.isWide()) {
            hold(moreBytes);
        }
    }

    /** Ends the run unless its memory suffices, after its {@link Memory} has charged something of its own. */
    public void checkMemory() {
        require(heldBytes, heldBytes);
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
            lacksMemory = true;
            throw new ProgramAborted(CROWDED);
        }
    }
}
