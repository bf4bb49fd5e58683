package dev.kvorum.core.node;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.ring.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Makes the authority's leader hand over when it cannot reach a node that others can. Raft alone would keep that
 * leader, because it has a majority. The node would learn no new ring, yet remain the home of shards whose replicas
 * refuse its epoch, so that requests would fail through all nodes.
 */
final class PartialPartition {

    /** Several heartbeats. */
    static final int SILENT_MS = 1_000;

    /** By then, membership mostly suspects a node that has crashed. A needless hand-over costs one election. */
    static final int SHORTEST_WAIT_MS = 3_000;

    /** If no voter reaches all nodes, they lead in turn, and each hand-over doubles the wait up to this. */
    static final int LONGEST_WAIT_MS = 48_000;

    private final NodeId self;
    private final ToLongFunction<ReplicaId> heardMs;
    private final TreeMap<NodeId, Long> missedSinceMs = new TreeMap<>();
    private final TreeSet<ReplicaId> tried = new TreeSet<>();
    private SortedSet<NodeId> alive = new TreeSet<>();
    private SortedSet<NodeId> slow = new TreeSet<>();
    private long reachesAllSinceMs = Long.MAX_VALUE;
    private int waitMs = SHORTEST_WAIT_MS;
    private boolean hasTriedOwnZone;

    /** @param heardMs when this leader last heard a member of the Raft group */
    PartialPartition(NodeId self, ToLongFunction<ReplicaId> heardMs) {
        this.self = self;
        this.heardMs = heardMs;
    }

    void onAlive(SortedSet<NodeId> nodes) {
        alive = nodes;
    }

    /** A node whose disk hangs cannot store a new term, and so answers no leader. */
    void onSlow(SortedSet<NodeId> nodes) {
        slow = nodes;
    }

    void onLeaderChanged() {
        hasTriedOwnZone = false;
        missedSinceMs.clear();
        reachesAllSinceMs = Long.MAX_VALUE;
    }

    /** The hand-over that is due, or null. The leader must call this regularly. */
    AuthorityGroupEffect.@Nullable HandsOver due(long nowMs, Configuration members, AuthorityState state) {
        List<NodeId> missed = members.all().stream()
                .filter(member -> isSilent(member, nowMs))
                .map(ReplicaId::node)
                .filter(node -> alive.contains(node) && !slow.contains(node))
                .toList();
        missedSinceMs.keySet().retainAll(missed);
        missed.forEach(node -> missedSinceMs.putIfAbsent(node, nowMs));
        reachesAllSinceMs = missed.isEmpty() ? Math.min(reachesAllSinceMs, nowMs) : Long.MAX_VALUE;
        if (reachesAllSinceMs <= nowMs - SHORTEST_WAIT_MS) {
            waitMs = SHORTEST_WAIT_MS;
            tried.clear();
        }
        boolean isDue = missedSinceMs.values().stream().anyMatch(sinceMs -> nowMs - sinceMs >= waitMs);
        ReplicaId successor = isDue ? successor(nowMs, members, state) : null;
        if (successor == null) {
            return null;
        }
        missedSinceMs.clear();
        tried.add(successor);
        waitMs = Math.min(2 * waitMs, LONGEST_WAIT_MS);
        return new AuthorityGroupEffect.HandsOver(successor, missed);
    }

    /**
     * Links mostly fail between whole zones, so a voter in a third zone is the likeliest to reach both sides. If the
     * leadership comes back, the other voters get their turn.
     */
    private @Nullable ReplicaId successor(long nowMs, Configuration members, AuthorityState state) {
        TreeSet<String> sides = new TreeSet<>(List.of(zoneOf(self, state)));
        missedSinceMs.keySet().forEach(node -> sides.add(zoneOf(node, state)));
        List<ReplicaId> answering = members.voters().stream()
                .filter(voter -> !voter.node().equals(self) && !isSilent(voter, nowMs))
                .toList();
        if (tried.containsAll(answering)) {
            tried.clear();
        }
        return answering.stream()
                .filter(voter -> !tried.contains(voter))
                .max(Comparator.comparing((ReplicaId voter) -> !sides.contains(zoneOf(voter.node(), state)))
                        .thenComparing(voter -> !slow.contains(voter.node()))
                        .thenComparingLong(heardMs))
                .orElse(null);
    }

    /**
     * The voter of its own zone to which a leader hands over before it loses its vote, or null. An election could
     * choose a zone that is partly cut off. Only one attempt is made, because no command is accepted during it.
     */
    @Nullable
    ReplicaId successorInOwnZone(long nowMs, SortedSet<ReplicaId> staying, AuthorityState state) {
        if (hasTriedOwnZone) {
            return null;
        }
        hasTriedOwnZone = true;
        return staying.stream()
                .filter(voter -> zoneOf(voter.node(), state).equals(zoneOf(self, state)))
                .filter(voter -> !isSilent(voter, nowMs) && !slow.contains(voter.node()))
                .findFirst()
                .orElse(null);
    }

    private boolean isSilent(ReplicaId member, long nowMs) {
        return heardMs.applyAsLong(member) <= nowMs - SILENT_MS;
    }

    private static String zoneOf(NodeId node, AuthorityState state) {
        NodeEntry entry = state.node(node);
        return entry == null ? "" : entry.node().zone();
    }
}
