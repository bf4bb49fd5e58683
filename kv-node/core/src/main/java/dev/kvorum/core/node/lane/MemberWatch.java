package dev.kvorum.core.node.lane;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.membership.Member;
import dev.kvorum.core.membership.MembershipEffect;
import dev.kvorum.core.membership.MembershipInput;
import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Turns membership's effects into inputs for the lanes of the same node. */
public final class MemberWatch {

    private final NodeId self;
    private final TreeSet<NodeId> alive = new TreeSet<>();

    public MemberWatch(NodeId self) {
        this.self = self;
    }

    /** Tells membership which nodes belong to the cluster, and which were retired. */
    public static MembershipInput nodesOf(Ring ring, AuthorityState state) {
        TreeSet<NodeId> retired = new TreeSet<>(state.nodes().keySet());
        retired.removeIf(id -> !state.isRetired(id));
        return new MembershipInput.NodesChanged(
                ring.nodes().stream().map(Seed::of).toList(), retired);
    }

    /** The other nodes that membership considers alive. */
    public ReplicationInput.MembersChanged members() {
        return new ReplicationInput.MembersChanged(new TreeSet<>(alive));
    }

    /**
     * Translates an effect of membership into an input for all lanes of this node. Returns null if the effect does not
     * concern them.
     */
    public @Nullable ReplicationInput onEffect(MembershipEffect effect) {
        return switch (effect) {
            case MembershipEffect.MemberChanged(Member member) -> onMember(member);
            case MembershipEffect.SelfRefuted ignored -> new ReplicationInput.WasAway();
            case MembershipEffect.LoopGap ignored -> new ReplicationInput.WasAway();
            case MembershipEffect.Send ignored -> null;
            case MembershipEffect.Left ignored -> null;
            case MembershipEffect.Trace ignored -> null;
        };
    }

    private @Nullable ReplicationInput onMember(Member member) {
        if (member.id().equals(self)) {
            return null;
        }
        boolean changed = member.state() == MemberState.ALIVE ? alive.add(member.id()) : alive.remove(member.id());
        return changed ? members() : null;
    }
}
