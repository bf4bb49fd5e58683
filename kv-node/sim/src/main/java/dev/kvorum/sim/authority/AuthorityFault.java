package dev.kvorum.sim.authority;

/** The faults that the simulator injects into a cluster with an authority (its Raft group). */
enum AuthorityFault {
    /** A process is killed. Of the writes that it had not synced, the first few survive; how many is random. */
    KILL,
    /** A host loses power, and with it all writes that were not synced. */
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
    /** The clock of a node jumps ahead. */
    CLOCK_JUMP,
    /**
     * A volume is emptied. In half of the cases the node loses its id as well. Sometimes the new volume is emptied
     * again.
     */
    WIPE,
    /** Data that were synced to a volume are damaged, but the ids of node and volume can still be read. */
    DAMAGE,
    /** A volume is replaced by a copy of itself that was made earlier. */
    OLD_COPY,
    /** A volume is replaced by an earlier copy of itself, but the copy has the present number of starts. */
    ROLLED_BACK,
    /** A volume that was declared lost is put back into its node. */
    FORMER_VOLUME,
    /** A process at another address claims to be a node of the cluster, on an empty volume. */
    THIEF,
    /** A copy of a node's volume is started at another address while the node runs. */
    CLONE,
    /** A node of another cluster asks to be registered in this one. */
    FOREIGNER,
    /** A node is stopped and its volume declared lost. Later the node comes back with this volume. */
    LOSS,
    /** Clients send a thousand commands at once, and then the first of them again. */
    FLOOD
}
