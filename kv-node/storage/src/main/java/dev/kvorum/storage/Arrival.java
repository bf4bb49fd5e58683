package dev.kvorum.storage;

import java.util.Optional;

/** Whether the cluster still has to learn that this volume has replaced another one of the same node. */
public sealed interface Arrival {

    /**
     * Nothing to tell: the volume was created in an empty directory, or {@link NodeStorage#forgetArrival} was called.
     */
    record Kept() implements Arrival {}

    /**
     * The volume was created by {@link NodeStorage#openAnew}, in place of one that had lost or damaged data.
     *
     * @param former empty when no file told which volume that was, or how often it had been started
     */
    record Anew(Optional<FormerVolume> former) implements Arrival {}

    /**
     * The volume that was replaced.
     *
     * @param boot a start number above all that other nodes were told of, so that only a node that had the volume, or a
     *     copy of it, can know it
     */
    record FormerVolume(String volumeId, long boot) {}
}
