package dev.kvorum.server.admin;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether this node lacks links to members that are alive, as beside nodes that speak another protocol, or behind
 * a closed peer port. Members that are down do not count: if the survivors of a lost majority were unready, the Service
 * would have no node left for the requests that one replica can answer.
 */
final class Isolation {

    /** How long a link may be missing. Gossip needs some of this time to notice that a killed node is down. */
    static final long PATIENCE_MS = 5_000;

    private static final int MAX_NAMED = 3;

    private Isolation() {}

    /** Whether the member is alive, and has had no link with this node for longer than a reconnect takes. */
    static boolean isUnlinked(NodeView node, MemberRow member) {
        return isAlive(member) && Math.min(member.sinceMs(), node.unlinkedMs(member.id())) >= PATIENCE_MS;
    }

    /**
     * Why this node should get no clients although its state is ready; null if it may. That is so if the missing links
     * alone keep it from serving most shards. With fewer, the fault lies with the nodes at their other ends.
     */
    static @Nullable String reason(NodeView node) {
        CurrentRing founded = node.founded();
        if (founded == null || node.standing().state() != NodeStanding.State.READY) {
            return null;
        }
        // A node that has just started gets no patience: it would be ready until it turned out that no link opens.
        List<MemberRow> missing = node.members().stream()
                .filter(member ->
                        isUnlinked(node, member) || (isAlive(member) && node.unlinkedMs(member.id()) == NodeView.NEVER))
                .toList();
        return !missing.isEmpty() && barMostShards(founded, missing)
                ? "cannot replicate with " + names(missing) + ": alive, but unreachable on the peer port"
                : null;
    }

    private static boolean barMostShards(CurrentRing founded, List<MemberRow> members) {
        Set<NodeId> missing = members.stream().map(MemberRow::id).collect(Collectors.toSet());
        Ring ring = founded.ring();
        int needed = needed(founded);
        long barred = ring.entries().stream()
                .filter(entry -> entry.replicas().stream()
                                .filter(replica -> !missing.contains(replica))
                                .count()
                        < needed)
                .count();
        return 2 * barred > ring.shards();
    }

    /** A majority of the replicas, or fewer if no bucket waits for that many. */
    private static int needed(CurrentRing founded) {
        int factor = founded.ring().factor();
        int most = founded.buckets().stream()
                .filter(bucket -> !bucket.isDeleted())
                .mapToInt(bucket ->
                        Math.max(bucket.read().of(factor), bucket.write().of(factor)))
                .max()
                .orElse(factor);
        return Math.min(most, factor / 2 + 1);
    }

    private static String names(List<MemberRow> members) {
        String named =
                members.stream().map(MemberRow::name).sorted().limit(MAX_NAMED).collect(Collectors.joining(", "));
        return members.size() > MAX_NAMED ? named + " and " + (members.size() - MAX_NAMED) + " more" : named;
    }

    private static boolean isAlive(MemberRow member) {
        return member.state().equals("alive");
    }
}
