package dev.kvorum.server.door;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the authority.
 *
 * @param state the replicated state, as far as this node has applied it and written it to disk
 * @param leader null if this node knows of none
 * @param role this node's Raft role
 * @param applied index of the last log entry that {@code state} contains
 * @param committed index of the last log entry that this node knows to be committed
 * @param voters the present voters
 */
public record AuthorityView(
        AuthorityState state,
        @Nullable NodeId leader,
        Role role,
        long term,
        long applied,
        long committed,
        List<NodeId> voters) {

    public AuthorityView {
        voters = List.copyOf(voters);
    }
}
