package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps track of which other nodes are live. Such a node is alive according to membership, has an open connection,
 * answers probes, and reports that it may serve its data.
 *
 * <p>Membership takes seconds to suspect a node. This class notices a closed connection at once, and an unanswered
 * probe after {@link #SILENT_MS}. The only consequence is that requests go to other nodes.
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
        Standing standing = Standing.STARTING;
        Pace pace = Pace.WARMING_UP;
        long waitingSinceMs = -1;

        /** When the probe {@link #timedId} was sent; -1 once it or a later one is answered. */
        long timedSinceMs = -1;

        long timedId;
    }

    private final LaneState here;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private TreeSet<NodeId> alive = new TreeSet<>();
    private long lastProbeMs = Long.MIN_VALUE / 2;
    private long lastTickMs = Long.MIN_VALUE / 2;
    private int ticksSinceProbe = PROBE_EVERY_TICKS;
    private Pace toldPace = Pace.WARMING_UP;
    private boolean changed;

    Links(LaneState here) {
        this.here = here;
    }

    public void onAlive(SortedSet<NodeId> members) {
        alive = new TreeSet<>(members);
        changed = true;
    }

    public void onNodesChanged() {
        changed = true;
    }

    void onOpened(NodeId node) {
        changed = true;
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
        changed = true;
        Peer peer = peer(node);
        peer.open = false;
        peer.standing = Standing.STARTING;
    }

    public void onHeard(NodeId node) {
        Peer peer = peer(node);
        peer.waitingSinceMs = -1;
        changed |= peer.silent;
        peer.silent = false;
    }

    public void onProbe(NodeId from, Probe probe) {
        here.clocks.onProbe(from, here.nowMs(), probe.wallMs());
        become(peer(from), probe.standing(), probe.pace());
        here.send(from, new ProbeAnswer(probe.id(), here.standing(), here.pace(), here.clocks.answerMs(here.nowMs())));
        if (here.isDiskFull()) {
            // A refusal, because older releases could not read another field in the answer. They ignore this one.
            here.send(from, new Refused(probe.id(), Refused.Reason.STORAGE_FULL, null));
        }
    }

    /** Whether the node lags behind this one's messages, many of which may lie in the buffers of the sockets. */
    public boolean isBehind(NodeId node) {
        long sinceMs = peer(node).timedSinceMs;
        return sinceMs >= 0 && here.nowMs() - sinceMs > BEHIND_MS;
    }

    public void onProbeAnswer(NodeId from, ProbeAnswer answer) {
        if (answer.id() >= peer(from).timedId) {
            peer(from).timedSinceMs = -1;
        }
        here.clocks.onAnswer(from, here.nowMs(), answer.wallMs());
        become(peer(from), answer.standing(), answer.pace());
    }

    private void become(Peer peer, Standing standing, Pace pace) {
        changed |= peer.standing != standing || peer.pace != pace;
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
            probeAll();
        }
        for (Peer peer : peers.values()) {
            if (!peer.silent && peer.waitingSinceMs >= 0 && nowMs - peer.waitingSinceMs >= SILENT_MS) {
                peer.silent = true;
                changed = true;
            }
        }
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

    /** Whether the set of reachable nodes, or their state, may have changed since {@link #view} was last called. */
    public boolean hasChanged() {
        return changed;
    }

    public LiveView view() {
        changed = false;
        SortedSet<NodeId> live = those(this::isLive);
        TreeMap<NodeId, Pace> paces = new TreeMap<>();
        live.forEach(node -> paces.put(node, peer(node).pace));
        return new LiveView(
                live,
                paces,
                those(node -> isLive(node) && here.votes(peer(node).standing)),
                those(this::isOpen),
                those(node -> isOpen(node) && here.votes(peer(node).standing)));
    }

    private SortedSet<NodeId> those(Predicate<NodeId> chosen) {
        TreeSet<NodeId> those = new TreeSet<>();
        if (here.hasRing()) {
            for (RingNode node : here.ring().nodes()) {
                if (chosen.test(node.id())) {
                    those.add(node.id());
                }
            }
        }
        return those;
    }

    /**
     * Whether the given node is reachable and may still be working on writes. Includes a node that is shutting down.
     */
    boolean serves(NodeId node) {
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
        long id = here.nextId();
        if (peer.timedSinceMs < 0) {
            peer.timedSinceMs = here.nowMs();
            peer.timedId = id;
        }
        here.send(node, new Probe(id, here.standing(), here.pace(), here.clocks.ownMs(here.nowMs())));
    }

    private Peer peer(NodeId node) {
        return peers.computeIfAbsent(node, unknown -> new Peer());
    }
}
