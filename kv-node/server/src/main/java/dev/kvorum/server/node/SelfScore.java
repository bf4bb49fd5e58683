package dev.kvorum.server.node;

import dev.kvorum.core.membership.packet.Vitals;

/**
 * The score of a node, in per cent: 100 is healthy. It is computed from the longest delay of the node's event loops and
 * disk.
 */
final class SelfScore {

    /**
     * The longest delay of an event loop or a disk sync that does not lower the node's score. By default, other nodes
     * wait twice as long for the answer to a probe.
     */
    static final long WELL_MS = 250;

    private static final int STEP = 20;

    private SelfScore() {}

    /**
     * Computes the score from the longest delay of the node's event loops and disk. The score is 100 up to
     * {@link #WELL_MS}, and 20 less for each doubling of the delay. The steps are large because each change is sent to
     * all members.
     */
    static int of(long slowestMs) {
        int score = Vitals.HEALTHY;
        for (long limitMs = WELL_MS; limitMs < slowestMs && score > 0; limitMs *= 2) {
            score -= STEP;
        }
        return score;
    }
}
