package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MembershipMessage.ExchangeRequest;
import dev.kvorum.core.membership.packet.MembershipMessage.Ping;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.membership.packet.Transport;
import java.util.function.Consumer;

/**
 * Periodic work besides probing and gossip: exchanging the whole member list with a member, pinging a dead member, and
 * contacting a seed node that is unknown or dead. Without it, two halves of a cluster that declared each other dead
 * during a partition would never talk again.
 */
final class Upkeep {

    private static final int SEEDS_AT_START = 3;

    private final MembershipConfig config;
    private final Courier courier;
    private final Companions companions;
    private final Seeds seeds;
    private final Sequences sequences;

    private boolean started;
    private boolean joined;
    private long nextExchangeMs;
    private long nextDeadProbeMs;
    private long nextSeedMs;
    private long nextGreetingMs;
    private long deadProbeSequence = -1;
    private Transport deadProbeTransport = Transport.TCP;

    Upkeep(MembershipConfig config, Courier courier, Companions companions, Seeds seeds, Sequences sequences) {
        this.config = config;
        this.courier = courier;
        this.companions = companions;
        this.seeds = seeds;
        this.sequences = sequences;
    }

    void onTick(long nowMs, Consumer<? super MembershipEffect> out) {
        if (!started) {
            start(nowMs, out);
        }
        if (nowMs >= nextExchangeMs) {
            nextExchangeMs = nowMs + config.upkeep().exchangeIntervalMs();
            companions.pick(1, null).forEach(peer -> exchange(peer.seed(), out));
        }
        if (nowMs >= nextDeadProbeMs) {
            nextDeadProbeMs = nowMs + config.upkeep().deadProbeIntervalMs();
            askOneOfTheDead(out);
        }
        if (nowMs >= nextSeedMs) {
            nextSeedMs = nowMs
                    + (joined
                            ? config.upkeep().seedIntervalMs()
                            : config.probing().intervalMs());
            askOneSeed(out);
        }
    }

    /**
     * Called when another node has sent its whole member list. From then on the local node counts as joined, and
     * contacts seed nodes less often.
     */
    void onExchanged() {
        joined = true;
    }

    /**
     * Called when a member that was considered dead or departed has sent a packet. Both sides may have missed much
     * gossip, so they exchange their whole member lists.
     */
    void onReturned(long nowMs, Peer peer, Consumer<? super MembershipEffect> out) {
        if (nowMs >= nextGreetingMs) {
            nextGreetingMs = nowMs + config.probing().intervalMs();
            exchange(peer.seed(), out);
        }
    }

    /**
     * Called after this node was paused. Brings the next exchange of member lists forward to now, so that the node
     * learns what happened meanwhile.
     */
    void onGap(long nowMs) {
        nextExchangeMs = nowMs;
    }

    boolean onAck(long sequence) {
        return sequence == deadProbeSequence;
    }

    private void start(long nowMs, Consumer<? super MembershipEffect> out) {
        started = true;
        joined = seeds.isEmpty();
        nextExchangeMs = nowMs + companions.jitter(config.upkeep().exchangeIntervalMs());
        nextDeadProbeMs = nowMs + companions.jitter(config.upkeep().deadProbeIntervalMs());
        nextSeedMs = nowMs + config.probing().intervalMs();
        for (int asked = 0; asked < Math.min(SEEDS_AT_START, seeds.count()); asked++) {
            askOneSeed(out);
        }
    }

    private void askOneSeed(Consumer<? super MembershipEffect> out) {
        Seed missing = seeds.nextMissing();
        if (missing != null) {
            exchange(missing, out);
        }
    }

    private void askOneOfTheDead(Consumer<? super MembershipEffect> out) {
        Peer dead = companions.nextDead();
        if (dead != null) {
            deadProbeSequence = sequences.next();
            // alternate between UDP and TCP, because some networks let only one of the two through
            deadProbeTransport = deadProbeTransport == Transport.UDP ? Transport.TCP : Transport.UDP;
            courier.send(dead.seed(), deadProbeTransport, new Ping(deadProbeSequence), out);
        }
    }

    private void exchange(Seed with, Consumer<? super MembershipEffect> out) {
        courier.send(with, Transport.TCP, new ExchangeRequest(courier.everything()), out);
    }
}
