package dev.kvorum.core.node.outlier;

import static dev.kvorum.core.node.outlier.OutlierPacket.NONE;

import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.node.outlier.OutlierEffect.Send;
import dev.kvorum.core.node.outlier.OutlierPacket.Fitness;
import dev.kvorum.core.node.outlier.OutlierPacket.Named;
import dev.kvorum.core.node.outlier.OutlierPacket.Report;
import dev.kvorum.core.node.outlier.OutlierPacket.Route;
import dev.kvorum.core.node.outlier.OutlierPacket.Tag;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Pings other nodes, and keeps what they report. A healthy node pings only a few neighbours, its panel, so the cost
 * does not grow with the cluster. One that may be slow pings all nodes. Between two calm nodes that ping each other,
 * the answer waits for the next ping, which halves the packets.
 */
final class Peers {

    private static final int PANEL = 4;
    private static final int PANEL_PER_ZONE = 2;
    private static final int OTHERS_EVERY_TICKS = 5;

    /** Silence needs both time and pings, or a node that stalls would take its own delay for a peer's failure. */
    private static final int FAILED_AFTER_MS = 2_500;

    private static final int FAILED_AFTER_PINGS = 4;
    private static final int LATE_AFTER_MS = 800;
    private static final int TCP_EVERY_PINGS = 25;

    private static final int TCP_AFTER_PINGS = 6;
    private static final int CAUSE_KEPT_MS = 10_000;

    static final class Peer {
        final Pings pings = new Pings();
        private RingNode node;
        private boolean isInPanel;
        private int unanswered;
        private long heardMs;
        private @Nullable Report report;
        private @Nullable Symptom cause;
        private long causeUntilMs;

        /** Its ping that the next one of this node will answer. */
        private long held = NONE;

        private long heldSinceMs;

        private Peer(RingNode node) {
            this.node = node;
        }

        boolean isHeard() {
            return report != null;
        }

        boolean isWell() {
            return report != null && report.fitness() == Fitness.WELL;
        }

        boolean canTakeOver(long nowMs) {
            return report != null
                    && report.fitness() != Fitness.ABSENT
                    && (unanswered <= 1 || nowMs - heardMs < LATE_AFTER_MS);
        }

        boolean isMuchBetter(Symptom symptom, Figures own, boolean isCold) {
            return report != null && own.isMuchWorse(symptom, report.figures(), isCold);
        }
    }

    private final NodeId self;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private final Map<Route, Peer> senders = new HashMap<>();
    private List<Row> ownRows = List.of();
    private boolean usesTags;
    private long ticks;

    Peers(NodeId self) {
        this.self = self;
    }

    void onRing(Ring ring, List<Row> rows, int featureLevel) {
        usesTags = featureLevel >= Feature.QUIET_LINKS.level();
        ownRows = rows.stream().filter(row -> row.entry().isReplica(self)).toList();
        TreeSet<NodeId> neighbours = new TreeSet<>();
        ownRows.forEach(row -> neighbours.addAll(row.replicas()));
        peers.keySet().removeIf(id -> ring.node(id) == null);
        senders.clear();
        for (RingNode node : ring.nodes()) {
            if (!node.id().equals(self)) {
                Peer peer = peers.computeIfAbsent(node.id(), _ -> new Peer(node));
                peer.node = node;
                senders.put(new Named(node.id(), self), peer);
                senders.put(Tag.of(node.id(), self), peer);
            }
        }
        List<Peer> inTurn = new ArrayList<>(peers.tailMap(self).values());
        inTurn.addAll(peers.headMap(self).values());
        List<String> zones = new ArrayList<>();
        for (Peer peer : inTurn) {
            peer.isInPanel = neighbours.contains(peer.node.id())
                    && zones.size() < PANEL
                    && Collections.frequency(zones, peer.node.zone()) < PANEL_PER_ZONE;
            if (peer.isInPanel) {
                zones.add(peer.node.zone());
            }
        }
    }

    void ping(long nowMs, Report own, boolean isInDoubt, Consumer<? super OutlierEffect> out) {
        boolean isTurnOfAll = ++ticks % OTHERS_EVERY_TICKS == 0;
        for (Peer peer : peers.values()) {
            if (!peer.isInPanel && !isInDoubt) {
                peer.report = null;
                peer.unanswered = 0;
            } else if (peer.isInPanel || isTurnOfAll || (peer.unanswered > 0 && peer.isHeard())) {
                OutlierPacket ping = packet(nowMs, peer, peer.pings.onSent(nowMs), own);
                out.accept(new Send(peer.node, Transport.UDP, ping));
                peer.unanswered++;
                if (isInDoubt && peer.unanswered % TCP_EVERY_PINGS == TCP_AFTER_PINGS) {
                    // Disk and CPU can be compared even where no datagram passes.
                    out.accept(new Send(peer.node, Transport.TCP, ping));
                }
                if (peer.unanswered > FAILED_AFTER_PINGS && nowMs - peer.heardMs > FAILED_AFTER_MS) {
                    peer.report = null;
                }
            }
            answerHeld(nowMs, peer, own, out);
            if (own.cause() != null || peer.cause != null) {
                peer.pings.excuse();
            }
            peer.cause = nowMs < peer.causeUntilMs ? peer.cause : null;
        }
    }

    /** Returns false if the packet is not from a node of the ring, or not for this one. */
    boolean onReceived(long nowMs, OutlierInput.Received received, Report own, Consumer<? super OutlierEffect> out) {
        OutlierPacket packet = received.packet();
        Peer peer = senders.get(packet.route());
        if (peer == null) {
            return false;
        }
        peer.cause = packet.report().cause();
        peer.causeUntilMs = nowMs + CAUSE_KEPT_MS;
        boolean isDatagram = received.transport() == Transport.UDP;
        if (peer.pings.isKnown(packet.answer())) {
            peer.report = packet.report();
            peer.heardMs = nowMs;
            peer.unanswered = 0;
            if (isDatagram) {
                peer.pings.onAnswer(nowMs, packet.answer(), packet.heldMs());
            }
        }
        if (packet.ping() != NONE) {
            // An answer that overtook an earlier one would make that look lost.
            answerHeld(nowMs, peer, own, out);
            boolean areCalm = own.isCalm() && packet.report().isCalm();
            if (usesTags && isDatagram && peer.isInPanel && areCalm) {
                peer.held = packet.ping();
                peer.heldSinceMs = nowMs;
            } else {
                var answer = new OutlierPacket(routeTo(peer), NONE, packet.ping(), 0, own);
                out.accept(new Send(peer.node, received.transport(), answer));
            }
        }
        return true;
    }

    private void answerHeld(long nowMs, Peer peer, Report own, Consumer<? super OutlierEffect> out) {
        if (peer.held != NONE) {
            out.accept(new Send(peer.node, Transport.UDP, packet(nowMs, peer, NONE, own)));
        }
    }

    /** Takes the held answer along, if there is one. */
    private OutlierPacket packet(long nowMs, Peer peer, long ping, Report own) {
        long answer = peer.held;
        peer.held = NONE;
        int heldMs = answer == NONE ? 0 : Math.clamp(nowMs - peer.heldSinceMs, 0, Integer.MAX_VALUE);
        return new OutlierPacket(routeTo(peer), ping, answer, heldMs, own);
    }

    private Route routeTo(Peer peer) {
        return usesTags ? Tag.of(self, peer.node.id()) : new Named(self, peer.node.id());
    }

    /** The figure of the best link, which no single bad peer can raise. */
    int best(ToIntFunction<Pings> figure) {
        int best = Integer.MAX_VALUE;
        for (Peer peer : peers.values()) {
            if (peer.isInPanel && peer.isHeard()) {
                best = Math.min(best, figure.applyAsInt(peer.pings));
            }
        }
        return best == Integer.MAX_VALUE ? 0 : best;
    }

    SortedSet<NodeId> those(Predicate<Peer> test) {
        TreeSet<NodeId> found = new TreeSet<>();
        for (Peer peer : peers.values()) {
            if (test.test(peer)) {
                found.add(peer.node.id());
            }
        }
        return found;
    }

    /** Whether this node has shards, and such peers are a majority of each. */
    boolean areMajority(Predicate<Peer> test) {
        SortedSet<NodeId> found = those(test);
        for (Row row : ownRows) {
            int voters = 0;
            for (NodeId voter : row.voters()) {
                voters += found.contains(voter) ? 1 : 0;
            }
            if (voters < row.majority()) {
                return false;
            }
        }
        return !ownRows.isEmpty();
    }

    /** Whether some shard of this node lacks a majority of healthy peers. */
    boolean needThisNode() {
        return !ownRows.isEmpty() && !areMajority(Peer::isWell);
    }

    SortedMap<NodeId, Symptom> causes() {
        TreeMap<NodeId, Symptom> causes = new TreeMap<>();
        for (Peer peer : peers.values()) {
            if (peer.cause != null) {
                causes.put(peer.node.id(), peer.cause);
            }
        }
        return causes;
    }
}
