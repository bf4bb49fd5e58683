package dev.kvorum.core.ring;

import java.math.BigInteger;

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

    /** The headers of TCP and IP for a request, its reply and an acknowledgement. */
    private static final int HEADER_BYTES = 150;

    /** How often a second one node sends requests to another. Further requests share these packets. */
    private static final int MAX_BATCHES_PER_LINK = 1_500;

    /** The authority's heartbeats, pings and gossip. */
    private static final int IDLE_BYTES_PER_NODE = 3_000;

    /** Probes and anti-entropy, from one node to another. */
    private static final int IDLE_BYTES_PER_LINK = 1_500;

    private static final int SECONDS_PER_MONTH = 30 * 24 * 3_600;

    /** A kind of bucket, and what a request costs in it. */
    public enum Kind {
        QUORUM("quorum", 1, 1, 130, 100),
        LEADER("leader", 1, 1, 250, 40),
        ONE_SLOT("oneSlot", 1, 1, 250, 40),
        CROSS_SLOT("crossSlot", 1, 1, 250, 40),
        /** A {@code crossSlot} bucket in which each write is a transaction on keys in two slots. */
        TRANSACTIONS("crossSlotTransactions", 2, 2, 900, 40);

        private final String word;
        private final int keysPerWrite;
        private final int syncsPerWrite;
        private final int writeBytes;
        private final int readBytes;

        /**
         * @param syncsPerWrite on each replica, while no other write shares them
         * @param writeBytes what a write sends over each link that it uses, beside keys, values and TCP's headers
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
        long remoteReplicasPerMille() {
            long fewer = factor / zones;
            long fullerZones = factor % zones;
            long pairsInAZone = fullerZones * (fewer + 1) * (fewer + 1) + (zones - fullerZones) * fewer * fewer;
            return 1_000 * factor - 1_000 * pairsInAZone / factor;
        }

        /** The share of requests whose client is connected to a node outside the zone of the home. */
        long forwardedPerMille() {
            return 1_000 - 1_000 / zones;
        }

        /** The share of requests whose client is connected to a node in a zone without a replica. */
        long withoutReplicaPerMille() {
            return Math.max(0, 1_000 - 1_000 * factor / zones);
        }
    }

    /** Assumes that clients spread their requests evenly over the nodes and the keys. */
    public static Traffic of(Kind kind, Capacity.Stock data, Capacity.Load load, Cluster cluster) {
        long pairBytes = data.keyBytes() + data.valueBytes();
        long writtenBytes = kind.keysPerWrite * pairBytes + kind.writeBytes;

        // Of this many requests, the busiest volume gets the writes and reads below. The only shard of a oneSlot
        // bucket gets all of them, however many nodes there are.
        long requests = 100 * (kind == Kind.ONE_SLOT ? 1 : cluster.nodes());
        long writes = load.writePercent() * (kind == Kind.ONE_SLOT ? 1 : cluster.factor());
        long reads = (100 - load.writePercent()) * (kind == Kind.QUORUM ? cluster.factor() / 2 + 1 : 1);
        long syncs = Math.min(MAX_SYNCS, scale(load.ops(), writes * kind.syncsPerWrite, requests));
        long bulkIos = scale(scale(load.ops(), writes * writtenBytes * WRITE_AMPLIFICATION, IO_BYTES), 1, requests);
        // A write reads the former version of its key.
        long readIos = (reads + writes * kind.keysPerWrite) * Math.max(1, Math.ceilDiv(pairBytes, IO_BYTES));

        return new Traffic(
                syncs,
                syncs * IOS_PER_SYNC + bulkIos,
                scale(load.ops(), readIos, requests),
                cluster.zones() == 1 ? 0 : zoneBytes(kind, pairBytes, load, cluster));
    }

    private static long zoneBytes(Kind kind, long pairBytes, Capacity.Load load, Cluster cluster) {
        // The exchanges between zones of 100,000 requests. A write makes one with each remote replica, and one if it
        // is forwarded. A read may fetch the value, which a quorum read finds in its own zone, and asks the rest of a
        // majority without getting the value.
        long readPercent = 100 - load.writePercent();
        long writes = load.writePercent() * (cluster.remoteReplicasPerMille() + cluster.forwardedPerMille());
        long fetches =
                readPercent * (kind == Kind.QUORUM ? cluster.withoutReplicaPerMille() : cluster.forwardedPerMille());
        long questions = readPercent * Math.min(cluster.remoteReplicasPerMille(), cluster.factor() / 2 * 1_000);
        long bytes = writes * (kind.keysPerWrite * pairBytes + kind.writeBytes)
                + fetches * (pairBytes + kind.readBytes)
                + questions * kind.readBytes;

        long linksOfANode = cluster.nodes() - cluster.nodes() / cluster.zones();
        long batches = scale(cluster.nodes(), linksOfANode * MAX_BATCHES_PER_LINK, 1);
        long exchanges = scale(load.ops(), writes + fetches + questions, 100_000);
        long idleBytes = scale(cluster.nodes(), IDLE_BYTES_PER_NODE + linksOfANode * IDLE_BYTES_PER_LINK, 1);
        return Math.min(idleBytes, Long.MAX_VALUE / 4)
                + Math.min(exchanges, batches) * HEADER_BYTES
                + scale(load.ops(), bytes, 100_000);
    }

    /** {@link #zoneBytes} over 30 days, in units of 10⁹ bytes. */
    public long zoneGbPerMonth() {
        return scale(zoneBytes, SECONDS_PER_MONTH, 1_000_000_000);
    }

    /** Rounds {@code amount × times ÷ divisor}, and caps it so that a sum of two results cannot overflow. */
    private static long scale(long amount, long times, long divisor) {
        return BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(times))
                .add(BigInteger.valueOf(divisor / 2))
                .divide(BigInteger.valueOf(divisor))
                .min(BigInteger.valueOf(Long.MAX_VALUE / 2))
                .longValueExact();
    }
}
