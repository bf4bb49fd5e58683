package dev.kvorum.server.door;

import dev.kvorum.core.redis.Answer;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.memory.ObjectSize;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Lets admitted requests wait in line while those in flight may fill the heap with stored objects. A request of a few
 * bytes loads its key with all siblings, up to 512 KiB, which the gate cannot know. While objects are small, nothing
 * waits. Used by the thread of one event loop.
 */
public final class PacedRequests implements Requests {

    private static final ClientReply TOO_LATE = ClientReply.Failed.notApplied(
            ErrorCode.TIMEOUT, "the request waited all its time behind requests for large values");

    private record Waiting(ClientRequest request, ReplySink sink, long sinceMs) {}

    private final long mostBytes;
    private final ObjectSize objects;
    private final LongSupplier clockMs;
    private final Requests next;
    private final ArrayDeque<Waiting> line = new ArrayDeque<>();
    private long inFlight;
    private boolean beginning;

    /**
     * Creates the line of one event loop.
     *
     * @param mostBytes how much the objects of this loop's requests in flight may take together
     */
    public PacedRequests(long mostBytes, ObjectSize objects, LongSupplier clockMs, Requests next) {
        this.mostBytes = mostBytes;
        this.objects = objects;
        this.clockMs = clockMs;
        this.next = next;
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        if (line.isEmpty() && hasRoom(request)) {
            begin(request, sink);
        } else {
            line.add(new Waiting(request, sink, clockMs.getAsLong()));
        }
    }

    private boolean hasRoom(ClientRequest request) {
        return inFlight == 0 || (inFlight + request.operation().weight()) * objects.expectedBytes() <= mostBytes;
    }

    private void begin(ClientRequest request, ReplySink sink) {
        int weight = request.operation().weight();
        inFlight += weight;
        next.submit(request, reply -> {
            inFlight -= weight;
            note(reply);
            try {
                sink.reply(reply);
            } finally {
                beginWaiting();
            }
        });
    }

    private void note(ClientReply reply) {
        switch (reply) {
            case ClientReply.Value value -> objects.note(value.object().valueBytes());
            case ClientReply.Written written -> objects.note(written.result().loadedBytes());
            case ClientReply.Answered answered -> objects.note(Math.toIntExact(Answer.sizeBytes(answered.answer())));
            case ClientReply.Ran ran -> ran.steps().forEach(this::note);
            case ClientReply.ConditionFailed failed ->
                objects.note(failed.object().valueBytes());
            case ClientReply.Failed failed -> {}
        }
    }

    /** A request may be answered at once. Beginning the next in a loop keeps a long line from overflowing the stack. */
    private void beginWaiting() {
        if (beginning) {
            return;
        }
        beginning = true;
        while (!line.isEmpty() && hasRoom(line.element().request())) {
            beginOrFail(line.remove());
        }
        beginning = false;
    }

    private void beginOrFail(Waiting waiting) {
        long leftMs = waiting.request().timeoutMs() - (clockMs.getAsLong() - waiting.sinceMs());
        try {
            if (leftMs > 0) {
                begin(waiting.request().withTimeoutMs((int) leftMs), waiting.sink());
            } else {
                waiting.sink().reply(TOO_LATE);
            }
        } catch (Throwable bug) {
            DoorBugs.log("a client whose request has waited", bug);
        }
    }
}
