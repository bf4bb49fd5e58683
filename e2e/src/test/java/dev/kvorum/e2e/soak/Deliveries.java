package dev.kvorum.e2e.soak;

import java.util.BitSet;

/** What has become of each job of a queue, in three bits. Thread-safe. */
final class Deliveries {

    private final BitSet acknowledged = new BitSet();
    private final BitSet refused = new BitSet();
    private final BitSet delivered = new BitSet();
    private int last;

    synchronized int next() {
        return ++last;
    }

    synchronized void onAcknowledged(int job) {
        acknowledged.set(job);
    }

    synchronized void onRefused(int job) {
        refused.set(job);
    }

    /** A consumer reports a job once, however often it reads it while it holds it. */
    synchronized void onDelivered(int job) {
        if (delivered.get(job) || job > last) {
            throw new AssertionError("job " + job + (job > last ? " was never added" : " was delivered twice"));
        }
        delivered.set(job);
    }

    /** Call it when the queue is empty. */
    synchronized void assertComplete() {
        BitSet lost = (BitSet) acknowledged.clone();
        lost.andNot(delivered);
        BitSet unwanted = (BitSet) refused.clone();
        unwanted.and(delivered);
        if (!lost.isEmpty() || !unwanted.isEmpty()) {
            throw new AssertionError("lost are the jobs " + lost + ", and delivered although refused " + unwanted);
        }
    }
}
