package dev.kvorum.core.overload;

import dev.kvorum.core.request.ClientReply;

/**
 * Tracks one client's unanswered requests for the {@link Gate}. A client is an HTTP request, or a Redis protocol
 * connection with all its commands. A client that already waits for an answer is slowed down instead of refused. Its
 * replies leave in order, so a refusal could not reach it at once anyway.
 */
public final class Caller {

    private static final int PARTS = 16;

    /** While the queue is long, a command keeps at most its share of so many keys in flight. */
    private static final int SHARED_KEYS = 1_024;

    private final Gate gate;
    private long begunBytes;
    private long reservedBytes;
    private boolean isSuspended;

    public Caller(Gate gate) {
        this.gate = gate;
    }

    /** Asks for admission of the next command. If this returns false, answer the client with {@link Gate#REFUSAL}. */
    public boolean admit(long nowMs) {
        return begunBytes > 0 || gate.admits(nowMs);
    }

    /**
     * Whether this client's next pipelined command has to wait because of load. True only while the client has a
     * request in flight, so ask again after the next answer.
     */
    public boolean holdsNextCommand() {
        return begunBytes > 0 && gate.holdsBack(begunBytes);
    }

    /**
     * Whether the next key of an admitted multi-key command has to wait. While many requests are unanswered, only a
     * sixteenth of the command's keys are in flight. Otherwise a flood of such commands would block the event loops
     * until the nodes consider each other dead.
     */
    public boolean holdsNextKey(int keysInFlight, int keys) {
        return (PARTS * keysInFlight >= keys || (gate.clients() - 1L) * keysInFlight >= SHARED_KEYS) && gate.isLong();
    }

    /** Adds an admitted request to the queue of unanswered requests, with the size that {@link Gate#bytesOf} gives. */
    public void begin(int bytes) {
        resize(begunBytes + bytes, reservedBytes);
    }

    /**
     * Removes a request that was just answered from the event loop's total of unanswered requests; {@code bytes} is the
     * size that was passed to {@link #begin}.
     */
    public void answered(long nowMs, int bytes, ClientReply reply) {
        if (reply.failure() == null) {
            end(nowMs, bytes);
        } else {
            fail(nowMs, bytes);
        }
    }

    /**
     * Removes a successful request from the event loop's total of unanswered requests, and counts it towards the
     * measured throughput.
     */
    void end(long nowMs, int bytes) {
        gate.onAnswered(nowMs, bytes);
        resize(begunBytes - bytes, reservedBytes);
    }

    /**
     * Removes a failed request from the event loop's total of unanswered requests. It is not counted as throughput. The
     * admission limit grows with throughput, so quick failures would otherwise let in even more load.
     */
    void fail(long nowMs, int bytes) {
        gate.onAnswered(nowMs, 0);
        resize(begunBytes - bytes, reservedBytes);
    }

    /**
     * Reserves room in the event loop's request queue for the rest of a multi-key command, whose keys are submitted a
     * few at a time. Replaces the previous reservation.
     */
    public void reserve(long bytes) {
        resize(begunBytes, bytes);
    }

    /** Takes this client's requests out of the queue, because they wait only for the client. Returns their size. */
    public long suspend() {
        gate.resize(queuedBytes(), 0);
        isSuspended = true;
        return begunBytes;
    }

    public void resume() {
        gate.resize(queuedBytes(), begunBytes + reservedBytes);
        isSuspended = false;
    }

    private long queuedBytes() {
        return isSuspended ? 0 : begunBytes + reservedBytes;
    }

    private void resize(long begun, long reserved) {
        long formerBytes = queuedBytes();
        begunBytes = begun;
        reservedBytes = reserved;
        gate.resize(formerBytes, queuedBytes());
    }
}
