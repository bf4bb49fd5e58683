package dev.kvorum.core.ring;

import java.util.EnumSet;

/**
 * Protocol features that older builds do not support. An older node would close its connection at the first such
 * message. So each feature stays off until the cluster's feature level, which rises only after all nodes are updated,
 * reaches the given number.
 */
public enum Feature {
    /** Replicas compare hash trees, and send only objects that differ. */
    ANTI_ENTROPY(3),
    /** Sloppy quorums: a fallback may store writes as hints for a replica that is unreachable. */
    FALLBACKS(4),
    /** Replicas remove dead keys from their disks. */
    REMOVAL(4),
    /** Replicas move between nodes, and shards are split. */
    RING_CHANGES(5),
    /** A replica with the same hash of a slot as the sender stores a write, or confirms a read, without a look-up. */
    SLOT_AGREEMENT(6),
    /** A missing shard is copied as a stream into table files, and many shards move at once. */
    STREAMS(7),
    /** The authority holds users, and nodes can use TLS with each other. */
    SECURITY(8),

    /** Leader buckets, database numbers, programs, idempotency keys, explanations, and homes that move by load. */
    LEADERS(9),
    /** Collections, scripts, pub/sub, the other Redis commands that run at the home, and {@link BucketTraits}. */
    REDIS(10),
    /** The authority records backups, rehearsals and restores, and a cluster can be founded from a backup. */
    BACKUPS(11),
    /** Buckets can be deleted. */
    BUCKET_DELETION(12),
    /** A forwarded program names its connection, so that the home can share its time fairly. */
    FAIR_TURNS(12),
    /** Nodes tell the authority how many moves their clients can bear at once. */
    MOVE_PACE(12),
    /** A write that is forwarded to a leader has a ticket, and journals keep its reply until its sender has it. */
    FAILOVER(12),
    /** A restore counts the keys that it has kept, and the authority notes why it wrote none. */
    RESTORE_NOTES(12),
    /** A node tells its peers whether it is warm, and how many of its shards it takes after a restart. */
    SLOW_START(12),
    /** The barriers of a move await only its source and its target, and no move begins with a silent node. */
    MOVES_BESIDE_SILENT_NODES(12),
    /** Nodes tell each other their requests by shard, and a ring change moves the busiest shards first. */
    BUSIEST_FIRST(12),
    /** A node tells its peers when its disk cannot even store a deletion. */
    EXHAUSTED_DISKS(12),
    /** A round may carry only what is new in the journal, and a changed page only its changed bytes. */
    PARTIAL_ROUNDS(13),
    /** A program may touch more keys and change more bytes, and its leader may extend its deadline. */
    LONG_PROGRAMS(13),
    /** Keys may be empty or have up to 8 KiB, and a leader bucket may allow values of several megabytes. */
    LARGE_VALUES(13),
    /** A node tells its peers when a subscriber is behind with its events, so that they expire keys more slowly. */
    PACED_EXPIRIES(13),
    /** A bucket may have a size above which its keys are evicted. */
    EVICTION(13),
    /**
     * A command may keep pages and its answer on the leader's disk, from where the client's node fetches the answer.
     */
    SPILLING(14),
    /** A leader bucket may allow strings that are stored in chunks. */
    CHUNKED_STRINGS(14),
    /** Nodes ask each other about their Redis clients, for {@code CLIENT LIST}, {@code INFO} and {@code MONITOR}. */
    INQUIRIES(15),
    /** Consumer groups, expiries of hash fields, HyperLogLogs, geo commands, scans in scripts, and WAIT. */
    EXTENDED_COMMANDS(15),
    /** Redis buckets, which have 16 databases. */
    DATABASES(15),
    /** Buckets whose transactions span slots, and backups that close all shards for them. */
    CROSS_SLOT(16),
    /** One entry of the authority's log may carry the reports of many nodes. */
    GATHERED_REPORTS(17),
    /** Published messages carry vector clocks, by which their receivers keep each client's order. */
    ORDERED_MESSAGES(18),
    /** The transactions of consumers may add a little to full disks and buckets in all their shards. */
    CONSUMER_ALLOWANCE(18),
    /** A transaction carries the text of a script once, and all nodes keep the scripts that were loaded. */
    SHARED_SCRIPTS(18),
    /** A write is applied only if the client's node has memory for its reply, and the journal for its record. */
    REPLY_ROOM(18),
    /** The parts of a write's streamed list are read from the node that has written them, whoever leads the shard. */
    HELD_REPLIES(18),
    /** Nodes tell each other IP addresses, to find a node that has moved while DNS fails. */
    ADDRESSES(19),
    /** A transaction may have {@code SPUBLISH}. An older home would apply the rest without the message. */
    QUEUED_SHARD_MESSAGES(19),
    /** Nodes compare their disks, CPUs and networks, and one that is much slower steps back. */
    SLOW_NODES(19),
    /** Scripts and transactions in buckets with {@code crossSlot} list keys. */
    LISTING_ACROSS_SLOTS(20),
    /** Transactions across slots rename and copy values of any size. */
    PAGE_COPIES(20),
    /** Redis buckets with {@code crossSlot}, whose databases spread over all shards. */
    SHARDED_DATABASES(20),
    /** Leaders count their keys, and tell a listing whether their own store is enough. */
    KEY_COUNTS(20),
    /** Leaders log the names of changed keys for client-side caching, and commands report the keys that they use. */
    TRACKING(20),

    /** {@code FLUSHDB} hides the keys of a Redis bucket by a mark in each journal, and leaders delete them later. */
    CLEARING(20),

    /** A new expiry of a large value is sent and stored without the value. */
    RENEWALS(21),
    /** A link carries the text of a script or library once, and from then on its number. */
    TEXTS_OF_LINKS(21),
    /** A write across slots goes to the leader of its most common key, which need not be its first. */
    COMMON_KEYS(21),
    /** Idle lanes take turns to probe, replicas compare digests of their trees, and pings carry answers. */
    QUIET_LINKS(21),
    /** A leader's publication or commit names an object, which the replica takes from its own copy of the journal. */
    PUBLICATION_BY_REFERENCE(21),
    /** A leader's writes for which no client waits share the sync of a later write. */
    DEFERRED_SYNCS(21),

    /** Nodes record their changes for a continuous backup, and a restore may name a point in time. */
    CHANGE_LOG(22),

    /** A restore may take one database, interrupts a backup, notes a partial source, and stays longer on record. */
    UNDO(23),

    /** Values expire by the median of the clocks, also in a shard whose time is ahead. */
    MEDIAN_CLOCK(23),

    /** A recovery by force skips the numbers that forgotten buckets and users may have had. */
    SKIPPED_NUMBERS(23),
    /** A bucket may be marked as created for a user, which keeps anonymous clients out of it. */
    PRIVATE_BUCKETS(23),
    /** Nodes pin cuts for an export, and read from them. It is enough that all nodes support this level. */
    SNAPSHOTS(23),
    /** Many buckets share one log of changed keys in each shard, and the logs tell of flushes. */
    SHARED_TRACKING(23),
    /** A bucket has the settings of Redis that were declared for it, or that its clients have set. */
    STORED_CONFIG(23),
    /** A manifest after a pause names the last point of the idle log before it, and one with a flush its buckets. */
    FULLER_MANIFESTS(23),
    /** A transaction can lock a whole database, to clear it, count its keys or pin a view of it. */
    DATABASE_LOCKS(23),
    /** Backups hold writes, and requests carry the change log's interval, so both keep a connection's order. */
    ORDERED_POINTS(23);

    /** The highest feature level that this build supports. */
    public static final int KNOWN_LEVEL = 23;

    /** The first level at which a node can report that it has finished copying or deleting a shard's data. */
    public static final int REBUILDS_LEVEL = 2;

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    /** The error line for a Redis command or option that has to wait for this feature. */
    public String refusalOf(String command) {
        return "ERR nodes_too_old " + command + " needs feature level " + level + ": update all nodes";
    }

    public static EnumSet<Feature> upTo(int level) {
        EnumSet<Feature> known = EnumSet.allOf(Feature.class);
        known.removeIf(feature -> feature.level > level);
        return known;
    }
}
