package dev.kvorum.core.membership;

import dev.kvorum.core.membership.MembershipEffect.Trace;
import dev.kvorum.core.membership.packet.MembershipMessage.Ack;
import dev.kvorum.core.membership.packet.MembershipMessage.Nack;
import dev.kvorum.core.membership.packet.MembershipMessage.Ping;
import dev.kvorum.core.membership.packet.MembershipMessage.PingRequest;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.NodeId;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The indirect pings that this node has sent on behalf of other nodes. Each is kept until the target's answer has been
 * passed on, or until it expires. Their number is limited.
 */
final class Relays {

    private static final int MAX = 256;

    private final MembershipConfig config;
    private final Roster roster;
    private final Courier courier;
    private final Sequences sequences;
    private final TreeMap<Long, Relay> bySequence = new TreeMap<>();

    Relays(MembershipConfig config, Roster roster, Courier courier, Sequences sequences) {
        this.config = config;
        this.roster = roster;
        this.courier = courier;
        this.sequences = sequences;
    }

    void onRequest(long nowMs, Seed origin, PingRequest request, Consumer<? super MembershipEffect> out) {
        Peer target = roster.find(request.target());
        if (target == null) {
            courier.send(origin, Transport.UDP, new Nack(request.sequence()), out);
        } else if (bySequence.size() >= MAX) {
            out.accept(new Trace(new MembershipTrace.RelaysFull(origin.id())));
        } else {
            long sequence = sequences.next();
            bySequence.put(sequence, relay(nowMs, origin, request));
            courier.send(target.seed(), Transport.UDP, new Ping(sequence), out);
        }
    }

    /** Passes an answer on to the node that asked for the ping. Returns false if the answer belongs to no such ping. */
    boolean onAck(NodeId from, long sequence, Consumer<? super MembershipEffect> out) {
        Relay relay = bySequence.get(sequence);
        if (relay == null || !relay.target().equals(from)) {
            return false;
        }
        bySequence.remove(sequence);
        courier.send(relay.origin(), Transport.UDP, new Ack(relay.sequence()), out);
        return true;
    }

    void onTick(long nowMs, Consumer<? super MembershipEffect> out) {
        Iterator<Map.Entry<Long, Relay>> entries = bySequence.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<Long, Relay> entry = entries.next();
            Relay relay = entry.getValue();
            if (nowMs >= relay.nackAtMs()) {
                courier.send(relay.origin(), Transport.UDP, new Nack(relay.sequence()), out);
                entry.setValue(relay.nacked());
            }
            if (nowMs >= relay.expiresAtMs()) {
                entries.remove();
            }
        }
    }

    void clear() {
        bySequence.clear();
    }

    private Relay relay(long nowMs, Seed origin, PingRequest request) {
        // the nack must reach the node that asked for the ping before that node's own probe times out
        int nackAfterMs = config.probing().directTimeoutMs() * 4 / 5;
        int keptMs = 2 * config.probing().intervalMs();
        return new Relay(origin, request.sequence(), request.target(), nowMs + nackAfterMs, nowMs + keptMs);
    }
}
