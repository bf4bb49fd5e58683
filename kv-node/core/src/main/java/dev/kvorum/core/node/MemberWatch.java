package dev.kvorum.core.node;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.membership.Member;
import dev.kvorum.core.membership.MemberState;
import dev.kvorum.core.membership.MembershipEffect;
import dev.kvorum.core.ring.NodeId;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Turns changes in membership into inputs for the replication machines of the same node. */
public final class MemberWatch {

    private final NodeId self;
    private final TreeSet<NodeId> alive = new TreeSet<>();

    public MemberWatch(NodeId self) {
        this.self = self;
    }

    /** The other nodes that membership considers alive. */
    public ReplicationInput.MembersChanged members() {
        return new ReplicationInput.MembersChanged(new TreeSet<>(alive));
    }

    /**
     * The input that every replication machine of this node must get because of a membership event; null if there is
     * none.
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
