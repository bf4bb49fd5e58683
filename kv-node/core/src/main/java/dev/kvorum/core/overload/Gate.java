package dev.kvorum.core.overload;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;

/**
 * Admits or refuses the client requests of one event loop. Normally it admits all, because a burst or the failure of
 * another node makes a long queue that soon empties by itself. When many clients wait and the queue is full or stays
 * slow, the gate sheds load: it keeps the queue short and refuses the rest at once.
 *
 * <p>Used only by the thread of its loop. Other threads may read the figures, and may see slightly old values.
 */
public final class Gate {

    /** Added to the size of each request's key and value, to account for the objects and messages that it causes. */
    public static final int REQUEST_BYTES = 1_024;

    /**
     * Load shedding ends after this time at the latest. A few clients that retry immediately cause as many refusals as
     * a real overload. Only admitting all requests again shows whether the overload is over.
     */
    public static final int SHEDDING_MS = 8_000;

    /**
     * For this long after load shedding has ended, it restarts at lower thresholds: a quarter of the waiting clients,
     * and half of the queueing delay.
     */
    public static final int WARY_MS = 2_000;

    /** The answer to a request that was not admitted. RESP has no field for the retry delay, so the text repeats it. */
    public static final Failed REFUSAL =
            new Failed(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED, "too many requests wait; retry after 200 ms", 200);

    private static final int WINDOW_MS = 100;

    /**
     * The queue of unanswered requests counts as slow if it needs this long to empty: half of a request's default
     * timeout.
     */
    private static final int SLOW_MS = 1_000;

    /**
     * For how many measuring windows in a row the queue must be slow before load is shed. That is longer than requests
     * wait for a failed node, so one failure does not count as overload.
     */
    private static final int PATIENCE_WINDOWS = 30;

    /**
     * While load is shed, the refusals are reviewed after this many measuring windows of 100 ms. If less than a tenth
     * of the requests were refused, shedding ends at once instead of lasting the full {@link #SHEDDING_MS}.
     */
    private static final int REVIEW_WINDOWS = 10;

    private final GateConfig config;
    private final Flow flow = new Flow();
    private long clockMs;
    private long windowSinceMs;
    private long sheddingUntilMs;
    private int clients;
    private int slowWindows;
    private int windowsSinceReview;
    private long askedSinceReview;
    private long refusedAtReview;
    private long refused;

    public Gate(GateConfig config, long nowMs) {
        this.config = config;
        this.clockMs = nowMs;
        this.windowSinceMs = nowMs;
        this.sheddingUntilMs = nowMs - WARY_MS;
    }

    /**
     * The size that the gate charges for a request until it is answered: its key, its value and a fixed overhead. Load
     * is measured in bytes because large values cost more memory and time than small ones. A program pays the
     * overhead for each step.
     */
    public static int bytesOf(byte[] key, Operation operation) {
        return Math.clamp(
                (long) REQUEST_BYTES * operation.weight() + key.length + operation.sizeBytes(), 0, Integer.MAX_VALUE);
    }

    /** The number of clients that wait for answers. */
    public int clients() {
        return clients;
    }

    public long queuedBytes() {
        return flow.queuedBytes();
    }

    /** How often a client was refused. */
    public long refused() {
        return refused;
    }

    public boolean isShedding(long nowMs) {
        return nowMs < sheddingUntilMs;
    }

    /**
     * The current limit for the total size of unanswered requests, in bytes. Normally this is the large size at which
     * load shedding may begin. Once it has begun, the limit is lower, to keep latency short. Above it, requests are
     * refused unless their client already has one in flight.
     */
    public long limitBytes(long nowMs) {
        return isShedding(nowMs)
                ? Math.clamp(flow.targetBytes(), config.leastBytes(), config.pipelineBytes())
                : config.queueBytes();
    }

    /** Whether to admit a client that has no request in flight. Starts shedding load if the loop is overloaded. */
    boolean admits(long nowMs) {
        advance(nowMs);
        if (!isShedding(clockMs) && isOverloaded()) {
            sheddingUntilMs = clockMs + SHEDDING_MS;
            beginReview();
        }
        askedSinceReview++;
        boolean refuses = isAboveTightLimit();
        refused += refuses ? 1 : 0;
        return !refuses;
    }

    /**
     * Whether a pipelining client must wait for an answer before its next command is started.
     *
     * @param ownBytes the total size of that client's unanswered requests
     */
    boolean holdsBack(long ownBytes) {
        // When the byte budget for pipelined requests is used up, delay only clients that use more than an equal share
        // of it. Otherwise one huge command would stop all other clients from pipelining.
        boolean exceedsShare =
                queuedBytes() >= config.pipelineBytes() && ownBytes >= config.pipelineBytes() / config.clients();
        return exceedsShare || isCrowded() || isAboveTightLimit();
    }

    boolean isLong() {
        return queuedBytes() >= config.pipelineBytes() / 4;
    }

    private boolean isCrowded() {
        return clients > config.clients() && queuedBytes() >= config.pipelineBytes();
    }

    /**
     * Records that the size of one client's unanswered requests has changed. A client counts as waiting while that size
     * is above zero.
     */
    void resize(long fromBytes, long toBytes) {
        flow.add(toBytes - fromBytes);
        if (fromBytes == 0 && toBytes > 0) {
            clients++;
        } else if (fromBytes > 0 && toBytes == 0) {
            clients--;
        }
    }

    void onAnswered(long nowMs, int carriedOutBytes) {
        advance(nowMs);
        flow.countAnswered(carriedOutBytes);
    }

    private boolean isAboveTightLimit() {
        return isShedding(clockMs) && queuedBytes() >= limitBytes(clockMs);
    }

    private boolean isOverloaded() {
        boolean isFull = queuedBytes() >= config.queueBytes();
        if (clients >= config.clients() && (isFull || slowWindows >= PATIENCE_WINDOWS)) {
            return true;
        }
        return isWary() && 4 * clients >= config.clients() && flow.takesLongerThan(SLOW_MS / 2);
    }

    private boolean isWary() {
        return clockMs < sheddingUntilMs + WARY_MS;
    }

    /**
     * Advances the clock, and ends the measuring window if it is over. A pause of the event loop counts as one window,
     * however long it was. Load is shed only after several slow windows, so one pause cannot cause that.
     */
    private void advance(long nowMs) {
        if (nowMs > clockMs) {
            flow.pass(nowMs - clockMs);
            clockMs = nowMs;
            if (nowMs - windowSinceMs >= WINDOW_MS) {
                endWindow();
            }
        }
    }

    private void endWindow() {
        boolean many = clients >= config.clients();
        if (!isWary()) {
            flow.learnLatency();
        }
        flow.endWindow(clockMs - windowSinceMs);
        windowSinceMs = clockMs;
        slowWindows = many && flow.takesLongerThan(SLOW_MS) ? slowWindows + 1 : 0;
        if (isShedding(clockMs) && ++windowsSinceReview == REVIEW_WINDOWS) {
            if (10 * (refused - refusedAtReview) < askedSinceReview) {
                sheddingUntilMs = clockMs;
            }
            beginReview();
        }
    }

    private void beginReview() {
        windowsSinceReview = 0;
        askedSinceReview = 0;
        refusedAtReview = refused;
    }
}
