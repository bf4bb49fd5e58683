package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds this process's greetings, judges those of other nodes, and knows their addresses. A shell that calls it from
 * several threads must lock it.
 */
public final class Greetings {

    /** The commit numbers that the node's volume keeps. No method may block. */
    public interface Commits {

        /** The highest one that this volume has synced. */
        long synced();

        /** The highest one that another node has reported of its volume; 0 if none. */
        long witnessed(VolumeId volume);

        /** Drops the number of a volume that can never return. */
        void forget(VolumeId volume);
    }

    private static final long REJECTION_MS = 4_000;

    private final Start self;
    private final Bootstrap document;
    private final Commits commits;
    private final Consumer<EnrolmentInput> enrolment;

    /** For each other node, the process whose greeting was accepted last. */
    private final Map<NodeId, VolumeStart> welcomed = new TreeMap<>();

    private List<RingNode> neighbours = List.of();
    private AuthorityState known = AuthorityState.EMPTY;
    private @Nullable Ring ring;

    /**
     * Creates the greetings of a process that has no ring yet.
     *
     * @param enrolment is told when a greeting reveals a problem of this node itself, such as a loss of data
     */
    public Greetings(Start self, Bootstrap document, Commits commits, Consumer<EnrolmentInput> enrolment) {
        this.self = self;
        this.document = document;
        this.commits = commits;
        this.enrolment = enrolment;
    }

    /** Judges by this state from now on. The shell must then judge the greetings of its open links again. */
    public void adopt(Ring next, AuthorityState state) {
        if (!known.nodes().equals(state.nodes())) {
            state.nodes().values().forEach(this::forgetGoneVolumes);
        }
        ring = next;
        known = state;
    }

    private void forgetGoneVolumes(NodeEntry node) {
        node.former().forEach(commits::forget);
        if (node.state() == NodeState.RETIRED && node.registered() != null) {
            commits.forget(node.registered().volume());
            welcomed.remove(node.id());
        }
    }

    /**
     * Remembers addresses from a peer or an invitation, to reach nodes that this node's state does not list yet.
     * Returns the input that lets the authority ask them for the leader.
     */
    public AuthorityGroupInput meet(List<RingNode> nodes) {
        neighbours = nodes;
        return new AuthorityGroupInput.Introduced(
                new AuthorityInput.Introduced(nodes.stream().map(RingNode::id).toList()));
    }

    /**
     * Builds this node's greeting to another.
     *
     * @param other null if its id is not known yet
     * @param shown the greeting that the other node has sent; null if this node speaks first
     */
    public Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown) {
        VolumeStart own = self.volume();
        VolumeStart theirs = shown == null ? registered(other) : shown.volume();
        return new Greeting(
                self.clusterId(),
                self.generation(),
                known.epoch(),
                ring == null ? 0 : ring.hash(),
                self.node().id(),
                new VolumeStart(own.volume(), own.boot(), own.nonce(), commits.synced()),
                theirs == null
                        ? new Greeting.Witnessed(own.volume(), 0)
                        : new Greeting.Witnessed(theirs.volume(), commits.witnessed(theirs.volume())));
    }

    private @Nullable VolumeStart registered(@Nullable NodeId node) {
        NodeEntry entry = node == null ? null : known.node(node);
        return entry == null ? null : entry.registered();
    }

    /** Judges the greeting on a new link. */
    public GreetingVerdict judge(Greeting other) {
        VolumeStart last = welcomed.get(other.node());
        // Another link of the same process may have reported a higher commit number while this greeting was under way.
        GreetingVerdict verdict = last != null && last.isSameProcess(other.volume())
                ? judgeAgain(other)
                : greeting(other.node(), other).judge(other, known);
        if (verdict.isAccepted()) {
            welcomed.put(other.node(), other.volume());
        } else if (!(verdict instanceof GreetingVerdict.Refused)) {
            enrolment.accept(new EnrolmentInput.WordOfOthers(verdict));
        }
        return verdict;
    }

    /** Judges the greeting of an open link by the present state. */
    public GreetingVerdict judgeAgain(Greeting other) {
        return greeting(null, null).judgeAgain(other, known);
    }

    /**
     * Whether to close a link on which a rejected node sends Raft packets. It may have registered since it greeted, and
     * a node that has missed that learns it only from the higher epoch in a new greeting.
     */
    public static boolean isDueAgain(long sinceGreetingMs) {
        return sinceGreetingMs >= REJECTION_MS;
    }

    /** Why lanes with this ring may have no link with the node whose greeting got this verdict; null if they may. */
    public static @Nullable String refusalOfLink(Greeting other, GreetingVerdict verdict, Ring ring) {
        boolean known = ring.node(other.node()) != null;
        return switch (verdict) {
            case GreetingVerdict.Welcome() -> known ? null : other + " is not in the ring";
            case GreetingVerdict.Behind() -> known ? null : other + " is not in this ring, which is an older one";
            case GreetingVerdict.Superseded(long generation) ->
                other + " is of generation " + generation + ", which this node adopts first";
            case GreetingVerdict.Refused(RefusalCode code, String detail) -> code.word() + ": " + detail;
            case GreetingVerdict.OwnAmnesia(String detail) -> detail;
        };
    }

    /**
     * An extra message for a connecting node that may be unable to catch up through Raft; null if it needs none. A
     * retired node is told so. A node with an outdated ring gets the addresses of the present nodes, so that it can
     * find the leader.
     */
    public @Nullable ControlMessage newsFor(Greeting other) {
        if (ring == null || !other.clusterId().equals(self.clusterId()) || other.generation() != self.generation()) {
            return null;
        }
        if (known.isRetired(other.node())) {
            return new ControlMessage.Retired(other.node());
        }
        // A lagging peer needs addresses to find the leader only once the ring's nodes have been changed. Such a change
        // requires all nodes to be upgraded; before it, the peer might be unable to parse this message.
        boolean hasChanged = !known.history().changes().isEmpty();
        return hasChanged && other.epoch() < ring.epoch() ? new ControlMessage.Neighbours(ring.nodes()) : null;
    }

    /**
     * The address of another node: from the state, or else from a peer, an invitation or the bootstrap document. Null
     * if the node is unknown or retired, or has this node's own address.
     */
    public @Nullable RingNode place(NodeId node) {
        NodeEntry entry = known.node(node);
        RingNode place = entry != null ? entry.node() : heardOf(node);
        RingNode own = self.node();
        boolean isHere = place != null
                && place.host().equals(own.host())
                && place.ports().equals(own.ports());
        return isHere || known.isRetired(node) ? null : place;
    }

    private @Nullable RingNode heardOf(NodeId node) {
        return Stream.concat(neighbours.stream(), document.nodes().stream())
                .filter(named -> named.id().equals(node))
                .findFirst()
                .orElse(null);
    }
}
