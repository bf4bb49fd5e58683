package dev.kvorum.core.node.lane;

import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the reads of one key and level that arrive at an event loop share their work. While one read is in flight, later
 * ones wait, and are then answered together by the <em>next</em> one. The one in flight may have looked at the replicas
 * before a write that their clients have seen acknowledged.
 *
 * <p>A key is tracked only from its second read within about {@value #CELLS} reads. So reads of many different keys pay
 * for one array cell and nothing else.
 */
final class SharedReads {

    /** After this long the next read begins anyway, so that one lost message does not hold up all readers of a key. */
    static final int PATIENCE_MS = 30;

    private static final int CELLS = 256;

    private static final ClientReply LATE =
            ClientReply.Failed.notApplied(ErrorCode.TIMEOUT, "the replicas of the key did not answer in time");

    /** Passes a read to its lane, which may answer within the call. */
    interface Submitter {
        void submit(long requestId, ClientRequest request);
    }

    private record Wanted(Key key, Levels levels) {}

    private record Reader(long id, ClientRequest request, long deadlineMs) {}

    /**
     * One read on its way.
     *
     * @param sharing the other readers that get its reply
     * @param waiting the readers that have come since it began
     */
    private record Flight(Wanted wanted, long begunMs, List<Reader> sharing, List<Reader> waiting) {}

    private final Submitter lanes;
    private final LaneLoop.Shell shell;
    private final int[] lastHashes = new int[CELLS];
    private final Map<Wanted, Flight> newest = new LinkedHashMap<>();
    private final LongMap<Flight> flights = new LongMap<>();
    private long saved;

    SharedReads(Submitter lanes, LaneLoop.Shell shell) {
        this.lanes = lanes;
        this.shell = shell;
    }

    /** How many reads were not passed to a lane, because they shared another. */
    long saved() {
        return saved;
    }

    /** Passes a request on, or lets it wait. Its id must be positive. */
    void ask(long nowMs, long requestId, ClientRequest request) {
        if (!request.isPlainRead() || request.timeoutMs() < 4 * PATIENCE_MS || !isRepeated(request.key())) {
            lanes.submit(requestId, request);
            return;
        }
        var wanted = new Wanted(request.key(), request.levels());
        var reader = new Reader(requestId, request, nowMs + request.timeoutMs());
        Flight flight = newest.get(wanted);
        if (flight == null) {
            begin(nowMs, wanted, reader, new ArrayList<>());
        } else {
            flight.waiting.add(reader);
        }
    }

    private boolean isRepeated(Key key) {
        int hash = key.hashCode();
        int cell = ((hash * 0x9E37_79B9) >>> 24) % CELLS;
        boolean isRepeated = lastHashes[cell] == hash;
        lastHashes[cell] = hash;
        return isRepeated;
    }

    /** Answers a request, and the reads that share it. A client may ask again while it is being answered. */
    void onReply(long nowMs, long requestId, ClientReply reply) {
        Flight flight = flights.size() == 0 ? null : flights.remove(requestId);
        shell.answer(requestId, reply);
        if (flight != null) {
            List.copyOf(flight.sharing).forEach(reader -> shell.answer(reader.id, reply));
            beginNext(nowMs, flight);
        }
    }

    /** A read that waits behind a long program gets more time, and so do those that share it. */
    void prolong(long requestId, int moreMs) {
        Flight flight = flights.get(requestId);
        if (flight != null) {
            flight.sharing.replaceAll(reader -> new Reader(reader.id, reader.request, reader.deadlineMs + moreMs));
        }
    }

    void onTick(long nowMs) {
        for (Flight flight : flights.inOrder()) {
            if (nowMs - flight.begunMs >= PATIENCE_MS) {
                endLate(nowMs, flight.sharing);
                beginNext(nowMs, flight);
            }
        }
    }

    private void endLate(long nowMs, List<Reader> readers) {
        List<Reader> late =
                readers.stream().filter(reader -> reader.deadlineMs <= nowMs).toList();
        readers.removeIf(reader -> reader.deadlineMs <= nowMs);
        late.forEach(reader -> shell.answer(reader.id, LATE));
    }

    /** The reader with the last deadline is sent, so that nobody fails for another's lack of time. */
    @SuppressWarnings("ReferenceEquality") // two flights of a key may have equal fields
    private void beginNext(long nowMs, Flight former) {
        if (newest.get(former.wanted) != former) {
            return;
        }
        newest.remove(former.wanted);
        List<Reader> readers = former.waiting;
        if (!readers.isEmpty()) {
            readers.sort(Comparator.comparingLong(Reader::deadlineMs));
            begin(nowMs, former.wanted, readers.removeLast(), readers);
        }
    }

    private void begin(long nowMs, Wanted wanted, Reader sent, List<Reader> sharing) {
        var flight = new Flight(wanted, nowMs, sharing, new ArrayList<>());
        newest.put(wanted, flight);
        flights.put(sent.id, flight);
        saved += sharing.size();
        lanes.submit(sent.id, sent.request.withTimeoutMs((int) Math.max(0, sent.deadlineMs - nowMs)));
    }
}
