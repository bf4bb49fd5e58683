package dev.kvorum.core.node.connection;

import dev.kvorum.core.node.connection.KeyOrder.Former;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of a connection's requests across the keys of buckets with {@code crossSlot}. They pass it before
 * they enter the {@link KeyOrder}, so a bucket's {@code pipelineOrder} may change while some are pending.
 */
final class ConnectionOrder {
    /** What a request waits for. */
    enum Place {
        /** All earlier requests. The later ones wait for it. */
        FIXED,
        /** The earlier requests with a fixed place, and those on its keys. */
        BY_KEY
    }

    private record Waiting(Place place, KeyOrder.Turn turn, Consumer<KeyOrder.Turn> entry) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(0);
    private Place runningPlace = Place.BY_KEY;
    private Former former = Former.ANSWERED;
    private boolean isBeginning;
    private int running;

    /** The last request that waits, if the next one may travel with it. */
    KeyOrder.@Nullable Turn last() {
        Waiting last = waiting.peekLast();
        return last == null || last.place != Place.FIXED ? null : last.turn;
    }

    /** Counts a request as begun, unless it has to wait. The caller must then {@link #await} its place. */
    boolean take(Place place) {
        if (!waiting.isEmpty() || !isFree(place)) {
            return false;
        }
        running++;
        runningPlace = place;
        return true;
    }

    /** The {@code entry} passes the turn on to the order of its keys. */
    void await(Place place, KeyOrder.Turn turn, Consumer<KeyOrder.Turn> entry) {
        waiting.add(new Waiting(place, turn, entry));
        beginDue();
    }

    /** A request has ended, and has released its keys. */
    void pass(Former ended) {
        running--;
        former = ended;
        beginDue();
    }

    private boolean isFree(Place place) {
        return running == 0 || (place == Place.BY_KEY && runningPlace == Place.BY_KEY);
    }

    /** A request may end at once, so a loop takes the place of a recursion as deep as the pipeline. */
    private void beginDue() {
        if (isBeginning) {
            return;
        }
        isBeginning = true;
        try {
            while (!waiting.isEmpty() && isFree(waiting.element().place)) {
                Waiting next = waiting.remove();
                running++;
                runningPlace = next.place;
                Former before = former;
                next.entry.accept(onKeys -> next.turn.begin(before == Former.ANSWERED ? onKeys : before));
            }
        } finally {
            isBeginning = false;
        }
    }
}
