package dev.kvorum.core.overload;

import dev.kvorum.core.request.ClientReply;

/**
 * One client's part of the queue behind a {@link Gate}: an HTTP request, or a RESP connection with all its commands. A
 * client that already waits for an answer is slowed down instead of refused. Its replies leave in order, so a refusal
 * could not reach it at once anyway.
 */
public final class Caller {

    private static final int PARTS = 16;

    private final Gate gate;
    private long begunBytes;
    private long reservedBytes;

    public Caller(Gate gate) {
        this.gate = gate;
    }

    /** Asks for admission of the next command. If this returns false, the client is owed {@link Gate#REFUSAL}. */
    public boolean admit(long nowMs) {
        return begunBytes > 0 || gate.admits(nowMs);
    }

    /** Whether the next command has to wait. True only while this client has an answer to come: ask again then. */
    public boolean holdsNextCommand() {
        return begunBytes > 0 && gate.holdsBack(begunBytes);
    }

    /**
     * Like {@link #holdsNextCommand}, for the next key of an admitted command. In a long queue a command runs in parts.
     * Otherwise a flood of such commands would keep the loops busy for so long that the nodes take each other for dead.
     */
    public boolean holdsNextKey(int keysInFlight, int keys) {
        return PARTS * keysInFlight >= keys && gate.isLong();
    }

    /** Counts a request of an admitted command, with the size that {@link Gate#bytesOf} gives. */
    public void begin(int bytes) {
        resize(begunBytes + bytes, reservedBytes);
    }

    /** A request of this size got this answer. */
    public void answered(long nowMs, int bytes, ClientReply reply) {
        if (reply.failure() == null) {
            end(nowMs, bytes);
        } else {
            fail(nowMs, bytes);
        }
    }

    /** A request of this size was carried out. */
    void end(long nowMs, int bytes) {
        gate.onAnswered(nowMs, bytes);
        resize(begunBytes - bytes, reservedBytes);
    }

    /** A request of this size has failed. It adds nothing to the rate, or quick failures would raise the limit. */
    void fail(long nowMs, int bytes) {
        gate.onAnswered(nowMs, 0);
        resize(begunBytes - bytes, reservedBytes);
    }

    /** Sets how many bytes count for the keys of an admitted command whose requests have not begun. */
    public void reserve(long bytes) {
        resize(begunBytes, bytes);
    }

    private void resize(long begun, long reserved) {
        gate.resize(begunBytes + reservedBytes, begun + reserved);
        begunBytes = begun;
        reservedBytes = reserved;
    }
}
