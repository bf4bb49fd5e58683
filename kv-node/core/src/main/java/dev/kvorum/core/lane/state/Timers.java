package dev.kvorum.core.lane.state;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Times at which an operation has to be checked again. Timers of operations that have ended are ignored. */
public final class Timers {

    /** Why a timer was set for an operation. */
    public enum Cause {
        DEADLINE,
        /** The deadline of a forwarded request. It is later than the others, which would be strays in its queue. */
        GRACE,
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

    private final EnumMap<Cause, TimerQueue> byCause = new EnumMap<>(Cause.class);
    private final List<TimerQueue> queues = new ArrayList<>();

    /**
     * The few timers that a {@link TimerQueue} refused, because they are due much earlier than those set before them.
     */
    private final PriorityQueue<Timer> strays = new PriorityQueue<>();

    private long order;

    Timers() {
        for (Cause cause : Cause.values()) {
            byCause.put(cause, new TimerQueue(cause));
        }
        queues.addAll(byCause.values());
    }

    public void at(long atMs, long operationId, Cause cause) {
        if (!Objects.requireNonNull(byCause.get(cause)).offer(atMs, ++order, operationId)) {
            strays.add(new Timer(atMs, order, operationId, cause));
        }
    }

    /** Takes the earliest timer that is due. Timers of the same time come in the order in which they were set. */
    public @Nullable Timer due(long nowMs) {
        Timer first = strays.peek();
        TimerQueue source = null;
        for (TimerQueue queue : queues) {
            Timer next = queue.peek(nowMs);
            if (next != null && (first == null || next.compareTo(first) < 0)) {
                first = next;
                source = queue;
            }
        }
        if (source == null) {
            return first != null && first.atMs() <= nowMs ? strays.poll() : null;
        }
        source.remove();
        return first;
    }
}
