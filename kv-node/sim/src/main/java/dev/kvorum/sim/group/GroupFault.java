package dev.kvorum.sim.group;

/** The faults that the simulator injects into a Raft group. */
public enum GroupFault {
    /** A process is killed. Of the changes that it had not synced, the first few survive; how many is random. */
    KILL,
    /** A host loses power, and with it all changes that were not synced. */
    POWER,
    /** All hosts lose power at the same time. */
    POWER_ALL,
    /** A process is paused for a while, as when its virtual machine is suspended. */
    PAUSE,
    /** The nodes are split into two groups that cannot reach each other. */
    SPLIT,
    /** The network between one node and the others works in one direction only. */
    ONE_WAY,
    /** The nodes are split into two groups, which can reach each other only through one node. */
    BRIDGE,
    /** Two nodes cannot reach each other for a short while. */
    CLOG,
    /** A disk becomes up to a hundred times slower. */
    SLOW_DISK,
    /** Data that a node had synced to its disk are damaged or gone. */
    DAMAGE,
    /** A node's disk is emptied. */
    WIPE,
    /** A node's disk is replaced by an earlier copy of itself, as when a backup is restored. */
    OLD_COPY,
    /** A leader is asked to hand its leadership to another node. */
    HAND_OVER,
    /** An administrator chooses other nodes as the voters of the Raft group. */
    NEW_VOTERS,
    /** The clock of a node jumps ahead, as after a virtual machine was suspended. */
    CLOCK_JUMP,
    /**
     * A leader is paused while another node takes over. Clients then read from the old leader before it learns that it
     * was replaced.
     */
    STALE_LEADER,
    /** A leader is cut off with a few other nodes, is replaced, and then wins an election again. */
    REELECTION,
    /** Packets that a node has received before are delivered to it again, also each time it becomes the leader. */
    REPLAY
}
