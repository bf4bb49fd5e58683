package dev.kvorum.core.membership;

import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The timeout after which a suspected member is declared dead. It is long while only one node suspects the member, and
 * shrinks with each further node that does. The formula is from the Lifeguard paper (section 4.B): {@code most − (most
 * − least) · log(C + 1) / log(K + 1)}, with C further nodes so far and K expected.
 */
final class Suspicion {

    private final List<NodeId> accusers = new ArrayList<>();
    private final long leastMs;
    private final long mostMs;
    private final int expected;
    private long startMs;

    /**
     * Starts the timeout for a member that the node {@code accuser} suspects.
     *
     * @param expected how many further nodes must suspect the member for the timeout to shrink to {@code leastMs}; 0
     *     when the cluster has no further nodes
     */
    Suspicion(long startMs, long leastMs, long mostMs, int expected, NodeId accuser) {
        this.startMs = startMs;
        this.leastMs = leastMs;
        this.mostMs = mostMs;
        this.expected = expected;
        accusers.add(accuser);
    }

    /**
     * Counts one more node that suspects the member, which shortens the timeout. Returns false if that node was counted
     * before, or if the timeout is at its minimum already.
     */
    boolean confirm(NodeId accuser) {
        if (confirmations() >= expected || accusers.contains(accuser)) {
            return false;
        }
        accusers.add(accuser);
        return true;
    }

    int confirmations() {
        return accusers.size() - 1;
    }

    long deadlineMs() {
        if (expected == 0) {
            return startMs + leastMs;
        }
        long shrunk = (mostMs - leastMs) * log2(confirmations() + 1) / log2(expected + 1);
        return startMs + Math.max(leastMs, mostMs - shrunk);
    }

    /**
     * Extends the suspected member's deadline by the time for which this node was paused. If this node learned of the
     * suspicion only after the pause, the timeout starts now.
     */
    void putOff(long nowMs, long gapMs) {
        startMs = Math.min(nowMs, startMs + gapMs);
    }

    /** The base-2 logarithm of a number from 1 to 2^20, in units of 1/1024. Computed by repeated squaring. */
    static long log2(int value) {
        int whole = 31 - Integer.numberOfLeadingZeros(value);
        long mantissa = ((long) value << 20) >> whole;
        long result = whole;
        for (int bit = 0; bit < 10; bit++) {
            mantissa = (mantissa * mantissa) >> 20;
            result <<= 1;
            if (mantissa >= 2L << 20) {
                mantissa >>= 1;
                result |= 1;
            }
        }
        return result;
    }
}
