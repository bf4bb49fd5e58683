package dev.kvorum.core.authority.command;

/**
 * Evidence that no process uses a node's former volume any more. A node needs it to come back on a new one, unless the
 * former volume was declared lost. Otherwise two processes could act as the same node.
 */
public sealed interface Proof {

    /**
     * No evidence that the node's former process has stopped. The node may then join on a new volume only if its former
     * one was declared lost, or if it never registered one.
     */
    record None() implements Proof {}

    /**
     * Evidence that a node's former process has stopped: its successor names the node's former, damaged volume with a
     * higher count of starts than the cluster has recorded. That suggests that the successor has opened the volume. No
     * leader proposes this, because somebody with a copy of a running node's volume could do the same. The rules still
     * apply it, because every build must get the same state from a stored log.
     */
    record Counter(VolumeId former, long boot) implements Proof {}

    /**
     * The Raft leader asked who listens at the node's registered address, and the process on the new volume answered.
     * Two processes cannot hold one address, so the node's former process is gone.
     *
     * @param against the process that was registered for the node when the leader asked
     */
    record Place(VolumeStart against) implements Proof {}
}
