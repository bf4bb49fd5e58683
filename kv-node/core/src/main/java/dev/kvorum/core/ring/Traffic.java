package dev.kvorum.core.ring;

/**
 * An estimate of what a load asks of each volume and of the links between zones. All figures are for one second.
 * {@code docs/operating/capacity.md} explains the rules, and {@code ./kvorum bench --zones} prints the estimate beside
 * what it has measured, so that the constants can be checked.
 *
 * @param syncs of the busiest volume
 * @param writeIops of the busiest volume
 * @param uncachedReadIops of the busiest volume, if no key is in memory
 * @param zoneBytes between the nodes of different zones, in all directions together
 */
public record Traffic(long syncs, long writeIops, long uncachedReadIops, long zoneBytes) {

    /** A volume whose syncs take 2 ms. Further writes share these syncs. */
    private static final int MAX_SYNCS = 500;

    /** A sync writes the log's data, then the file system's journal, and then that journal's commit record. */
    private static final int IOS_PER_SYNC = 3;

    /** How often a byte is written to a volume: to the log, by a flush, and by compactions. */
    private static final int WRITE_AMPLIFICATION = 10;

    /** The largest write that cloud volumes count as one operation. */
    private static final int IO_BYTES = 256 << 10;

    private static final int IDLE_BYTES_PER_NODE = 3_333;
    private static final int SECONDS_PER_MONTH = 30 * 24 * 3_600;

    /** A kind of bucket, and what a request costs in it. */
    public enum Kind {
        QUORUM("quorum", 1, 1, 300, 300),
        LEADER("leader", 1, 1, 400, 300),
        ONE_SLOT("oneSlot", 1, 1, 400, 300),
        CROSS_SLOT("crossSlot", 1, 1, 400, 300),
        /** A {@code crossSlot} bucket in which each write is a transaction on keys in two slots. */
        TRANSACTIONS("crossSlotTransactions", 2, 3, 1_200, 300);

        private final String word;
        private final int keysPerWrite;
        private final int syncsPerWrite;
        private final int writeBytes;
        private final int readBytes;

        /**
         * @param syncsPerWrite on each replica, while no other write shares them
         * @param writeBytes what a write sends over each link that it uses, beside keys and values: versions, replies
         *     and the headers of TCP
         * @param readBytes the same for a read
         */
        Kind(String word, int keysPerWrite, int syncsPerWrite, int writeBytes, int readBytes) {
            this.word = word;
            this.keysPerWrite = keysPerWrite;
            this.syncsPerWrite = syncsPerWrite;
            this.writeBytes = writeBytes;
            this.readBytes = readBytes;
        }

        public String word() {
            return word;
        }
    }

    /** A cluster whose nodes and replicas are spread evenly over its zones. All figures are above 0. */
    public record Cluster(long nodes, long zones, long factor) {

        /** Leaves out the zones and replicas for which there is no node. */
        public Cluster {
            zones = Math.min(zones, nodes);
            factor = Math.min(factor, nodes);
        }

        /** How many replicas of a shard are outside the zone of its home, on average. */
        double remoteReplicas() {
            long fewer = factor / zones;
            long fullerZones = factor % zones;
            long pairsInAZone = fullerZones * (fewer + 1) * (fewer + 1) + (zones - fullerZones) * fewer * fewer;
            return factor - (double) pairsInAZone / factor;
        }

        /** The share of requests whose client is connected to a node outside the zone of the home. */
        double forwardedShare() {
            return (zones - 1.0) / zones;
        }

        /** The share of requests whose client is connected to a node in a zone without a replica. */
        double shareWithoutReplica() {
            return Math.max(0.0, (double) (zones - factor) / zones);
        }
    }

    /** Assumes that clients spread their requests evenly over the nodes and the keys. */
    public static Traffic of(Kind kind, Capacity.Stock data, Capacity.Load load, Cluster cluster) {
        double writes = load.ops() * load.writePercent() / 100.0;
        double reads = load.ops() - writes;
        long pairBytes = data.keyBytes() + data.valueBytes();
        long writtenBytes = kind.keysPerWrite * pairBytes;

        // The only shard of a oneSlot bucket stays on its replicas, however many nodes there are.
        double writesOfVolume = kind == Kind.ONE_SLOT ? writes : writes * cluster.factor() / cluster.nodes();
        double readsOfVolume =
                switch (kind) {
                    case QUORUM -> reads * Math.ceilDiv(cluster.factor() + 1, 2) / cluster.nodes();
                    case ONE_SLOT -> reads;
                    case LEADER, CROSS_SLOT, TRANSACTIONS -> reads / cluster.nodes();
                };
        double syncs = Math.min(MAX_SYNCS, writesOfVolume * kind.syncsPerWrite);
        double bulkIos = writesOfVolume * (writtenBytes + kind.writeBytes) * WRITE_AMPLIFICATION / IO_BYTES;
        // A write reads the former version of its key.
        double lookUps = readsOfVolume + writesOfVolume * kind.keysPerWrite;

        double zoneBytes = (cluster.zones() == 1 ? 0 : cluster.nodes() * IDLE_BYTES_PER_NODE)
                + writes * (cluster.remoteReplicas() + cluster.forwardedShare()) * (writtenBytes + kind.writeBytes)
                + reads * zoneBytesOfRead(kind, pairBytes, cluster);
        return new Traffic(
                Math.round(syncs),
                Math.round(syncs * IOS_PER_SYNC + bulkIos),
                Math.round(lookUps * Math.max(1, Math.ceilDiv(pairBytes, IO_BYTES))),
                Math.round(zoneBytes));
    }

    /** A quorum read takes the value from its own zone. Both kinds of read ask the rest of a majority for no value. */
    private static double zoneBytesOfRead(Kind kind, long pairBytes, Cluster cluster) {
        double fetched = kind == Kind.QUORUM ? cluster.shareWithoutReplica() : cluster.forwardedShare();
        double asked = Math.min(cluster.remoteReplicas(), (double) Math.floorDiv(cluster.factor(), 2));
        return fetched * (pairBytes + kind.readBytes) + asked * kind.readBytes;
    }

    /** {@link #zoneBytes} over 30 days, in units of 10⁹ bytes. */
    public long zoneGbPerMonth() {
        return Math.round(zoneBytes / 1e9 * SECONDS_PER_MONTH);
    }
}
