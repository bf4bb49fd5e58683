package dev.kvorum.core.shard;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Times at which an operation has to be checked again. Timers of operations that have ended are ignored. */
public final class Timers {

    /** Why the operation has to be checked. */
    public enum Cause {
        DEADLINE,
        HEDGE,
        HOLD,
        RETRY
    }

    public record Timer(long atMs, long order, long operationId, Cause cause) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer that) {
            int byTime = Long.compare(atMs, that.atMs);
            return byTime != 0 ? byTime : Long.compare(order, that.order);
        }
    }

    private final PriorityQueue<Timer> queue = new PriorityQueue<>();
    private long order;

    public void at(long atMs, long operationId, Cause cause) {
        queue.add(new Timer(atMs, order++, operationId, cause));
    }

    public @Nullable Timer due(long nowMs) {
        Timer next = queue.peek();
        return next != null && next.atMs() <= nowMs ? queue.poll() : null;
    }
}
