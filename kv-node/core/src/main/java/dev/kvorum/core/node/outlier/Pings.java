package dev.kvorum.core.node.outlier;

/** The last half minute of datagrams to one node: which were lost, and how long the others took. */
final class Pings {

    private static final int KEPT = 300;
    private static final int RECENT = 60;
    private static final long ANSWERED = Long.MIN_VALUE;

    /** No healthy link takes longer, so a node that starts during a fault does not take it for the usual state. */
    private static final int MAX_USUAL_MS = 200;

    private final long[] sentMs = new long[KEPT];
    private final long[] tripsMs = new long[3];
    private long usualMs = MAX_USUAL_MS;
    private long sent;
    private long answers;
    private long lastAnswered;
    private long excused;

    /** Returns the number of the new ping. */
    long onSent(long nowMs) {
        sentMs[(int) (++sent % KEPT)] = nowMs;
        return sent;
    }

    boolean isKnown(long number) {
        return number > Math.max(0, sent - KEPT) && number <= sent;
    }

    void onAnswer(long nowMs, long number, int heldMs) {
        if (!isAnswered(number)) {
            long tripMs = Math.max(0, nowMs - heldMs - sentMs[(int) (number % KEPT)]);
            sentMs[(int) (number % KEPT)] = ANSWERED;
            tripsMs[(int) (answers++ % tripsMs.length)] = tripMs;
            usualMs = Math.min(usualMs, tripMs);
            lastAnswered = Math.max(lastAnswered, number);
        }
    }

    /** A distant zone is slow from the start, and so has no delay. */
    int delayMs() {
        return Math.clamp(Math.min(tripsMs[0], Math.min(tripsMs[1], tripsMs[2])) - usualMs, 0, Integer.MAX_VALUE);
    }

    int lost() {
        return lostAfter(sent - RECENT);
    }

    /** The same, or the longer average if that is higher. Where all links lose packets, one is often lucky. */
    int usuallyLost() {
        return Math.max(lost(), lostAfter(Math.max(excused, sent - KEPT)) * RECENT / KEPT);
    }

    /** Leaves the pings so far out of that average, because a node that has stepped back explains their loss. */
    void excuse() {
        excused = sent;
    }

    /** A run of losses counts as two at most, so that one partition or restart does not look like a bad link. */
    private int lostAfter(long first) {
        int lost = 0;
        for (long number = Math.max(0, first) + 1; number < lastAnswered; number++) {
            lost += !isAnswered(number) && (isAnswered(number - 1) || isAnswered(number - 2)) ? 1 : 0;
        }
        return lost;
    }

    private boolean isAnswered(long number) {
        return isKnown(number) && sentMs[(int) (number % KEPT)] == ANSWERED;
    }
}
