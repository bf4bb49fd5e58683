package dev.kvorum.core.consensus.log;

/**
 * Says how much of the Raft log an applied state reflects: the position of the last applied entry, and the group
 * configuration in force there. The mark is stored in the same atomic batch as the state, and every snapshot carries
 * one. A replica that has the state no longer needs the log up to the mark (Raft dissertation, chapter 5).
 */
public record Mark(Position position, Configuration configuration) {

    /**
     * The log position and group configuration of a replica that has applied no entries yet.
     *
     * @param founding the group's initial voters; {@link Configuration#NONE} in a replica that joins a group later
     */
    public static Mark start(Configuration founding) {
        return new Mark(Position.START, founding);
    }

    public long index() {
        return position.index();
    }
}
