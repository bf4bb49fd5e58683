package dev.kvorum.server.http;

import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Notices when a node begins to serve that has no clients yet, because it is new or has restarted. Each registered
 * start counts once, when the node is a home, since by then it is ready and steady. A node that only loses its homes
 * for a while, as under overload, keeps its clients and does not count.
 */
final class Newcomers {

    private final NodeView node;
    private final Map<NodeId, VolumeStart> known = new HashMap<>();

    /** The nodes that were in the ring at the first look, but had not registered a start yet. */
    private final Set<NodeId> starting = new HashSet<>();

    private boolean hasLooked;

    Newcomers(NodeView node) {
        this.node = node;
    }

    /** Whether one has come since the last look. Called about once a second. */
    boolean look() {
        CurrentRing founded = node.founded();
        if (founded == null) {
            return false;
        }
        if (!hasLooked) {
            hasLooked = true;
            founded.ring().nodes().forEach(each -> starting.add(each.id()));
            starting.removeIf(id -> noteStart(founded, id));
        }
        known.keySet().retainAll(founded.state().nodes().keySet());
        Set<NodeId> homes = new HashSet<>();
        for (int shard = 0; shard < founded.ring().shards(); shard++) {
            homes.add(node.home(shard));
        }
        boolean hasCome = false;
        for (NodeId home : homes) {
            hasCome |= noteStart(founded, home) && !starting.remove(home);
        }
        return hasCome;
    }

    /** Remembers the node's registered start, and returns whether it is a new one. */
    private boolean noteStart(CurrentRing founded, NodeId id) {
        NodeEntry entry = founded.state().node(id);
        VolumeStart start = entry == null ? null : entry.registered();
        if (start == null) {
            return false;
        }
        VolumeStart former = known.put(id, start);
        return former == null || !former.isSameProcess(start);
    }
}
