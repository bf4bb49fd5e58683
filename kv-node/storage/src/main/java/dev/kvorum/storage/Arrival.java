package dev.kvorum.storage;

import java.util.Optional;

/** Whether this node has started over on an empty data directory, and the cluster has not registered that yet. */
public sealed interface Arrival {

    /**
     * There is nothing to register: the data directory began empty, or {@link NodeStorage#forgetArrival} was called.
     */
    record Kept() implements Arrival {}

    /**
     * The node's data began anew, and the cluster has yet to learn that. Usually {@link NodeStorage#openAnew} has
     * replaced lost or damaged data by an empty store.
     *
     * @param former identifies the replaced data; empty when no file told their id, or how often a node had started on
     *     them
     */
    record Anew(Optional<FormerVolume> former) implements Arrival {}

    /**
     * Identifies the earlier content of the data directory, which an empty store has replaced.
     *
     * @param boot one more than the number of times that the node started on the old data. Other nodes were told only
     *     lower numbers, so knowing this one shows that a process had those files, or a copy of them
     */
    record FormerVolume(String volumeId, long boot) {}
}
