package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's clock as this node sees it, by which expiry is set and judged and writes are stamped. It runs on the
 * monotonic clock, and follows only wall clocks that are within a minute of it. So a wall clock that jumps far, this
 * node's included, changes nothing until a majority of the nodes have shown the new time for ten seconds. A process
 * that starts has no time to go on from, and takes that of its peers.
 *
 * <p>Of the wall clocks within that minute, all nodes follow the one that is furthest ahead, and keep following the
 * last report of a node that is gone, until it is retired. Suppose each node stamped writes with its own clock. A home
 * dies and leaves a write on its disk. Its successor, whose clock is behind, acknowledges a newer write. When the first
 * node returns, clients would be shown its older write.
 */
public final class Clocks {

    /** What a node answers to a probe while it is not sure of the cluster's time. */
    static final long UNSURE = 0;

    /** How long after its start, or after meeting a peer, a process waits for a second clock that confirms its time. */
    public static final int DOUBT_MS = 2_000;

    private static final int FORGET_EVERY_MS = 500;

    private static final class Peer {
        /** The peer's wall clock. */
        final ClockReading shown;

        /** The time that the peer goes by; null while it is not sure. */
        @Nullable
        ClockReading used;

        boolean hasAnswered;

        Peer(ClockReading shown) {
            this.shown = shown;
        }
    }

    private final Map<NodeId, Peer> peers = new LinkedHashMap<>();
    private @Nullable ClockReading own;

    /** The clock that the cluster's time follows, while all agree and that time is steady; otherwise null. */
    private @Nullable ClockReading followed;

    private int ringNodes = Integer.MAX_VALUE;
    private Predicate<NodeId> isInRing = node -> true;
    private boolean isSure;
    private boolean isConfirmed;
    private long doubtsUntilMs = Long.MIN_VALUE;
    private long nextForgetMs = Long.MIN_VALUE;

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

    /** Whether requests should wait, because no second clock confirms the time yet and one may soon report. */
    public boolean isInDoubt(long nowMs) {
        return !isSure && !isConfirmed && nowMs < doubtsUntilMs;
    }

    /** Whether the time is settled, so that rare reports of the peers' clocks are enough. */
    boolean areCalm() {
        return isSure && allAgree();
    }

    void onRing(long nowMs, int nodes, Predicate<NodeId> contains) {
        isInRing = contains;
        ringNodes = nodes;
        update(nowMs);
    }

    /** Takes this node's wall clock, at each tick. */
    public void onTick(long nowMs, long wallMs) {
        if (own == null) {
            offsetMs = wallMs - nowMs;
            own = new ClockReading(nowMs, wallMs);
            doubtsUntilMs = nowMs + DOUBT_MS;
        }
        own.read(nowMs, wallMs);
        forgetRetired(nowMs);
        if (!own.isNear(offsetMs) && hearsNearClock(nowMs)) {
            // A late report looks like a clock that was set back. So peers alone take the time back only slowly.
            long formerMs = offsetMs;
            offsetMs = formerMs - 1;
        }
        onReport(own, nowMs);
    }

    /** Takes a peer's wall clock. The time in transit is ignored, so the clock is slightly underestimated. */
    void onProbe(NodeId from, long nowMs, long wallMs) {
        Peer peer = peer(from, nowMs, wallMs);
        peer.shown.read(nowMs, wallMs);
        onReport(peer.shown, nowMs);
    }

    /** Takes what {@link #answerMs} returned on a peer. */
    void onAnswer(NodeId from, long nowMs, long usedMs) {
        Peer peer = usedMs == UNSURE ? peers.get(from) : peer(from, nowMs, usedMs);
        if (peer == null) {
            return;
        }
        peer.hasAnswered = true;
        peer.used = usedMs == UNSURE ? null : new ClockReading(nowMs, usedMs);
        if (usedMs != UNSURE && peer.shown.isNear(usedMs - nowMs)) {
            peer.shown.read(nowMs, usedMs);
        }
        onReport(peer.shown, nowMs);
    }

    /** An update looks at all peers, and all of them keep reporting. So reports that cannot matter skip it. */
    private void onReport(ClockReading clock, long nowMs) {
        boolean isBehind = clock.isNear(offsetMs) && clock.offsetMs() <= offsetMs;
        if (followed == null || followed.offsetMs() != offsetMs || !isBehind) {
            update(nowMs);
        }
    }

    /** Later processes never hear a retired node. If its clock led, they would refuse the sweeps of those that did. */
    private void forgetRetired(long nowMs) {
        if (nowMs >= nextForgetMs) {
            nextForgetMs = nowMs + FORGET_EVERY_MS;
            followed = null;
            peers.entrySet().removeIf(peer -> !peer.getValue().shown.isFresh(nowMs) && !isInRing.test(peer.getKey()));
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

    private boolean hearsNearClock(long nowMs) {
        for (Peer peer : peers.values()) {
            if (peer.shown.isFresh(nowMs) && peer.shown.isNear(offsetMs)) {
                return true;
            }
        }
        return false;
    }

    private void update(long nowMs) {
        if (own == null) {
            return;
        }
        followed = null;
        if (!isSure) {
            findFirstTime(nowMs);
        } else if (allAgree()) {
            long formerMs = offsetMs;
            ClockReading furthest = follow(offsetMs);
            followed = offsetMs == formerMs ? furthest : null;
        } else {
            follow(agreedMs(nowMs));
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

    /** Goes by the clock that is furthest ahead among those near {@code agreedMs}, and returns it. */
    private ClockReading follow(long agreedMs) {
        ClockReading furthest = own();
        long goesOnMs = ClockReading.areNear(offsetMs, agreedMs) ? offsetMs : agreedMs;
        long aheadMs = own().isNear(agreedMs) ? own().offsetMs() : goesOnMs;
        for (Peer peer : peers.values()) {
            if (peer.shown.isNear(agreedMs) && peer.shown.offsetMs() > aheadMs) {
                furthest = peer.shown;
                aheadMs = furthest.offsetMs();
            }
        }
        offsetMs = aheadMs;
        return furthest;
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
        if (steady.hasMajority(nodes(steady))) {
            return steady.medianMs();
        }
        ClockVotes used = usedByPeers(nowMs);
        // Answers that waited through a pause of this process look like an earlier time, so that needs the own clock.
        boolean follows =
                used.hasMajority(nodes(used)) && (used.medianMs() > offsetMs || own().isNear(used.medianMs()));
        return follows ? used.medianMs() : offsetMs;
    }

    /** Takes the time of a majority; failing that, of peers that are sure; failing that, the median of the clocks. */
    private void findFirstTime(long nowMs) {
        ClockVotes heard = firstVotes(nowMs, peer -> true);
        // A peer's answer may say that it does not go by its wall clock, so only peers that have answered decide.
        ClockVotes answered = firstVotes(nowMs, peer -> peer.hasAnswered);
        ClockVotes used = usedByPeers(nowMs);
        boolean hasHeardAll = answered.size() >= ringNodes;
        if (answered.hasMajority(nodes(answered)) || (hasHeardAll && used.size() == 0)) {
            follow(answered.medianMs());
            isSure = true;
        } else if (used.size() > 0) {
            // A node of release 0.1.0 answers with its wall clock even if that is wrong, so wait for further answers.
            follow(used.medianMs());
            isSure = hasHeardAll || own().isNear(offsetMs) || nowMs >= doubtsUntilMs;
        } else {
            follow(heard.size() == 0 ? offsetMs : heard.medianMs());
        }
        isConfirmed = heard.near(offsetMs) >= 2;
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
