package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Chooses the authority's voters: an odd number of at most five, spread over the zones, with as few changes as
 * possible.
 *
 * <p>A voter is replaced when its volume is lost, when it holds no shards while other nodes do, or when fewer voters
 * are needed. It is also replaced when its zone has at least two voters more than another zone that could provide one.
 * An unreachable voter keeps its vote until its volume is declared lost. But a node that was chosen and becomes
 * unreachable before Raft has promoted it loses its place.
 *
 * <p>New voters are nodes that hold shards, if any do, and preferably those that are alive and have all their data.
 */
public final class VoterChoice {

    /** The largest number of Raft voters. More would make commits slower and the group hardly safer. */
    public static final int MAX = 5;

    private final AuthorityState state;
    private final SortedSet<NodeId> alive;
    private final SortedSet<NodeId> inLog;
    private final TreeMap<NodeId, Integer> shards = new TreeMap<>();
    private final List<NodeEntry> chosen = new ArrayList<>();
    private final List<NodeEntry> spare = new ArrayList<>();

    private VoterChoice(AuthorityState state, SortedSet<NodeId> alive, SortedSet<NodeId> inLog) {
        this.state = state;
        this.alive = alive;
        this.inLog = inLog;
        state.shards()
                .forEach(shard -> shard.entry().replicas().forEach(replica -> shards.merge(replica, 1, Integer::sum)));
    }

    /**
     * Chooses the Raft voters, and returns them in order of id.
     *
     * @param alive the nodes that membership considers alive
     * @param inLog the nodes that are voters in Raft's present configuration
     */
    public static List<NodeId> of(AuthorityState state, SortedSet<NodeId> alive, SortedSet<NodeId> inLog) {
        return new VoterChoice(state, alive, inLog).choose();
    }

    private List<NodeId> choose() {
        for (NodeEntry node : state.nodes().values()) {
            if (node.isCurrent()) {
                (stays(node) ? chosen : spare).add(node);
            }
        }
        boolean someOwn = chosen.stream().anyMatch(this::owns) || spare.stream().anyMatch(this::owns);
        if (someOwn) {
            chosen.removeIf(node -> !owns(node));
            spare.removeIf(node -> !owns(node));
        }
        int wanted = wanted(chosen.size() + spare.size());
        while (chosen.size() > wanted) {
            // Fewer voters survive fewer failures, so an unreachable one goes first, whatever its zone.
            List<NodeEntry> silent =
                    chosen.stream().filter(node -> !alive.contains(node.id())).toList();
            chosen.remove(leaver(silent.isEmpty() ? chosen : silent));
        }
        while (chosen.size() < wanted) {
            take(newcomer());
        }
        while (isLopsided()) {
            chosen.remove(leaver(chosen));
            take(newcomer());
        }
        return chosen.stream().map(NodeEntry::id).sorted().toList();
    }

    private boolean stays(NodeEntry node) {
        boolean speaks = alive.contains(node.id()) || inLog.contains(node.id());
        return speaks && state.voters().contains(node.id());
    }

    private static int wanted(int candidates) {
        int most = Math.min(MAX, candidates);
        return most % 2 == 1 ? most : Math.max(0, most - 1);
    }

    private boolean owns(NodeEntry node) {
        return shards.containsKey(node.id());
    }

    private boolean isLopsided() {
        Map<String, Integer> voters = votersByZone();
        int most = voters.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        return spare.stream()
                .filter(this::isSound)
                .anyMatch(node -> voters.getOrDefault(node.node().zone(), 0) + 2 <= most);
    }

    private Map<String, Integer> votersByZone() {
        Map<String, Integer> voters = new TreeMap<>();
        chosen.forEach(node -> voters.merge(node.node().zone(), 1, Integer::sum));
        return voters;
    }

    private boolean isSound(NodeEntry node) {
        return alive.contains(node.id()) && node.state() != NodeState.PENDING;
    }

    /**
     * The Raft voter to drop, from the zone with the most voters. One that is unreachable or still pending goes first;
     * ties go to the highest id.
     */
    private NodeEntry leaver(List<NodeEntry> candidates) {
        Map<String, Integer> voters = votersByZone();
        return candidates.stream()
                .min(Comparator.comparingInt((NodeEntry node) ->
                                -voters.getOrDefault(node.node().zone(), 0))
                        .thenComparingInt(node -> isSound(node) ? 1 : 0)
                        .thenComparing(NodeEntry::id, Comparator.reverseOrder()))
                .orElseThrow();
    }

    /**
     * The node to add as a Raft voter. Nodes that are alive and have all their data come first, then those in the zone
     * with the fewest voters. Ties are broken by zone name and id.
     */
    private NodeEntry newcomer() {
        Map<String, Integer> voters = votersByZone();
        return spare.stream()
                .min(Comparator.comparingInt((NodeEntry node) -> isSound(node) ? 0 : 1)
                        .thenComparingInt(
                                node -> voters.getOrDefault(node.node().zone(), 0))
                        .thenComparing(node -> node.node().zone())
                        .thenComparing(NodeEntry::id))
                .orElseThrow();
    }

    private void take(NodeEntry newcomer) {
        spare.remove(newcomer);
        chosen.add(newcomer);
    }
}
