package dev.kvorum.core.membership;

import dev.kvorum.core.membership.MembershipEffect.Trace;
import dev.kvorum.core.membership.packet.MembershipMessage.Ping;
import dev.kvorum.core.membership.packet.MembershipMessage.PingRequest;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.NodeId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Probes one member per interval. It pings the member over UDP first. If no answer comes in time, it asks other members
 * to ping the target, and pings it over TCP as well. This node suspects the member only if all these pings stay
 * unanswered until the interval ends.
 */
final class Prober {

    private final MembershipConfig config;
    private final Roster roster;
    private final Courier courier;
    private final Sequences sequences;
    private final Companions companions;
    private final LocalHealth health;

    private @Nullable Probe probe;
    private long nextAtMs;
    private SortedSet<NodeId> vouched = new TreeSet<>();

    Prober(MembershipConfig config, Roster roster, Courier courier, Sequences sequences, Companions companions) {
        this.config = config;
        this.roster = roster;
        this.courier = courier;
        this.sequences = sequences;
        this.companions = companions;
        health = new LocalHealth(config.probing().mostAwareness());
    }

    LocalHealth health() {
        return health;
    }

    void vouchFor(SortedSet<NodeId> members) {
        vouched = members;
    }

    void onTick(long nowMs, Consumer<? super MembershipEffect> out) {
        Probe current = probe;
        if (current != null && !current.acked && !current.othersAsked && nowMs >= current.directUntilMs) {
            askOthers(current, out);
        }
        if (nowMs >= nextAtMs) {
            if (current != null && !current.acked) {
                fail(nowMs, current, out);
            }
            begin(nowMs, out);
        }
    }

    /** Handles an answer to a ping. Returns false if it does not belong to the probe in flight. */
    boolean onAck(NodeId from, long sequence, Transport transport, Consumer<? super MembershipEffect> out) {
        Probe current = probe;
        if (current == null) {
            return false;
        }
        if (!isAnswer(current, from, sequence)) {
            return false;
        }
        if (!current.acked) {
            current.acked = true;
            health.improve(out);
            out.accept(new Trace(new MembershipTrace.ProbeAcked(current.target, from, transport)));
        }
        return true;
    }

    void onNack(NodeId from, long sequence) {
        if (probe != null && probe.sequence == sequence) {
            probe.hearNack(from);
        }
    }

    /**
     * Drops the probe in flight without suspecting its target, because this node was paused and may not have read the
     * answer yet.
     */
    void abandon(long nowMs) {
        probe = null;
        nextAtMs = nowMs;
    }

    private boolean isAnswer(Probe current, NodeId from, long sequence) {
        return sequence == current.sequence && current.trusts(from);
    }

    private void begin(long nowMs, Consumer<? super MembershipEffect> out) {
        Peer target = companions.nextToProbe();
        if (target == null) {
            probe = null;
            return;
        }
        int stretch = health.multiplier();
        nextAtMs = nowMs + (long) stretch * config.probing().intervalMs();
        long directUntilMs = nowMs + (long) stretch * config.probing().directTimeoutMs();
        probe = new Probe(target, sequences.next(), directUntilMs);
        out.accept(new Trace(new MembershipTrace.ProbeStarted(target.id, probe.sequence)));
        courier.send(target.seed(), Transport.UDP, new Ping(probe.sequence), out);
    }

    private void askOthers(Probe current, Consumer<? super MembershipEffect> out) {
        current.othersAsked = true;
        Peer target = roster.find(current.target);
        if (target == null) {
            return;
        }
        for (Peer relay : companions.relaysTo(target, config.probing().indirectProbes())) {
            current.ask(relay.id);
            courier.send(relay.seed(), Transport.UDP, new PingRequest(current.sequence, current.target), out);
        }
        courier.send(target.seed(), Transport.TCP, new Ping(current.sequence), out);
        out.accept(new Trace(new MembershipTrace.AskedOthers(current.target, current.relays())));
    }

    private void fail(long nowMs, Probe failed, Consumer<? super MembershipEffect> out) {
        Peer target = roster.find(failed.target);
        if (target == null || !target.state.takesPart()) {
            return;
        }
        if (target.vitals.incarnation() != failed.incarnation) {
            return; // the ping is outdated: the member has restarted or proved to be alive since it was sent
        }
        out.accept(new Trace(new MembershipTrace.ProbeFailed(failed.target, failed.missingNacks())));
        health.worsen(failed.relays() == 0 ? 1 : failed.missingNacks(), out);
        if (!vouched.contains(target.id)) {
            roster.accuse(nowMs, target, out);
        }
    }
}
