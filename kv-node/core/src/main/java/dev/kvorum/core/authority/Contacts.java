package dev.kvorum.core.authority;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Picks the nodes that are asked for the leader, one after the other, while this node knows of no leader. */
final class Contacts {

    private final NodeId self;
    private final @Nullable Bootstrap document;
    private List<NodeId> introduced = List.of();
    private int next;

    Contacts(NodeId self, @Nullable Bootstrap document) {
        this.self = self;
        this.document = document;
    }

    void introduce(List<NodeId> nodes) {
        introduced = nodes;
    }

    /** The next node to ask for the leader; null when no other node is known. */
    @Nullable
    NodeId next(AuthorityState state, SortedSet<NodeId> alive) {
        TreeSet<NodeId> known = new TreeSet<>(alive);
        known.addAll(introduced);
        if (document != null) {
            document.nodes().stream().map(RingNode::id).forEach(known::add);
        }
        state.nodes().values().stream()
                .filter(NodeEntry::isCurrent)
                .map(NodeEntry::id)
                .forEach(known::add);
        known.remove(self);
        List<NodeId> contacts = List.copyOf(known);
        return contacts.isEmpty() ? null : contacts.get(Math.floorMod(next++, contacts.size()));
    }
}
