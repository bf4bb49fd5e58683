package dev.kvorum.core.consensus.log;

import java.util.List;

/**
 * The Raft data that a starting replica finds on its disk.
 *
 * @param applied the log position and configuration that were stored with the applied state; {@link Mark#start} in a
 *     new replica
 * @param entries the log in order, without gaps; may begin anywhere up to the entry after {@code applied}
 */
public record Saved(HardState hardState, Mark applied, List<Entry> entries) {

    public Saved {
        entries = List.copyOf(entries);
    }

    /**
     * The data with which a new replica starts.
     *
     * @param founding the founding voters; {@link Configuration#NONE} in a replica that joins a group later
     */
    public static Saved nothing(Configuration founding) {
        return new Saved(HardState.NEW, Mark.start(founding), List.of());
    }
}
