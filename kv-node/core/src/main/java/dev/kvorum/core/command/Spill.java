package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one long run keeps in scratch files, so that its memory stays bounded: changed pages, sorted runs, and answers.
 * The run's thread uses it, and then the leader, which must {@link #close} it.
 */
public final class Spill {

    /** The reply to a request whose scratch file has failed. */
    public static final Failed NO_ROOM = Failed.notApplied(
            ErrorCode.STORAGE_FULL,
            "the disk of the shard's leader has no room for the temporary files of this request");

    /** How many bytes of pages the run may keep in memory. Its other buffers are parts of this. */
    final long memoryBytes;

    private final Supplier<Scratch> files;
    private final long id;
    private @Nullable SpilledAnswer answer;
    private SpilledPages pages = new SpilledPages(this::scratch);
    private @Nullable Scratch scratch;

    /** @param id no other run in the cluster has it */
    public Spill(long memoryBytes, long id, Supplier<Scratch> files) {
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

    /** The answers have a file of their own, which outlives the run. */
    SpilledAnswer answer() {
        if (answer == null) {
            answer = new SpilledAnswer(id, files.get());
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
