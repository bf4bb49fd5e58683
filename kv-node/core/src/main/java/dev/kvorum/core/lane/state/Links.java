package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationMessage.LaneStalled;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps track of which other nodes are live. Such a node is alive according to membership, has an open connection,
 * answers probes, and reports that it may serve its data.
 *
 * <p>Membership takes seconds to suspect a node. This class notices a closed connection at once, and an unanswered
 * probe after {@link #SILENT_MS}. The only consequence is that requests go to other nodes.
 *
 * <p>A lane with clients probes its neighbours, with which it shares a shard, in every round. For other nodes, and for
 * steady neighbours while it is idle, it relies on the {@link Pulse}: in each beat of 100 ms one lane has its turn to
 * probe, and only on the node with the lower id. If nothing is heard, all lanes probe, and count the silence from when
 * the missing probe was due. So they find a node silent as soon as they would with probes of their own. One event loop
 * may stall while the others answer, so the other lanes of its node report that.
 */
public final class Links {

    /** How long a peer may leave a probe unanswered before requests go elsewhere. */
    public static final int SILENT_MS = 500;

    private static final int PROBE_EVERY_MS = 100;

    /** A loop that is short of CPU time ticks less often. It must not spend half of its messages on probes either. */
    private static final int PROBE_EVERY_TICKS = 5;

    /** However late the ticks are. What a probe tells, such as a full disk, is believed for only twice as long. */
    private static final int MAX_PROBE_GAP_MS = SILENT_MS / 2;

    /**
     * A longer gap between two timer ticks means that this node itself paused. Its peers are then not blamed for
     * unanswered probes.
     */
    private static final int OWN_PAUSE_MS = 250;

    /** A peer that has not reached a probe after this long is still busy with the messages before it. */
    private static final int BEHIND_MS = 100;

    /** A beat and the delay of a tick. A peer that was not heard, or a lane that has not ticked, is then overdue. */
    private static final int OVERDUE_MS = PROBE_EVERY_MS + 50;

    /** However long a peer is overdue, it has the rest of {@link #SILENT_MS} to answer this lane's own probe. */
    private static final int MAX_BACKDATING_MS = 200;

    private static final class Peer {
        boolean open;
        boolean silent;

        /** Whether the lane has depended on this node since the last probe, and so probes it in the next round. */
        boolean isWatched;

        /** Whether the lane relies on the pulse, and does not probe this node in every round. */
        boolean takesTurns;

        long heardMs = Pulse.NEVER;

        /** When its last probe reached this lane. */
        long probedMs = Pulse.NEVER;

        Standing standing = Standing.STARTING;
        Pace pace = Pace.WARMING_UP;
        long waitingSinceMs = -1;

        /** When the probe {@link #timedId} was sent; -1 once it or a later one is answered. */
        long timedSinceMs = -1;

        long timedId;
    }

    private final LaneState here;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();

    /** The same peers, for the look-up with each message. */
    private final Map<NodeId, Peer> byId = new HashMap<>();

    private final TreeSet<NodeId> changed = new TreeSet<>();
    private Set<NodeId> alive = new HashSet<>();
    private long lastProbeMs = Long.MIN_VALUE / 2;
    private long lastTickMs = Long.MIN_VALUE / 2;
    private long nextTurnMs = Long.MIN_VALUE;
    private long beat = Long.MIN_VALUE;
    private long resumedMs;
    private long wallOffsetMs;
    private boolean hasTurn;
    private Pulse pulse;
    private long nextSilenceMs = Long.MIN_VALUE;
    private int ticksSinceProbe = PROBE_EVERY_TICKS;
    private Pace toldPace = Pace.WARMING_UP;

    Links(LaneState here, int lanes) {
        this.here = here;
        this.pulse = new Pulse(lanes);
    }

    public void share(Pulse ofNode) {
        pulse = ofNode;
    }

    public void onAlive(SortedSet<NodeId> members) {
        Set<NodeId> former = alive;
        alive = new HashSet<>(members);
        members.stream().filter(node -> !former.remove(node)).forEach(changed::add);
        changed.addAll(former);
    }

    public void onNodesChanged() {
        changed.addAll(peers.keySet());
    }

    void onOpened(NodeId node) {
        changed.add(node);
        Peer peer = peer(node);
        peer.open = true;
        peer.silent = false;
        peer.waitingSinceMs = -1;
        // The peer may have restarted, so forget the state that it reported on the old connection.
        peer.standing = Standing.STARTING;
        peer.pace = Pace.WARMING_UP;
        probe(node, peer);
    }

    void onClosed(NodeId node) {
        changed.add(node);
        Peer peer = peer(node);
        peer.open = false;
        peer.standing = Standing.STARTING;
    }

    public void onHeard(NodeId node) {
        Peer peer = peer(node);
        peer.heardMs = here.nowMs();
        peer.waitingSinceMs = -1;
        if (peer.silent) {
            peer.silent = false;
            changed.add(node);
        }
    }

    public void onProbe(NodeId from, Probe probe) {
        pulse.onHeard(from, here.nowMs());
        peer(from).probedMs = here.nowMs();
        here.clocks.onProbe(from, here.nowMs(), probe.wallMs());
        become(from, probe.standing(), probe.pace());
        long wallMs = here.clocks.answerMs(here.nowMs());
        boolean tellsBoth = here.hasRing() && here.table().has(Feature.MEDIAN_CLOCK);
        long usedMs = tellsBoth ? here.wallMs() : 0;
        here.send(from, new ProbeAnswer(probe.id(), here.standing(), here.pace(), wallMs, usedMs));
        if (here.isDiskFull()) {
            // A refusal, because older releases could not read another field in the answer. They ignore this one.
            here.send(from, new Refused(probe.id(), Refused.Reason.STORAGE_FULL, null));
        }
    }

    /** Called when a request is sent to a node that may be no neighbour. One of its event loops may hang alone. */
    public void watch(NodeId node) {
        peer(node).isWatched = true;
    }

    /** Whether the node lags behind this one's messages, many of which may lie in the buffers of the sockets. */
    public boolean isBehind(NodeId node) {
        Peer peer = peer(node);
        peer.isWatched = true;
        return peer.timedSinceMs >= 0 && here.nowMs() - peer.timedSinceMs > BEHIND_MS;
    }

    public void onProbeAnswer(NodeId from, ProbeAnswer answer) {
        pulse.onHeard(from, here.nowMs());
        long askedMs = -1;
        if (answer.id() >= peer(from).timedId) {
            askedMs = peer(from).timedSinceMs;
            peer(from).timedSinceMs = -1;
        }
        here.clocks.onAnswer(from, askedMs, here.nowMs(), answer.wallMs(), answer.usedMs());
        become(from, answer.standing(), answer.pace());
    }

    private void become(NodeId node, Standing standing, Pace pace) {
        Peer peer = peer(node);
        if (peer.standing != standing || peer.pace != pace) {
            changed.add(node);
        }
        peer.standing = standing;
        peer.pace = pace;
    }

    public void onTick() {
        long nowMs = here.nowMs();
        long sinceTickMs = nowMs - lastTickMs;
        if (sinceTickMs > OWN_PAUSE_MS) {
            resumedMs = nowMs;
            peers.values().forEach(peer -> peer.waitingSinceMs = -1);
        }
        lastTickMs = nowMs;
        pulse.onTick(here.lane.number(), nowMs);
        noticeClockStep(nowMs);
        hasTurn = takeTurn(nowMs);
        if (beat != Math.floorDiv(nowMs, PROBE_EVERY_MS)) {
            beat = Math.floorDiv(nowMs, PROBE_EVERY_MS);
            probeInTurn(nowMs);
            // After a late tick, the other lanes of this event loop would seem stalled.
            if (sinceTickMs < OVERDUE_MS && mayNeighboursTakeTurns()) {
                reportStalledLanes(nowMs);
            }
        }
        int gapMs = ++ticksSinceProbe >= PROBE_EVERY_TICKS ? PROBE_EVERY_MS : MAX_PROBE_GAP_MS;
        if (nowMs - lastProbeMs >= gapMs) {
            ticksSinceProbe = 0;
            lastProbeMs = nowMs;
            probeRound();
        }
        if (nowMs >= nextSilenceMs) {
            findSilent(nowMs);
        }
    }

    /** A step may move the cluster's clock, so peers must not wait for the lane's turn to see it. */
    private void noticeClockStep(long nowMs) {
        long formerMs = wallOffsetMs;
        wallOffsetMs = here.clocks.ownMs(nowMs) - nowMs;
        if (Math.abs(wallOffsetMs - formerMs) > PROBE_EVERY_MS) {
            peers.values().forEach(peer -> peer.isWatched = true);
        }
    }

    /** Whether the lane's turn has begun with this tick. What it sends now shares a frame with its probes. */
    public boolean hasTurn() {
        return hasTurn;
    }

    private void probeRound() {
        peers.forEach((node, peer) -> {
            // The probe of a turn is not awaited before the next beat.
            boolean isAwaited = peer.waitingSinceMs >= 0 && here.nowMs() - peer.waitingSinceMs >= PROBE_EVERY_MS;
            if (peer.open && (!peer.takesTurns || isAwaited || peer.silent || peer.isWatched)) {
                probe(node, peer);
            }
        });
    }

    private void probeInTurn(long nowMs) {
        boolean areClocksCalm = here.clocks.areCalm();
        boolean isIdle = mayNeighboursTakeTurns() && !here.throttle.hasClients(nowMs);
        peers.forEach((node, peer) -> {
            // Only answers tell that a disk is full, and which time a node goes by.
            boolean isCalm = areClocksCalm && peer.standing == Standing.VOTING && peer.pace.isSteady();
            boolean tookTurns = peer.takesTurns;
            peer.takesTurns = !isNeighbour(node) || (isIdle && isCalm);
            if (!peer.open || !(tookTurns || peer.takesTurns)) {
                return;
            }
            long lastMs = Math.max(pulse.heardMs(node), peer.heardMs);
            boolean isOverdue = peer.waitingSinceMs < 0 && nowMs - lastMs >= OVERDUE_MS;
            if (!peer.takesTurns || isOverdue || (hasTurn && !(isCalm && leavesTurnTo(node, peer)))) {
                probe(node, peer);
            }
            backdate(peer, lastMs);
        });
    }

    /** Older releases report no stalled lanes. */
    private boolean mayNeighboursTakeTurns() {
        return here.hasRing() && here.has(Feature.QUIET_LINKS);
    }

    private boolean leavesTurnTo(NodeId node, Peer peer) {
        return node.compareTo(here.self) < 0
                && here.nowMs() - peer.probedMs <= (here.lane.lanes() + 1L) * PROBE_EVERY_MS;
    }

    /** Counts the wait for an answer as if the probe had left a round after the peer's last sign of life. */
    private void backdate(Peer peer, long lastMs) {
        if (peer.waitingSinceMs >= 0 && !peer.silent) {
            long earliestMs = Math.max(resumedMs, here.nowMs() - MAX_BACKDATING_MS);
            peer.waitingSinceMs = Math.min(peer.waitingSinceMs, Math.max(lastMs + PROBE_EVERY_MS, earliestMs));
            nextSilenceMs = Math.min(nextSilenceMs, peer.waitingSinceMs + SILENT_MS);
        }
    }

    /** Each lane reports those that follow it, up to the next one that ticks. */
    private void reportStalledLanes(long nowMs) {
        for (int ahead = 1; ahead < here.lane.lanes(); ahead++) {
            int lane = (here.lane.number() + ahead) % here.lane.lanes();
            long stalledMs = pulse.sinceTickMs(lane, nowMs);
            if (stalledMs < OVERDUE_MS) {
                return;
            }
            peers.forEach((node, peer) -> {
                if (peer.open) {
                    here.send(node, new LaneStalled(lane, stalledMs));
                }
            });
        }
    }

    public void onStalled(NodeId from, LaneStalled report) {
        Peer peer = peer(from);
        // With probes in every round, the last answer would on average be half a round older than the stall.
        long lastMs = Math.max(here.nowMs() - report.forMs() - PROBE_EVERY_MS / 2, peer.heardMs);
        if (peer.open && peer.takesTurns && !peer.silent && here.nowMs() - lastMs >= OVERDUE_MS) {
            probe(from, peer);
            backdate(peer, lastMs);
        }
    }

    /** The turns follow the node's clock, so that lanes on different event loops stay apart. */
    private boolean takeTurn(long nowMs) {
        if (nowMs < nextTurnMs) {
            return false;
        }
        long next = Math.floorDiv(nowMs, PROBE_EVERY_MS) + 1;
        nextTurnMs = (next + Math.floorMod(here.lane.number() - next, here.lane.lanes())) * PROBE_EVERY_MS;
        return true;
    }

    private boolean isNeighbour(NodeId node) {
        return !here.hasRing() || here.table().isNeighbour(node);
    }

    private void findSilent(long nowMs) {
        nextSilenceMs = nowMs + SILENT_MS;
        peers.forEach((node, peer) -> {
            if (peer.silent || peer.waitingSinceMs < 0) {
                return;
            }
            if (nowMs - peer.waitingSinceMs >= SILENT_MS) {
                peer.silent = true;
                changed.add(node);
            } else {
                nextSilenceMs = Math.min(nextSilenceMs, peer.waitingSinceMs + SILENT_MS);
            }
        });
    }

    /**
     * Tells every peer at once when this node's pace has changed. Peers choose homes by that, so it goes out before any
     * message that the current input causes.
     */
    public void tellPace() {
        if (here.pace() != toldPace) {
            toldPace = here.pace();
            probeAll();
        }
    }

    /**
     * Sends a probe to every connected peer now. The probe also tells the peer whether this node may serve reads and
     * writes, and whether it is steady.
     */
    public void probeAll() {
        for (var entry : peers.entrySet()) {
            if (entry.getValue().open) {
                probe(entry.getKey(), entry.getValue());
            }
        }
    }

    /** Whether the set of reachable nodes, or their state, may have changed since {@link #changes} was last called. */
    public boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** What differs from the lane's present view. */
    public List<LiveView.Sight> changes() {
        List<LiveView.Sight> changes = new ArrayList<>();
        for (NodeId node : changed) {
            boolean isInRing = here.hasRing() && here.ring().node(node) != null;
            var sight = new LiveView.Sight(
                    node,
                    (isInRing && isOpen(node)) ? here.votes(peer(node).standing) : null,
                    (isInRing && isLive(node)) ? peer(node).pace : null);
            if (!here.view().has(sight)) {
                changes.add(sight);
            }
        }
        changed.clear();
        return changes;
    }

    /**
     * Whether the given node is reachable and may still be working on writes. Includes a node that is shutting down.
     */
    public boolean serves(NodeId node) {
        Peer peer = peer(node);
        return peer.open && !peer.silent && (isOpen(node) || peer.standing == Standing.DRAINING);
    }

    /** Whether the given node can serve and answers probes, whatever membership says of it. */
    public boolean answers(NodeId node) {
        return isOpen(node) && !peer(node).silent;
    }

    private boolean isLive(NodeId node) {
        return answers(node) && alive.contains(node);
    }

    private boolean isOpen(NodeId node) {
        Peer peer = peer(node);
        return peer.open && (here.votes(peer.standing) || peer.standing == Standing.MERGING);
    }

    private void probe(NodeId node, Peer peer) {
        if (peer.waitingSinceMs < 0) {
            peer.waitingSinceMs = here.nowMs();
        }
        peer.isWatched = false;
        long id = here.nextId();
        if (peer.timedSinceMs < 0) {
            peer.timedSinceMs = here.nowMs();
            peer.timedId = id;
        }
        here.send(node, new Probe(id, here.standing(), here.pace(), here.clocks.ownMs(here.nowMs())));
    }

    private Peer peer(NodeId node) {
        Peer known = byId.get(node);
        if (known == null) {
            known = new Peer();
            byId.put(node, known);
            peers.put(node, known);
        }
        return known;
    }
}
