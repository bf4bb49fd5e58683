package dev.kvorum.sim.swarm;

/** The faults that the simulator injects into a cluster. */
public enum Fault {
    /** A process is killed and started again. The kernel keeps what the process had written. */
    KILL,
    /** A process is restarted, and paused again and again while it warms up. This hits one node at a time. */
    COLD_START,
    /** A process is told to drain, is killed soon after, and is started again. */
    DRAIN,
    /** All processes are killed at once. */
    KILL_ALL,
    /** A host loses power, and with it all writes that were not synced. */
    POWER,
    /** All hosts lose power at the same time. */
    POWER_ALL,
    /** A host loses power, but a random part of the writes that were not synced survives. */
    TORN,
    /** A process is paused for a while, as when its virtual machine is suspended. */
    PAUSE,
    /** The nodes are split into two groups that cannot reach each other. */
    SPLIT,
    /** The network between one node and some others works in one direction only. */
    ONE_WAY,
    /** The nodes are split into two groups, which can reach each other only through one node. */
    BRIDGE,
    /** The nodes of one zone cannot reach the nodes of other zones. */
    ZONE,
    /** The connection between two nodes fails again and again. */
    FLAP,
    /** Two nodes cannot reach each other for a short while. */
    CLOG,
    /** The connections between two nodes break and are opened again. */
    BREAK_LINK,
    /** A disk becomes up to a hundred times slower. */
    SLOW_DISK,
    /** A disk is full and refuses writes for a while. */
    FULL_DISK,
    /** A sync of a disk fails, so that nobody knows which writes are on the disk. */
    FAILED_SYNC,
    /** Some reads of a disk fail. */
    FAILED_READS,
    /** A disk loses all its data, the node's id too. The node is invited again, and rebuilds. */
    WIPE,
    /** The clock of a node jumps. */
    CLOCK_JUMP,
    /** The order of a shard's replicas changes, so that another one comes first and becomes the home. */
    NEW_ENTRY,
    /** A volume is wiped, damaged or replaced by an old copy. Sometimes it is declared lost before its node is back. */
    NEW_VOLUME,
    /** A new bucket is declared. */
    NEW_BUCKET,
    /** The consistency levels R and W of a bucket change. */
    NEW_LEVELS,
    /** A person accepts that some shards may have lost writes, so that these shards serve again. */
    ACCEPT_LOSS,
    /**
     * Not a fault: a process finishes its requests, stops, and is started again. This happens to one node at a time.
     */
    STOP,
    /** Not a fault: a node without shards is retired. Its host then joins as a new node. */
    RETIRE,
    /**
     * Not a fault: shards are moved to other nodes. If shards are still moving from an earlier request, that request is
     * cancelled or replaced by the new one.
     */
    NEW_RING,
    /** Not a fault: the number of shards doubles. */
    SPLIT_SHARDS,
    /** A process is paused just long enough to be replaced as a home, but for at most a second. */
    BRIEF_PAUSE,
    /** One node is cut off from the others for a few seconds. Half of the time its connections break, too. */
    ISOLATION,
    /** A process is killed and starts again at once. Soon after, its host loses power. */
    KILL_THEN_POWER
}
