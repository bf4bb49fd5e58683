package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MembershipCodec;

/**
 * The timings and limits of the membership protocol. All nodes of a cluster use the same probe interval; the other
 * values may differ.
 */
public record MembershipConfig(Probing probing, Suspecting suspecting, Gossiping gossiping, Upkeep upkeep) {

    /**
     * How members are probed.
     *
     * @param intervalMs one member is probed per interval
     * @param directTimeoutMs when the direct ping is unanswered for this long, other members are asked to ping the
     *     target; shorter than the interval
     * @param indirectProbes how many other members are asked to ping the target
     * @param mostAwareness a node that finds itself slow lengthens its probe interval by at most this many intervals; 0
     *     switches that off
     */
    public record Probing(int intervalMs, int directTimeoutMs, int indirectProbes, int mostAwareness) {
        public Probing {
            require(intervalMs, 10, 60_000, "probe interval (ms)");
            require(directTimeoutMs, 1, intervalMs - 1, "direct timeout (ms)");
            require(indirectProbes, 0, 16, "indirect probes");
            require(mostAwareness, 0, 100, "local health limit");
        }
    }

    /**
     * How long a suspected member has to prove that it is alive before it is declared dead, in probe intervals. This
     * timeout shrinks as more nodes suspect the member.
     *
     * @param leastIntervals the shortest timeout
     * @param mostIntervals the timeout while only one node suspects the member
     * @param confirmations how many further nodes must suspect the member for the timeout to shrink to the shortest
     */
    public record Suspecting(int leastIntervals, int mostIntervals, int confirmations) {
        public Suspecting {
            require(leastIntervals, 1, 1_000, "least suspicion (intervals)");
            require(mostIntervals, leastIntervals, 10_000, "most suspicion (intervals)");
            require(confirmations, 0, 16, "confirmations");
        }
    }

    /**
     * How news about members spreads by gossip.
     *
     * @param intervalMs between packets that carry nothing but gossip; they are sent only while there is something new
     * @param fanout how many members get such a packet each time
     * @param retransmitFactor each piece of news is sent about {@code retransmitFactor * log2(members)} times
     * @param packetBytes the longest datagram
     */
    public record Gossiping(int intervalMs, int fanout, int retransmitFactor, int packetBytes) {
        public Gossiping {
            require(intervalMs, 10, 60_000, "gossip interval (ms)");
            require(fanout, 1, 16, "gossip fan-out");
            require(retransmitFactor, 1, 100, "retransmit factor");
            require(packetBytes, MembershipCodec.LEAST_PACKET_BYTES, 65_000, "packet size (bytes)");
        }
    }

    /**
     * Timings and limits of the membership protocol's periodic work besides probing and gossip.
     *
     * @param exchangeIntervalMs between exchanges of the whole member list, with one member at a time
     * @param deadProbeIntervalMs between pings to dead members, one at a time
     * @param seedIntervalMs between attempts to contact seed nodes that are unknown or dead, one at a time
     * @param leftRetentionMs how long members that left stay in the view
     * @param maxMembers how many other members are remembered at most
     */
    public record Upkeep(
            int exchangeIntervalMs, int deadProbeIntervalMs, int seedIntervalMs, int leftRetentionMs, int maxMembers) {
        public Upkeep {
            require(exchangeIntervalMs, 100, 3_600_000, "exchange interval (ms)");
            require(deadProbeIntervalMs, 100, 3_600_000, "dead probe interval (ms)");
            require(seedIntervalMs, 100, 3_600_000, "seed interval (ms)");
            require(leftRetentionMs, 1_000, 604_800_000, "retention of those that left (ms)");
            require(maxMembers, 1, MembershipCodec.MAX_RUMOURS, "members at most");
        }
    }

    /** The timings that a node uses by default, for a probe interval of one second. */
    public static MembershipConfig standard() {
        return ofInterval(1_000);
    }

    /**
     * The standard timings scaled to another probe interval. Only the time for which members that left are remembered
     * stays the same.
     */
    public static MembershipConfig ofInterval(int probeIntervalMs) {
        require(probeIntervalMs, 50, 60_000, "probe interval (ms)");
        return new MembershipConfig(
                new Probing(probeIntervalMs, probeIntervalMs / 2, 3, 8),
                new Suspecting(4, 24, 3),
                new Gossiping(probeIntervalMs / 5, 3, 3, 1_200),
                new Upkeep(10 * probeIntervalMs, 5 * probeIntervalMs, 10 * probeIntervalMs, 3_600_000, 1_024));
    }

    /**
     * A copy of this configuration that behaves like plain SWIM: a slow node does not lengthen its timeouts, and the
     * suspicion timeout is fixed. A test uses it to measure what the Lifeguard extensions add.
     */
    public MembershipConfig withoutLifeguard() {
        return new MembershipConfig(
                new Probing(probing.intervalMs, probing.directTimeoutMs, probing.indirectProbes, 0),
                new Suspecting(suspecting.leastIntervals, suspecting.leastIntervals, suspecting.confirmations),
                gossiping,
                upkeep);
    }

    private static void require(int value, int least, int most, String what) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " lies between " + least + " and " + most + ", not " + value);
        }
    }
}
