package dev.kvorum.server.control;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.membership.LocalNode;
import dev.kvorum.core.membership.MembershipConfig;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.peer.PeerLinks;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds and checks greetings: the messages in which two nodes tell each other their cluster, id and volume when they
 * connect. May be used from any thread.
 */
public final class Greetings implements PeerLinks.Self {

    private record Adopted(Ring ring, AuthorityState state) {}

    private final AuthorityStart start;
    private final Consumer<GreetingVerdict> aboutSelf;
    private volatile @Nullable Adopted adopted;
    private volatile List<RingNode> neighbours = List.of();

    /**
     * For each other node, the process whose greeting was accepted last. If the same process opens another link, it is
     * recognised and gets only a shorter check.
     */
    private final Map<NodeId, VolumeStart> welcomed = new ConcurrentHashMap<>();

    /**
     * Creates the builder and checker of this node's greetings.
     *
     * @param aboutSelf called when another node's greeting reveals a problem of this node, such as a loss of data
     */
    Greetings(AuthorityStart start, Consumer<GreetingVerdict> aboutSelf) {
        this.start = start;
        this.aboutSelf = aboutSelf;
    }

    void adopt(Ring ring, AuthorityState state) {
        boolean sameNodes = known().nodes().equals(state.nodes());
        adopted = new Adopted(ring, state);
        if (!sameNodes) {
            state.nodes().values().forEach(this::forgetGoneVolumes);
        }
    }

    private void forgetGoneVolumes(NodeEntry node) {
        node.former().forEach(volume -> start.store().forgetWitnessed(volume.toString()));
        if (node.state() == NodeState.RETIRED && node.registered() != null) {
            start.store().forgetWitnessed(node.registered().volume().toString());
            welcomed.remove(node.id());
        }
    }

    /**
     * Remembers node addresses that a peer has sent, or that came with the admin request to join the cluster. They let
     * this node reach nodes that its own copy of the authority's state does not list yet.
     */
    void meet(List<RingNode> nodes) {
        neighbours = nodes;
    }

    /**
     * An extra message for a connecting node that may be unable to catch up through Raft; null if it needs none. A
     * retired node is told so. A node with an outdated ring gets the addresses of the present nodes, so that it can
     * find the leader.
     */
    @Nullable
    ControlMessage newsFor(Greeting other) {
        Adopted now = adopted;
        if (now == null || !isOfThisGroup(other)) {
            return null;
        }
        if (isRetired(other.node())) {
            return new ControlMessage.Retired(other.node());
        }
        // A lagging peer needs addresses to find the leader only once the ring's nodes have been changed. Such a change
        // requires all nodes to be upgraded; before it, the peer might be unable to parse this message.
        boolean hasChanged = !now.state().history().changes().isEmpty();
        return hasChanged && other.epoch() < now.ring().epoch()
                ? new ControlMessage.Neighbours(now.ring().nodes())
                : null;
    }

    private boolean isOfThisGroup(Greeting other) {
        return other.clusterId().equals(start.clusterId()) && other.generation() == start.generation();
    }

    private boolean isRetired(NodeId node) {
        NodeEntry entry = known().node(node);
        return entry != null && entry.state() == NodeState.RETIRED;
    }

    @Override
    public NodeId id() {
        return start.id();
    }

    public MembershipConfig membershipConfig() {
        return MembershipConfig.ofInterval(start.config().probe().probeIntervalMs());
    }

    public LocalNode member() {
        RingNode place = start.place();
        return new LocalNode(
                start.clusterId(), id(), new Profile(place.name(), place.zone(), place.host(), place.ports()));
    }

    @Override
    public Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown) {
        Adopted now = adopted;
        VolumeStart volume = start.volume();
        return new Greeting(
                start.clusterId(),
                start.generation(),
                now == null ? 0 : now.ring().epoch(),
                now == null ? 0 : now.ring().hash(),
                id(),
                volume,
                witnessed(shown == null ? volumeOf(other) : shown.volume().volume()));
    }

    private @Nullable VolumeId volumeOf(@Nullable NodeId other) {
        Adopted now = adopted;
        NodeEntry entry = now == null || other == null ? null : now.state().node(other);
        VolumeStart registered = entry == null ? null : entry.registered();
        return registered == null ? null : registered.volume();
    }

    private Greeting.Witnessed witnessed(@Nullable VolumeId volume) {
        return volume == null
                ? new Greeting.Witnessed(start.volumeId(), 0)
                : new Greeting.Witnessed(volume, start.store().witnessed(volume.toString()));
    }

    @Override
    public GreetingVerdict judge(Greeting other) {
        VolumeStart last = welcomed.get(other.node());
        if (last != null && last.isSameProcess(other.volume())) {
            return heard(judgeAgain(other));
        }
        GreetingVerdict verdict = heard(greeting(other.node(), other).judge(other, known()));
        if (verdict instanceof GreetingVerdict.Welcome || verdict instanceof GreetingVerdict.Behind) {
            welcomed.put(other.node(), other.volume());
        }
        return verdict;
    }

    private GreetingVerdict heard(GreetingVerdict verdict) {
        if (verdict instanceof GreetingVerdict.OwnAmnesia || verdict instanceof GreetingVerdict.Superseded) {
            aboutSelf.accept(verdict);
        }
        return verdict;
    }

    @Override
    public GreetingVerdict judgeAgain(Greeting other) {
        return greeting(null, null).judgeAgain(other, known());
    }

    private AuthorityState known() {
        Adopted now = adopted;
        return now == null ? AuthorityState.EMPTY : now.state();
    }

    /**
     * The address of another node, from the authority's state. Failing that, it is taken from the addresses that this
     * node was given when it founded or joined the cluster, or later by a peer. Null if the node is unknown or is
     * retired. Also null if it is registered at this node's own address, because this node would connect to itself.
     */
    @Nullable
    RingNode place(NodeId node) {
        Adopted now = adopted;
        NodeEntry entry = now == null ? null : now.state().node(node);
        RingNode place = entry != null ? entry.node() : heardOf(node);
        RingNode own = start.place();
        boolean isHere = place != null
                && place.host().equals(own.host())
                && place.ports().equals(own.ports());
        return isHere || isRetired(node) ? null : place;
    }

    private @Nullable RingNode heardOf(NodeId node) {
        return Stream.concat(neighbours.stream(), start.kept().document().nodes().stream())
                .filter(named -> named.id().equals(node))
                .findFirst()
                .orElse(null);
    }

    @Override
    public void witness(String volumeId, long syncedCommit) {
        start.store().witness(volumeId, syncedCommit);
    }
}
