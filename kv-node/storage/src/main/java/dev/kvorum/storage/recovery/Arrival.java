package dev.kvorum.storage.recovery;

import java.util.Optional;

/** Whether this node has started over on a new volume, and the cluster has not registered that yet. */
public sealed interface Arrival {

    /**
     * The normal case: the cluster has no loss of this node's data to learn of. Either the node never started over on
     * an empty store, or the cluster has registered that and the node has cleared its flag with {@code
     * NodeStorage.forgetArrival}.
     */
    record Kept() implements Arrival {}

    /**
     * The node has started over on an empty store, and the cluster has yet to learn that. Usually {@code
     * NodeStorage.openAnew} has replaced lost or damaged data.
     *
     * @param former identifies the replaced data; empty if their id, or their count of starts, could not be read from
     *     any file
     */
    record Anew(Optional<FormerVolume> former) implements Arrival {}

    /**
     * Identifies the former volume, which an empty store has replaced.
     *
     * @param boot one more than the number of times that the node started on the old data.
     */
    record FormerVolume(String volumeId, long boot) {}
}
