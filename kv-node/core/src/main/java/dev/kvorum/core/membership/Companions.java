package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members with which this node communicates: which one to probe next, which ones to ask for indirect pings,
 * and which dead one to ping again.
 */
final class Companions {

    private final Roster roster;
    private final Own own;
    private final RandomGenerator random;
    private final ProbeOrder probeOrder;
    private @Nullable NodeId lastDead;

    Companions(Roster roster, Own own, RandomGenerator random) {
        this.roster = roster;
        this.own = own;
        this.random = random;
        probeOrder = new ProbeOrder(random);
    }

    /** The next member to probe, or null when this node is alone. */
    @Nullable
    Peer nextToProbe() {
        for (Peer peer : roster.all()) {
            if (peer.state.takesPart()) {
                probeOrder.addIfAbsent(peer.id);
            }
        }
        NodeId next = probeOrder.next(roster::takesPart);
        return next == null ? null : roster.find(next);
    }

    /** Chooses up to {@code most} different members at random, alive or suspect ones. */
    List<Peer> pick(int most, @Nullable NodeId except) {
        List<Peer> candidates = new ArrayList<>();
        for (Peer peer : roster.all()) {
            if (peer.state.takesPart() && !peer.id.equals(except)) {
                candidates.add(peer);
            }
        }
        List<Peer> picked = new ArrayList<>();
        while (picked.size() < most && !candidates.isEmpty()) {
            picked.add(candidates.remove(random.nextInt(candidates.size())));
        }
        return picked;
    }

    /**
     * Chooses the members to ask for indirect pings. One is in a third zone if possible, because no other reaches the
     * target while its zone and this node's are cut off from each other.
     */
    List<Peer> relaysTo(Peer target, int most) {
        List<Peer> relays = pick(most, target.id);
        if (!relays.isEmpty() && relays.stream().noneMatch(relay -> isBridge(relay, target))) {
            List<Peer> bridges =
                    roster.all().stream().filter(peer -> isBridge(peer, target)).toList();
            if (!bridges.isEmpty()) {
                relays.set(0, bridges.get(random.nextInt(bridges.size())));
            }
        }
        return relays;
    }

    private boolean isBridge(Peer peer, Peer target) {
        String zone = peer.profile.zone();
        return peer.state == MemberState.ALIVE && !zone.equals(own.zone()) && !zone.equals(target.profile.zone());
    }

    /**
     * A random delay shorter than the period, so that nodes that start together do not send everything at the same
     * moments.
     */
    long jitter(int periodMs) {
        return random.nextInt(periodMs);
    }

    /** The next dead member to ping: each call returns another one in turn. Null when there are none. */
    @Nullable
    Peer nextDead() {
        List<Peer> dead = roster.inState(MemberState.DEAD);
        if (dead.isEmpty()) {
            return null;
        }
        NodeId last = lastDead;
        Peer next = dead.stream()
                .filter(peer -> last == null || peer.id.compareTo(last) > 0)
                .findFirst()
                .orElse(dead.getFirst());
        lastDead = next.id;
        return next;
    }
}
