package dev.kvorum.server.control;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.membership.LocalNode;
import dev.kvorum.core.membership.MembershipConfig;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.EnrolmentInput;
import dev.kvorum.core.node.Greetings;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.peer.PeerLinks;
import dev.kvorum.storage.NodeStorage;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives this node's {@link Greetings} the store's commit numbers, and lets any thread use them. */
public final class SharedGreetings implements PeerLinks.Self {

    private record Stored(NodeStorage store) implements Greetings.Commits {
        @Override
        public long synced() {
            return store.syncedCommit();
        }

        @Override
        public long witnessed(VolumeId volume) {
            return store.witnessed(volume.toString());
        }

        @Override
        public void forget(VolumeId volume) {
            store.forgetWitnessed(volume.toString());
        }
    }

    private final AuthorityStart start;
    private final Greetings greetings;

    SharedGreetings(AuthorityStart start, Consumer<EnrolmentInput> enrolment) {
        this.start = start;
        this.greetings =
                new Greetings(start.arrival().start(), start.kept().document(), new Stored(start.store()), enrolment);
    }

    @Override
    public NodeId id() {
        return start.id();
    }

    public MembershipConfig membershipConfig() {
        return MembershipConfig.ofInterval(start.config().probe().probeIntervalMs());
    }

    public LocalNode member() {
        return new LocalNode(start.clusterId(), id(), Profile.of(start.place()));
    }

    @Override
    public void witness(String volumeId, long syncedCommit) {
        start.store().witness(volumeId, syncedCommit);
    }

    @Override
    public synchronized Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown) {
        return greetings.greeting(other, shown);
    }

    @Override
    public synchronized GreetingVerdict judge(Greeting other) {
        return greetings.judge(other);
    }

    @Override
    public synchronized GreetingVerdict judgeAgain(Greeting other) {
        return greetings.judgeAgain(other);
    }

    synchronized void adopt(Ring ring, AuthorityState state) {
        greetings.adopt(ring, state);
    }

    synchronized AuthorityGroupInput meet(List<RingNode> nodes) {
        return greetings.meet(nodes);
    }

    synchronized @Nullable ControlMessage newsFor(Greeting other) {
        return greetings.newsFor(other);
    }

    synchronized @Nullable RingNode place(NodeId node) {
        return greetings.place(node);
    }
}
