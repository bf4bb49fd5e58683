package dev.kvorum.core.membership;

import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * How long a suspect has time to refute: long while a single node accuses it, shorter with each further accuser. The
 * formula is Lifeguard's (section 4.B), {@code most − (most − least) · log(C + 1) / log(K + 1)}, with C further
 * accusers so far and K expected.
 */
final class Suspicion {

    private final List<NodeId> accusers = new ArrayList<>();
    private final long leastMs;
    private final long mostMs;
    private final int expected;
    private long startMs;

    /**
     * @param expected the number of further accusers after which only {@code leastMs} remains; 0 when no other node
     *     could accuse the member
     */
    Suspicion(long startMs, long leastMs, long mostMs, int expected, NodeId accuser) {
        this.startMs = startMs;
        this.leastMs = leastMs;
        this.mostMs = mostMs;
        this.expected = expected;
        accusers.add(accuser);
    }

    /**
     * Counts a further accuser. Returns false if that node was counted before, or if as many as expected have accused
     * already.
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
     * Gives the suspect back the time in which this node was paused. If the suspicion came from a packet that was read
     * only after the pause, the suspect's time starts now.
     */
    void putOff(long nowMs, long gapMs) {
        startMs = Math.min(nowMs, startMs + gapMs);
    }

    /** The base-2 logarithm of a number from 1 to 2^20, in 1/1024, by repeated squaring. */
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
