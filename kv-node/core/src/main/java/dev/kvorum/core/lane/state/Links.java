package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.Standing;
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
 * <p>A lane probes its neighbours, with which it shares a shard, in every round. In a large cluster most nodes are no
 * neighbours, so the lanes take turns to probe those. If one does not answer, the lane tells the others, which then
 * probe it too, and so find it silent as soon as a neighbour would.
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

    private static final class Peer {
        boolean open;
        boolean silent;

        /** Whether the lane has depended on this node since the last probe, and so probes it in the next round. */
        boolean isWatched;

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
    private boolean hadTurn;
    private long nextSilenceMs = Long.MIN_VALUE;
    private int ticksSinceProbe = PROBE_EVERY_TICKS;
    private Pace toldPace = Pace.WARMING_UP;

    Links(LaneState here) {
        this.here = here;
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
        peer.waitingSinceMs = -1;
        if (peer.silent) {
            peer.silent = false;
            changed.add(node);
        }
    }

    public void onProbe(NodeId from, Probe probe) {
        here.clocks.onProbe(from, here.nowMs(), probe.wallMs());
        become(from, probe.standing(), probe.pace());
        here.send(from, new ProbeAnswer(probe.id(), here.standing(), here.pace(), here.clocks.answerMs(here.nowMs())));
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
        if (answer.id() >= peer(from).timedId) {
            peer(from).timedSinceMs = -1;
        }
        here.clocks.onAnswer(from, here.nowMs(), answer.wallMs());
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
        if (nowMs - lastTickMs > OWN_PAUSE_MS) {
            peers.values().forEach(peer -> peer.waitingSinceMs = -1);
        }
        lastTickMs = nowMs;
        int gapMs = ++ticksSinceProbe >= PROBE_EVERY_TICKS ? PROBE_EVERY_MS : MAX_PROBE_GAP_MS;
        if (nowMs - lastProbeMs >= gapMs) {
            ticksSinceProbe = 0;
            lastProbeMs = nowMs;
            probeRound(nowMs);
        }
        if (nowMs >= nextSilenceMs) {
            findSilent(nowMs);
        }
    }

    private void probeRound(long nowMs) {
        boolean hasTurn = takeTurn(nowMs);
        List<NodeId> overdue = new ArrayList<>(0);
        peers.forEach((node, peer) -> {
            boolean isAwaited = peer.waitingSinceMs >= 0 || peer.silent;
            if (peer.open && isAwaited && hadTurn) {
                overdue.add(node);
            }
            if (peer.open && (hasTurn || isAwaited || peer.isWatched || isNeighbour(node))) {
                probe(node, peer);
            }
        });
        hadTurn = hasTurn;
        if (!overdue.isEmpty() && here.lane.lanes() > 1) {
            here.emit(new ReplicationEffect.ToAllLanes(new ReplicationInput.ProbesOverdue(overdue)));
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

    /** Called when a lane of this node has waited a round for these nodes to answer its probes. */
    public void onOverdue(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            Peer peer = peer(node);
            if (peer.open && peer.waitingSinceMs < 0 && !isNeighbour(node)) {
                peer.waitingSinceMs = Math.max(0, here.nowMs() - PROBE_EVERY_MS);
                nextSilenceMs = Math.min(nextSilenceMs, peer.waitingSinceMs + SILENT_MS);
                probe(node, peer);
            }
        }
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
