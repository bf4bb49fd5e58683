package dev.kvorum.operator.plan.spec;

import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the nodes that restart together: up to {@code rolling.maxUnavailable} of one zone, as far as every shard and
 * the authority keep their quorum. The caller checks that all other nodes are healthy.
 */
public final class Together {

    private Together() {}

    /** The first of these pods, and those that may go with it. One that does not serve takes none along that does. */
    public static List<PodSeen> of(Observed seen, List<PodSeen> due) {
        PodSeen first = due.getFirst();
        String zone = Pools.zoneOf(seen, first.place().zone());
        var group = new ArrayList<>(List.of(first));
        for (PodSeen pod : due.subList(1, due.size())) {
            if (group.size() < seen.spec().rolling().maxUnavailable()
                    && pod.ready() == first.ready()
                    && Pools.zoneOf(seen, pod.place().zone()).equals(zone)) {
                group.add(pod);
                if (!canSpare(seen, group)) {
                    group.removeLast();
                }
            }
        }
        return group;
    }

    private static boolean canSpare(Observed seen, List<PodSeen> pods) {
        if (seen.leader().isEmpty() || seen.ring().isEmpty()) {
            return false;
        }
        RingReport ring = seen.ring().get();
        Set<String> away = ring.nodes().stream()
                .filter(node -> pods.stream().anyMatch(pod -> pod.name().equals(node.name())))
                .map(Node::id)
                .collect(Collectors.toSet());
        return keepsVoters((Answered) seen.leader().get().answer(), away) && keepsShards(ring, Levels.of(seen), away);
    }

    private static boolean keepsVoters(Answered leader, Set<String> away) {
        List<MemberReport> voters =
                leader.members().stream().filter(MemberReport::votes).toList();
        long staying = voters.stream()
                .filter(voter -> voter.isAlive() && !away.contains(voter.id()))
                .count();
        return staying > voters.size() / 2;
    }

    /** Whatever the buckets ask for, a home needs a majority of the replicas as backers. */
    private static boolean keepsShards(RingReport ring, Levels levels, Set<String> away) {
        int needed = Math.max(ring.factor() / 2 + 1, Math.max(levels.read(), levels.write()));
        Set<String> staying = ring.nodes().stream()
                .map(Node::id)
                .filter(id -> !away.contains(id))
                .collect(Collectors.toSet());
        return away.stream().allMatch(id -> ring.shardsAtRisk(id, staying, needed) == 0);
    }
}
