package dev.kvorum.sim.authority;

/** The faults that the simulator injects into the nodes of the authority. */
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
     * A node's volume is emptied. In half of the cases the node loses its id as well. Sometimes the new volume is
     * emptied again.
     */
    WIPE,
    /** Data that a node had synced are damaged, but the ids of the node and of its volume can still be read. */
    DAMAGE,
    /** A node's volume is replaced by an earlier copy of itself, as when a backup is restored. */
    OLD_COPY,
    /**
     * A node's volume is replaced by an earlier copy of itself, but keeps its count of starts. So the cluster cannot
     * recognise the old copy by that count.
     */
    ROLLED_BACK,
    /** A volume that the cluster has given up as lost is put back into its node. */
    FORMER_VOLUME,
    /** A process on a new volume, at another address, uses the id of a node of the cluster. */
    THIEF,
    /** A second process is started at another address on a copy of a node's volume, while the node still runs. */
    CLONE,
    /** A node of another cluster asks to be registered in this one. */
    FOREIGNER,
    /** A node is stopped, and an administrator declares its volume lost. Later the node comes back on this volume. */
    LOSS,
    /** Clients send a thousand commands, so that the answers to the first ones are forgotten, and then retry those. */
    FLOOD
}
