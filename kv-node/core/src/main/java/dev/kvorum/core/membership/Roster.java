package dev.kvorum.core.membership;

import dev.kvorum.core.membership.MembershipEffect.MemberChanged;
import dev.kvorum.core.membership.MembershipEffect.Trace;
import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Rumour;
import dev.kvorum.core.membership.packet.Vitals;
import dev.kvorum.core.ring.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about all other members. Of two rumours about a member, the one with the higher incarnation
 * wins, and within one incarnation the later {@link MemberState}. So all nodes end with the same view, in whatever
 * order the rumours reach them. Each change is passed on by gossip.
 */
final class Roster {

    private final MembershipConfig config;
    private final NodeId self;
    private final GossipQueue gossip;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private SortedSet<NodeId> retired = new TreeSet<>();
    private int takingPart;

    Roster(MembershipConfig config, NodeId self, GossipQueue gossip) {
        this.config = config;
        this.self = self;
        this.gossip = gossip;
    }

    @Nullable
    Peer find(NodeId id) {
        return peers.get(id);
    }

    Collection<Peer> all() {
        return Collections.unmodifiableCollection(peers.values());
    }

    /** How many members are alive or suspect, this node included. */
    int clusterSize() {
        return takingPart + 1;
    }

    boolean takesPart(NodeId id) {
        Peer peer = peers.get(id);
        return peer != null && peer.state.takesPart();
    }

    List<Peer> inState(MemberState state) {
        return peers.values().stream().filter(peer -> peer.state == state).toList();
    }

    /**
     * Merges a rumour about another member into the member list. The rumour may come from that member or from any other
     * node. The caller filters out rumours about the local node.
     */
    void hear(long nowMs, Rumour rumour, Consumer<? super MembershipEffect> out) {
        Peer peer = peers.get(rumour.subject());
        if (peer == null) {
            meet(nowMs, rumour, out);
            return;
        }
        int newer = Long.compare(rumour.incarnation(), peer.vitals.incarnation());
        if (newer < 0) {
            return;
        }
        if (newer == 0) {
            hearSameIncarnation(nowMs, peer, rumour, out);
        } else {
            hearNewIncarnation(nowMs, peer, rumour, out);
        }
    }

    /**
     * Handles the state that a member reports for itself in a packet header. If its incarnation or heartbeat counter is
     * lower than the one remembered here, or the same incarnation has another address, the member has restarted. The
     * next packet to it then carries the remembered values, so that it can continue above them.
     */
    void hearSpeaker(long nowMs, Rumour word, Consumer<? super MembershipEffect> out) {
        hear(nowMs, word, out);
        Peer peer = peers.get(word.subject());
        if (peer != null) {
            peer.knowsLessOfItself = peer.vitals.newerThan(word.vitals()) || !peer.profile.equals(word.profile());
        }
    }

    /** Called when this node has probed the member and got no answer. */
    void accuse(long nowMs, Peer peer, Consumer<? super MembershipEffect> out) {
        switch (peer.state) {
            case ALIVE -> becomeSuspect(nowMs, peer, self, out);
            case SUSPECT -> confirm(peer, self, out);
            case DEAD, LEFT -> {}
        }
    }

    /** Declares suspected members dead when their timeout has passed, and removes the members that left long ago. */
    void onTick(long nowMs, Consumer<? super MembershipEffect> out) {
        for (Peer peer : peers.values()) {
            Suspicion suspicion = peer.suspicion;
            if (suspicion != null && nowMs >= suspicion.deadlineMs()) {
                become(nowMs, peer, MemberState.DEAD, self, out);
            }
        }
        peers.values().removeIf(peer -> leftLongAgo(nowMs, peer));
    }

    /**
     * Extends the deadline of each suspected member by the time for which this node was paused. During the pause the
     * node could not hear that the member is alive.
     */
    void putOff(long nowMs, long gapMs) {
        for (Peer peer : peers.values()) {
            if (peer.suspicion != null) {
                peer.suspicion.putOff(nowMs, gapMs);
            }
        }
    }

    /** Forgets the retired nodes, and ignores later rumours about them. */
    void forget(long nowMs, SortedSet<NodeId> gone, Consumer<? super MembershipEffect> out) {
        retired = gone;
        for (NodeId id : gone) {
            Peer peer = peers.remove(id);
            if (peer != null) {
                become(nowMs, peer, MemberState.LEFT, id, out);
            }
        }
    }

    private boolean leftLongAgo(long nowMs, Peer peer) {
        return peer.state == MemberState.LEFT
                && nowMs - peer.sinceMs >= config.upkeep().leftRetentionMs();
    }

    private void meet(long nowMs, Rumour rumour, Consumer<? super MembershipEffect> out) {
        if (rumour.state() == MemberState.LEFT || retired.contains(rumour.subject())) {
            return; // ignore unknown nodes that have left, or gossip about them would circulate for ever
        }
        if (peers.size() >= config.upkeep().maxMembers()) {
            out.accept(new Trace(new MembershipTrace.RosterFull(rumour.subject())));
            return;
        }
        Peer peer = new Peer(rumour, nowMs);
        peers.put(peer.id, peer);
        if (rumour.state().takesPart()) {
            takingPart++;
        }
        if (rumour.state() == MemberState.SUSPECT) {
            peer.suspicion = suspicion(nowMs, rumour.accuser());
        }
        announce(peer, out);
    }

    private void hearSameIncarnation(long nowMs, Peer peer, Rumour rumour, Consumer<? super MembershipEffect> out) {
        freshen(peer, rumour.vitals(), out);
        switch (rumour.state()) {
            case ALIVE -> {}
            case SUSPECT, DEAD -> hearAccusation(nowMs, peer, rumour, out);
            case LEFT -> {
                if (peer.state != MemberState.LEFT) {
                    become(nowMs, peer, MemberState.LEFT, peer.id, out);
                }
            }
        }
    }

    private void hearAccusation(long nowMs, Peer peer, Rumour rumour, Consumer<? super MembershipEffect> out) {
        switch (peer.state) {
            case ALIVE -> becomeSuspect(nowMs, peer, rumour.accuser(), out);
            case SUSPECT -> confirm(peer, rumour.accuser(), out);
            case DEAD, LEFT -> {}
        }
    }

    private void hearNewIncarnation(long nowMs, Peer peer, Rumour rumour, Consumer<? super MembershipEffect> out) {
        peer.profile = rumour.profile();
        peer.vitals = rumour.vitals();
        peer.knowsLessOfItself = false;
        switch (rumour.state()) {
            case ALIVE, LEFT -> become(nowMs, peer, rumour.state(), peer.id, out);
            case SUSPECT -> becomeSuspect(nowMs, peer, rumour.accuser(), out);
            case DEAD -> {
                // Another node declared the member dead. This node only suspects it, which gives the member time to
                // refute: the other node may have been cut off from it.
                if (peer.state.takesPart()) {
                    becomeSuspect(nowMs, peer, rumour.accuser(), out);
                } else {
                    become(nowMs, peer, MemberState.DEAD, rumour.accuser(), out);
                }
            }
        }
    }

    private void freshen(Peer peer, Vitals vitals, Consumer<? super MembershipEffect> out) {
        if (!vitals.newerThan(peer.vitals)) {
            return;
        }
        boolean scoreChanged = vitals.score() != peer.vitals.score();
        peer.vitals = vitals;
        if (scoreChanged) {
            announce(peer, out);
        }
    }

    private void confirm(Peer peer, NodeId accuser, Consumer<? super MembershipEffect> out) {
        Suspicion suspicion = peer.suspicion;
        if (suspicion == null || !suspicion.confirm(accuser)) {
            return;
        }
        out.accept(new Trace(
                new MembershipTrace.Confirmed(peer.id, accuser, suspicion.confirmations(), suspicion.deadlineMs())));
        peer.accuser = accuser;
        gossip.add(peer.rumour());
    }

    private void becomeSuspect(long nowMs, Peer peer, NodeId accuser, Consumer<? super MembershipEffect> out) {
        peer.suspicion = suspicion(nowMs, accuser);
        become(nowMs, peer, MemberState.SUSPECT, accuser, out);
    }

    private Suspicion suspicion(long nowMs, NodeId accuser) {
        int intervalMs = config.probing().intervalMs();
        MembershipConfig.Suspecting limits = config.suspecting();
        int othersThanUsAndSuspect = Math.max(0, clusterSize() - 2);
        return new Suspicion(
                nowMs,
                (long) limits.leastIntervals() * intervalMs,
                (long) limits.mostIntervals() * intervalMs,
                Math.min(limits.confirmations(), othersThanUsAndSuspect),
                accuser);
    }

    private void become(
            long nowMs, Peer peer, MemberState state, NodeId accuser, Consumer<? super MembershipEffect> out) {
        takingPart += (state.takesPart() ? 1 : 0) - (peer.state.takesPart() ? 1 : 0);
        if (peer.state != state) {
            peer.sinceMs = nowMs;
        }
        if (state != MemberState.SUSPECT) {
            peer.suspicion = null;
        }
        peer.state = state;
        peer.accuser = accuser;
        announce(peer, out);
    }

    private void announce(Peer peer, Consumer<? super MembershipEffect> out) {
        gossip.add(peer.rumour());
        out.accept(new MemberChanged(peer.member()));
    }
}
