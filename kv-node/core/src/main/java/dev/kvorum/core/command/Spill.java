package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import java.util.ArrayList;
import java.util.List;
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
    private final List<SpilledAnswer> answers = new ArrayList<>(0);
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

    /** Each answer has a file of its own, which outlives the run. */
    SpilledAnswer newAnswer() {
        answers.add(new SpilledAnswer(id ^ ((long) answers.size() << 40), files.get()));
        return answers.getLast();
    }

    /** The caller must close them. */
    public List<SpilledAnswer> takeAnswers() {
        List<SpilledAnswer> taken = List.copyOf(answers);
        answers.clear();
        return taken;
    }

    /** Discards everything. The run may then begin again. */
    public void close() {
        takeAnswers().forEach(SpilledAnswer::close);
        pages = new SpilledPages(this::scratch);
        if (scratch != null) {
            scratch.close();
            scratch = null;
        }
    }
}
