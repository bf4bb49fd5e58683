package dev.kvorum.server.peer;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.address.CheckResult;
import dev.kvorum.server.thread.Clock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link Addresses} what the control links reveal about where nodes are. Datagrams are not used for that, because
 * anybody could replay them from another address. Runs on the control loop.
 */
final class AddressSearch {

    private static final int ASK_PAUSE_MS = 1_000;

    /** Asking all would cost each of a hundred nodes thousands of messages a second while a zone is down. */
    private static final int MAX_ASKED = 3;

    private final Addresses addresses;
    private final ControlLinks.Listener cluster;
    private final @Nullable String boundAddress;
    private boolean mayExchange;
    private long nextAskMs = Long.MIN_VALUE;

    AddressSearch(Addresses addresses, ControlLinks.Listener cluster, String bindHost) {
        this.addresses = addresses;
        this.cluster = cluster;
        String bound = Addresses.literal(bindHost);
        this.boundAddress = bound == null || InetAddress.ofLiteral(bound).isAnyLocalAddress() ? null : bound;
    }

    /** Asks for lost nodes. Two nodes that have moved at the same time find each other only through a third. */
    void onTick(Collection<ControlLink> links) {
        boolean couldExchange = mayExchange;
        mayExchange = cluster.exchangesAddresses();
        if (!couldExchange) {
            links.forEach(this::announce);
        }
        if (mayExchange && Clock.nowMs() >= nextAskMs) {
            nextAskMs = Clock.nowMs() + ASK_PAUSE_MS;
            for (Seed lost : addresses.lost()) {
                List<ControlLink> asked = new ArrayList<>(links);
                Collections.shuffle(asked);
                asked.stream()
                        .limit(MAX_ASKED)
                        .forEach(link -> link.send(new ControlMessage.AddressRequest(lost.id())));
            }
        }
    }

    void onOpened(ControlLink link) {
        onAddress(link.peer(), link.socket.remoteAddress().hostAddress());
        announce(link);
    }

    /** Behind a sidecar or NAT, the other node sees a source address at which this node does not listen. */
    private void announce(ControlLink link) {
        if (mayExchange && Addresses.literal(cluster.self().host()) == null) {
            String own = boundAddress != null
                    ? boundAddress
                    : link.socket.localAddress().hostAddress();
            onAddress(cluster.self().id(), own);
            link.send(new ControlMessage.Address(cluster.self().id(), own));
        }
    }

    void onRequest(ControlLink link, NodeId wanted) {
        Seed node = place(wanted);
        String address = node == null ? null : addresses.confirmed(node.contact());
        if (address != null) {
            link.send(new ControlMessage.Address(wanted, address));
        }
    }

    void onAddress(NodeId id, String address) {
        Seed node = place(id);
        if (node != null) {
            addresses.suggest(node, address);
        }
    }

    /** Judges who has greeted where {@code wanted} was looked for. A replacement has the name, but another id. */
    CheckResult result(Seed wanted, Greeting other, boolean isAccepted) {
        if (!other.clusterId().equals(cluster.greeting(null, null).clusterId())) {
            return CheckResult.OTHER_NODE;
        }
        Seed found = place(other.node());
        if (other.node().equals(wanted.id())
                || (found != null && found.contact().equals(wanted.contact()))) {
            return isAccepted ? CheckResult.ACCEPTED : CheckResult.FAILED;
        }
        return found == null ? CheckResult.FAILED : CheckResult.OTHER_NODE;
    }

    private @Nullable Seed place(NodeId id) {
        RingNode node = id.equals(cluster.self().id()) ? cluster.self() : cluster.place(id);
        return node == null ? null : Seed.of(node);
    }
}
