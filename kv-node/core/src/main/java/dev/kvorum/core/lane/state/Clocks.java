package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's clock as this node sees it, by which expiry is set and judged and writes are stamped. It runs on the
 * monotonic clock, and moves only as far as most of the nodes' wall clocks are certainly ahead or behind. So it settles
 * on their median, and a minority of wrong clocks changes nothing. A move of more than a minute also needs those clocks
 * to have agreed for ten seconds. A process that starts has no time to go on from, and takes that of its peers.
 *
 * <p>Quorum buckets need all nodes to go by the same time. Suppose each node stamped writes with its own clock. A home
 * dies and leaves a write on its disk. Its successor, whose clock is behind, acknowledges a newer write. When the first
 * node returns, clients would be shown its older write.
 */
public final class Clocks {

    /** What a node answers to a probe while it is not sure of the cluster's time. */
    static final long UNSURE = 0;

    /** How long after its start, or after meeting a peer, a process waits for a second clock that confirms its time. */
    public static final int DOUBT_MS = 2_000;

    /** An update looks at all peers, and all of them keep reporting. */
    private static final int UPDATE_EVERY_MS = 50;

    private static final class Peer {
        /** The peer's wall clock. */
        final ClockReading shown;

        /** The time that the peer goes by; null while it is not sure. */
        @Nullable
        ClockReading used;

        /** Otherwise {@link #used} may be its wall clock, and off by a minute. */
        boolean tellsUsed;

        boolean hasAnswered;

        Peer(ClockReading shown) {
            this.shown = shown;
        }
    }

    private final Map<NodeId, Peer> peers = new LinkedHashMap<>();
    private @Nullable ClockReading own;

    private int ringNodes = Integer.MAX_VALUE;
    private Predicate<NodeId> isInRing = node -> true;
    private boolean isSure;
    private boolean isConfirmed;
    private boolean areCalm;
    private boolean followsFurthest;
    private long doubtsUntilMs = Long.MIN_VALUE;
    private long nextUpdateMs = Long.MIN_VALUE;

    /** The cluster's time minus the monotonic clock. */
    private volatile long offsetMs;

    /** The cluster's time in milliseconds since 1970, at {@code nowMs} of the monotonic clock. For any thread. */
    public long clusterMs(long nowMs) {
        return nowMs + offsetMs;
    }

    /** Whether {@link #clusterMs} means anything yet. */
    public boolean hasTicked() {
        return own != null;
    }

    /** Whether this process has its time from a majority of the nodes, or from a peer that has. */
    public boolean isSure() {
        return isSure;
    }

    public boolean followsMedian() {
        return !followsFurthest;
    }

    /** Whether requests should wait, because no second clock confirms the time yet and one may soon report. */
    public boolean isInDoubt(long nowMs) {
        return !isSure && !isConfirmed && nowMs < doubtsUntilMs;
    }

    /** Whether the time is settled, so that rare reports of the peers' clocks are enough. */
    boolean areCalm() {
        return areCalm;
    }

    void onRing(long nowMs, int nodes, Predicate<NodeId> contains) {
        isInRing = contains;
        ringNodes = nodes;
        update(nowMs);
    }

    /** Below feature level 23, all nodes go by the furthest clock within a minute, as those of 0.4.0 do. */
    void onFeatures(Predicate<Feature> has) {
        followsFurthest = !has.test(Feature.MEDIAN_CLOCK);
    }

    /** Takes this node's wall clock, at each tick. */
    public void onTick(long nowMs, long wallMs) {
        if (own == null) {
            offsetMs = wallMs - nowMs;
            own = new ClockReading(nowMs, wallMs);
            doubtsUntilMs = nowMs + DOUBT_MS;
        }
        boolean hasStepped = own.read(nowMs, wallMs);
        own.bound(nowMs);
        onReport(nowMs, hasStepped);
    }

    /** Takes a peer's wall clock. */
    void onProbe(NodeId from, long nowMs, long wallMs) {
        onReport(nowMs, peer(from, nowMs, wallMs).shown.read(nowMs, wallMs));
    }

    /**
     * Takes what {@link #answerMs} returned on a peer.
     *
     * @param usedMs the time that the peer goes by; 0 if it does not tell
     * @param askedMs the probe was not sent before this time; negative if none is known
     */
    void onAnswer(NodeId from, long askedMs, long nowMs, long wallMs, long usedMs) {
        Peer peer = wallMs == UNSURE ? peers.get(from) : peer(from, nowMs, wallMs);
        if (peer == null) {
            return;
        }
        peer.hasAnswered = true;
        peer.used = wallMs == UNSURE ? null : new ClockReading(nowMs, usedMs == 0 ? wallMs : usedMs);
        peer.tellsUsed = usedMs != 0;
        boolean hasStepped = false;
        if (wallMs != UNSURE && peer.shown.isNear(wallMs - nowMs)) {
            hasStepped = peer.shown.read(nowMs, wallMs);
            if (askedMs >= 0) {
                peer.shown.bound(askedMs);
            }
        }
        onReport(nowMs, hasStepped);
    }

    private void onReport(long nowMs, boolean hasStepped) {
        if (hasStepped || !isSure || nowMs >= nextUpdateMs) {
            update(nowMs);
        }
    }

    private Peer peer(NodeId node, long nowMs, long wallMs) {
        Peer peer = peers.get(node);
        if (peer == null) {
            peer = new Peer(new ClockReading(nowMs, wallMs));
            peers.put(node, peer);
            doubtsUntilMs = nowMs + DOUBT_MS;
        }
        return peer;
    }

    /** What this node's wall clock shows, in milliseconds since 1970. */
    long ownMs(long nowMs) {
        return own == null ? nowMs : nowMs + own.offsetMs();
    }

    /**
     * The time with which this node answers a probe: its wall clock if that is near the cluster's time, otherwise the
     * cluster's time. Nodes that always answered with the cluster's time would keep each other ahead for ever.
     */
    long answerMs(long nowMs) {
        if (!isSure) {
            return UNSURE;
        }
        return own().isNear(offsetMs) ? ownMs(nowMs) : clusterMs(nowMs);
    }

    private ClockReading own() {
        return Objects.requireNonNull(own);
    }

    private void update(long nowMs) {
        if (own == null) {
            return;
        }
        nextUpdateMs = nowMs + UPDATE_EVERY_MS;
        peers.entrySet().removeIf(peer -> !peer.getValue().shown.isFresh(nowMs) && !isInRing.test(peer.getKey()));
        if (isSure) {
            follow(nowMs, allAgree() ? offsetMs : agreedMs(nowMs));
        } else {
            findFirstTime(nowMs);
        }
    }

    private boolean allAgree() {
        for (Peer peer : peers.values()) {
            if (!peer.shown.isNear(offsetMs)) {
                return false;
            }
        }
        return own().isNear(offsetMs);
    }

    /** Moves into the range that a majority of the clocks allow. Only those near {@code agreedMs} vote. */
    private void follow(long nowMs, long agreedMs) {
        var least = new ClockVotes();
        var most = new ClockVotes();
        long furthestUsedMs = Long.MIN_VALUE;
        if (own().isNear(agreedMs)) {
            least.add(own());
            most.add(own());
        }
        for (Peer peer : peers.values()) {
            if (peer.shown.isFresh(nowMs) && peer.shown.isNear(agreedMs)) {
                least.add(peer.shown);
                most.add(peer.shown.maxOffsetMs(nowMs));
            }
            if (peer.tellsUsed && peer.used != null && peer.used.isFresh(nowMs) && peer.used.isNear(agreedMs)) {
                furthestUsedMs = Math.max(furthestUsedMs, peer.used.offsetMs());
            }
        }
        long minMs = least.reachedMs(nodes(least));
        long maxMs = most.unpassedMs(nodes(least));
        long nextMs = ClockReading.areNear(offsetMs, agreedMs) ? offsetMs : agreedMs;
        // The range is wide if the number of nodes is even, or a node is away. All must still choose the same time.
        if (maxMs != Long.MAX_VALUE && furthestUsedMs > nextMs + ClockReading.STEP_MS) {
            nextMs = furthestUsedMs;
        }
        nextMs = Math.clamp(nextMs, minMs, maxMs);
        areCalm = allAgree() && minMs >= nextMs - ClockReading.STEP_MS;
        offsetMs = followsFurthest ? Math.max(nextMs, furthestMs(agreedMs)) : nextMs;
    }

    private long furthestMs(long agreedMs) {
        return Stream.concat(Stream.of(own()), peers.values().stream().map(peer -> peer.shown))
                .filter(clock -> clock.isNear(agreedMs))
                .mapToLong(ClockReading::offsetMs)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /**
     * The time of a majority of steady wall clocks. Failing that, the time that a majority of the nodes go by: this
     * node's monotonic clock may have stood still in a suspended machine. Failing that, the time so far.
     */
    private long agreedMs(long nowMs) {
        ClockVotes steady = new ClockVotes();
        if (own().isSteady(nowMs)) {
            steady.add(own());
        }
        for (Peer peer : peers.values()) {
            if (peer.shown.isSteady(nowMs)) {
                steady.add(peer.shown);
            }
        }
        if (steady.hasMajority(nodes(steady), ClockReading.NEAR_MS)) {
            return steady.medianMs();
        }
        ClockVotes used = usedByPeers(nowMs);
        // Answers that waited through a pause of this process look like an earlier time, so that needs the own clock.
        boolean follows = used.hasMajority(nodes(used), ClockReading.NEAR_MS)
                && (used.medianMs() > offsetMs || own().isNear(used.medianMs()));
        return follows ? used.medianMs() : offsetMs;
    }

    /** Takes the time of a majority; failing that, of peers that are sure; failing that, the median of the clocks. */
    private void findFirstTime(long nowMs) {
        ClockVotes heard = firstVotes(nowMs, peer -> true);
        // A peer's answer may say that it does not go by its wall clock, so only peers that have answered decide.
        ClockVotes answered = firstVotes(nowMs, peer -> peer.hasAnswered);
        ClockVotes used = usedByPeers(nowMs);
        boolean hasHeardAll = answered.size() >= ringNodes;
        if (answered.hasMajority(nodes(answered), ClockReading.SAME_MS) || (hasHeardAll && used.size() == 0)) {
            offsetMs = answered.medianMs();
            isSure = true;
        } else if (used.size() > 0) {
            // Below feature level 23 a peer answers with its wall clock, so wait for further answers.
            offsetMs = used.medianMs();
            boolean isOwn = Math.abs(own().offsetMs() - offsetMs) <= ClockReading.SAME_MS;
            isSure = hasHeardAll || isOwn || nowMs >= doubtsUntilMs;
        } else if (heard.size() > 0) {
            offsetMs = heard.medianMs();
        }
        isConfirmed = heard.near(offsetMs, ClockReading.SAME_MS) >= 2;
    }

    private ClockVotes firstVotes(long nowMs, Predicate<Peer> counts) {
        ClockVotes votes = new ClockVotes();
        if (!own().hasJustJumped(nowMs)) {
            votes.add(own());
        }
        for (Peer peer : peers.values()) {
            ClockReading vote = peer.used == null ? peer.shown : peer.used;
            if (counts.test(peer) && vote.isFresh(nowMs) && !vote.hasJustJumped(nowMs)) {
                votes.add(vote);
            }
        }
        return votes;
    }

    private ClockVotes usedByPeers(long nowMs) {
        ClockVotes votes = new ClockVotes();
        for (Peer peer : peers.values()) {
            if (peer.used != null && peer.used.isFresh(nowMs)) {
                votes.add(peer.used);
            }
        }
        return votes;
    }

    /** The number of nodes of which a majority must agree. Nodes that are about to join the ring vote too. */
    private int nodes(ClockVotes votes) {
        return Math.max(ringNodes, votes.size());
    }
}
