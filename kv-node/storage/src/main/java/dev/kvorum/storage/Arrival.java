package dev.kvorum.storage;

import java.util.Optional;

/** Whether this node has started over on an empty data directory, and the cluster has not registered that yet. */
public sealed interface Arrival {

    /**
     * The cluster need not be told of a new store. Either this store replaced no earlier data of the node, or the
     * cluster has registered it and {@link NodeStorage#forgetArrival} was called.
     */
    record Kept() implements Arrival {}

    /**
     * The node has started over on an empty store, and the cluster has yet to learn that. Usually {@link
     * NodeStorage#openAnew} has replaced lost or damaged data.
     *
     * @param former identifies the replaced data; empty if their id, or their count of node starts, could not be read
     *     from any file
     */
    record Anew(Optional<FormerVolume> former) implements Arrival {}

    /**
     * Identifies the earlier content of the data directory, which an empty store has replaced.
     *
     * @param boot one more than the number of times that the node started on the old data. Other nodes know only lower
     *     numbers. So this number proves to the cluster that its sender had the old files, or a copy of them
     */
    record FormerVolume(String volumeId, long boot) {}
}
