package dev.kvorum.core.command;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A list that a command answers. It moves to a scratch file when it grows large, if the run has any. */
final class DraftAnswers implements AnswerList {

    private static final int MAX_PART_BYTES = 128 << 10;

    private final Cells cells;
    private final @Nullable Spill spill;
    private final long maxBytes;
    private final List<Answer> elements = new ArrayList<>();
    private long sizeBytes;
    private long wireBytes;
    private long heapBytes;
    private long count;
    private int firstPart;
    private @Nullable SpilledAnswer spilled;
    private WireWriter part = new WireWriter(0);

    /**
     * Begins an empty list.
     *
     * @param spill null if the list must stay in memory
     * @param shownBytes the size of the run's earlier answers. A small list stays in memory all the same
     */
    DraftAnswers(Cells cells, @Nullable Spill spill, long shownBytes) {
        this.cells = cells;
        this.spill = spill;
        // A file is lost with its leader, so it takes only what a reply cannot. A read can be repeated, and a pop
        // cannot.
        long memoryBytes = spill == null ? 0 : spill.memoryBytes;
        long replyBytes = Math.min(memoryBytes / 3 * (cells.isReadOnly ? 2 : 4), cells.bounds.answerBytes() / 3 * 2L);
        this.maxBytes = Math.max(replyBytes - shownBytes, memoryBytes / 256);
    }

    @Override
    public void add(Answer element) {
        count++;
        if (spilled != null) {
            write(spilled, element);
            return;
        }
        elements.add(element);
        if (cells.bounds.isWide()) {
            long bytes = Answer.heapBytes(element);
            heapBytes += bytes;
            sizeBytes += Answer.sizeBytes(element);
            wireBytes += leastWireBytes(element);
            cells.keepForCommand(bytes);
        }
        if (spill != null
                && (sizeBytes > maxBytes || heapBytes > 3 * maxBytes)
                && wireBytes > spill.unspillableBytes()) {
            SpilledAnswer file = spill.answer();
            firstPart = file.size();
            spilled = file;
            elements.forEach(each -> write(file, each));
            elements.clear();
            cells.keepForCommand(-heapBytes);
        }
    }

    /** The answer takes at least so many bytes in either version of RESP. */
    static long leastWireBytes(Answer answer) {
        List<Answer> elements = answer instanceof Answer.Array it
                ? it.elements()
                : answer instanceof Answer.Members it
                        ? it.elements()
                        : answer instanceof Answer.Pairs it ? it.elements() : List.of();
        long bytes = answer instanceof Answer.Bulk
                ? Answer.sizeBytes(answer)
                : answer instanceof Answer.Int(long value)
                        ? 3 + Long.toString(value).length()
                        : 3;
        for (Answer element : elements) {
            bytes += leastWireBytes(element);
        }
        return bytes;
    }

    private void write(SpilledAnswer file, Answer element) {
        if (Answer.write(element, part).size()
                >= Math.min(MAX_PART_BYTES, Objects.requireNonNull(spill).memoryBytes / 4)) {
            file.add(part.toBytes());
            part = new WireWriter();
        }
    }

    @Override
    public Answer array() {
        return spilled == null ? Answer.array(elements) : streamed(spilled, '*');
    }

    @Override
    public Answer members() {
        return spilled == null ? new Answer.Members(elements) : streamed(spilled, '~');
    }

    @Override
    public Answer pairs() {
        return spilled == null ? new Answer.Pairs(elements) : streamed(spilled, '%');
    }

    private Answer streamed(SpilledAnswer file, char type) {
        if (part.size() > 0) {
            file.add(part.toBytes());
        }
        return new Answer.Streamed(type, count, 0, cells.pages.hiddenBucket(), Long.MAX_VALUE, file.endList(firstPart));
    }
}
