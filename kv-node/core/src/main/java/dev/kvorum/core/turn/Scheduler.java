package dev.kvorum.core.turn;

import dev.kvorum.core.request.ClientRequest;

/** Shares the time of a lane's event loop. The lane asks it within a step, before it runs a program. */
public interface Scheduler {

    /** Whether this turn of the event loop has time for another program. */
    boolean hasTime();

    /** Whether this turn has lasted so long that the present program should leave the event loop. */
    default boolean isOverdue() {
        return false;
    }

    /** Asks for the input {@code Resumed} with this id in a later turn. Requests may overtake each other. */
    void resumeLater(long id, ClientRequest request);
}
