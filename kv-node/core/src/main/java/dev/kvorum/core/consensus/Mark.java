package dev.kvorum.core.consensus;

/**
 * Says which part of the log an applied state contains: the position of the last applied entry, and the group
 * configuration in force there. The shell (the server or the simulator) stores the mark in the same atomic batch as the
 * state, and every snapshot carries one. A replica that has the state at a mark no longer needs the log up to it
 * (dissertation, chapter 5).
 */
public record Mark(Position position, Configuration configuration) {

    /**
     * The mark of a replica that has applied no entries.
     *
     * @param founding the founding voters; {@link Configuration#NONE} in a replica that joins a group later
     */
    public static Mark start(Configuration founding) {
        return new Mark(Position.START, founding);
    }

    public long index() {
        return position.index();
    }
}
