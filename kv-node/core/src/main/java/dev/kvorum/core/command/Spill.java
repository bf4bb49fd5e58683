package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.NodeId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one long run keeps in scratch files, so that its memory stays bounded: changed pages, sorted runs, and answers.
 * The run's thread uses it, and then the leader, which must {@link #close} it.
 */
public final class Spill {

    /** The reply to a request whose scratch file could not be written. */
    public static final Failed NO_ROOM = Failed.notApplied(
            ErrorCode.STORAGE_FULL,
            "the disk of the shard's leader has no room for the temporary files of this request");

    /** The reply to a request whose scratch file could not be read back. */
    public static final Failed DAMAGED = Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE,
            "a temporary file of this request is damaged: try again, and check the disk of the shard's leader");

    /** How many bytes of pages the run may keep in memory. Its other buffers are parts of this. */
    final long memoryBytes;

    private final Supplier<Scratch> files;
    private final long id;
    private final boolean isWrite;
    private final @Nullable NodeId holder;
    private long answeredBytes;
    private @Nullable SpilledAnswer answer;
    private SpilledPages pages = new SpilledPages(this::scratch);
    private @Nullable Scratch scratch;

    /**
     * Opens no file yet.
     *
     * @param id no other run in the cluster has it
     * @param self null while other nodes cannot read from a holder
     */
    public Spill(long memoryBytes, long id, Operation operation, @Nullable NodeId self, Supplier<Scratch> files) {
        this.isWrite = !operation.onlyReads();
        this.holder = isWrite ? self : null;
        this.memoryBytes = memoryBytes;
        this.id = id;
        this.files = files;
    }

    public SpilledPages pages() {
        return pages;
    }

    Scratch scratch() {
        if (scratch == null) {
            scratch = files.get();
        }
        return scratch;
    }

    void onAnswered(Answer ofCommand) {
        answeredBytes += isWrite ? DraftAnswers.leastWireBytes(ofCommand) : 0;
    }

    /** How much more of the reply must stay in memory, where a completion record can save it from a crash. */
    long unspillableBytes() {
        return isWrite && answer == null ? memoryBytes / 3 - answeredBytes : 0;
    }

    /** The answers have a file of their own, which outlives the run. */
    SpilledAnswer answer() {
        if (answer == null) {
            answer = new SpilledAnswer(id, holder, files.get());
        }
        return answer;
    }

    /** Null if all answers are in memory. The caller must close it. */
    public @Nullable SpilledAnswer takeAnswer() {
        SpilledAnswer taken = answer;
        answer = null;
        return taken;
    }

    /** Discards everything. The run may then begin again. */
    public void close() {
        answeredBytes = 0;
        if (answer != null) {
            answer.close();
            answer = null;
        }
        pages = new SpilledPages(this::scratch);
        if (scratch != null) {
            scratch.close();
            scratch = null;
        }
    }
}
