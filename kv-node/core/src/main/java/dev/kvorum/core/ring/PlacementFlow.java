package dev.kvorum.core.ring;

import dev.kvorum.core.step.Invariants;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds the flow of least cost through a {@link PlacementNetwork}: the primal-dual method of Ford and Fulkerson, with
 * the blocking flows of Dinic (1970).
 *
 * <p>Each vertex has a height, its dual variable. Along an arc that can take more flow, the height never rises by more
 * than the arc costs. Where it rises by exactly that, the arc is called tight, and only tight arcs are used. When no
 * more flow reaches the sink along them, the height of all vertices that cannot be reached grows by one, which makes
 * new arcs tight. Costs are 0 and 1, so this takes few rounds. In the end the heights prove that no complete flow costs
 * less.
 */
final class PlacementFlow {

    private static final int UNREACHED = -1;

    private final PlacementNetwork network;
    private final int[] order;
    private final int[] height;
    private final int[] level;
    private final int[] nextArc;
    private final int[] queue;
    private final int[][] together;

    private PlacementFlow(PlacementNetwork network) {
        this.network = network;
        this.order = scattered(network.shards);
        this.height = new int[network.vertices()];
        this.level = new int[network.vertices()];
        this.nextArc = new int[network.vertices()];
        this.queue = new int[network.vertices()];
        int nodes = network.quotas.nodes();
        this.together = new int[nodes][nodes];
    }

    /**
     * Gives every shard its nodes (its replicas, or its home), by filling {@code network} with a flow of least cost.
     * The cost is the number of assignments that differ from the present ones. Returns a lower bound of that cost,
     * computed independently from the dual problem: if the two are equal, the result is proven optimal.
     */
    static int fill(PlacementNetwork network) {
        PlacementFlow flow = new PlacementFlow(network);
        flow.keepInRounds();
        while (!flow.isComplete()) {
            flow.deal();
            flow.augment();
            if (!flow.isComplete()) {
                flow.raiseUnreached();
            }
        }
        return Math.toIntExact(network.lowerBound(flow.height));
    }

    private boolean isComplete() {
        for (int shard = 0; shard < network.shards; shard++) {
            if (network.missing(shard) > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Lets every shard keep one of its present nodes before any keeps a second; at first only their arcs are tight.
     * Otherwise a cluster that doubles would move all replicas of half of its shards. The moves of a shard follow each
     * other, and its quorums would soon consist of cold nodes alone.
     */
    private void keepInRounds() {
        for (boolean anyKept = true; anyKept; ) {
            anyKept = false;
            for (int shard : order) {
                anyKept |= network.missing(shard) > 0 && dealOne(shard);
            }
        }
    }

    /**
     * A greedy pass of the placement: assigns a node to a shard if that moves as little data as possible, and the node
     * still has room in its quota of shards. Shards that find no such node are left to a later step. Among several such
     * nodes, the one that has used the smallest part of its quota wins. Ties go to the node that shares the fewest
     * shards with the shard's other replicas, so that a failed node's load falls on many others.
     */
    private void deal() {
        countTogether();
        for (int shard : order) {
            for (int wanted = network.missing(shard); wanted > 0 && dealOne(shard); wanted--) {}
        }
    }

    private boolean dealOne(int shard) {
        int bestZone = -1;
        int bestArc = -1;
        int bestNode = -1;
        for (int zone = tightArc(shard, 0); zone >= 0; zone = tightArc(shard, zone + 1)) {
            int cell = network.head(shard, zone);
            for (int arc = tightArc(cell, 0); arc >= 0; arc = tightArc(cell, arc + 1)) {
                int node = network.nodeAt(network.head(cell, arc));
                if (node >= 0 && wayOut(network.head(cell, arc)) >= 0 && isBetter(shard, node, bestNode)) {
                    bestZone = zone;
                    bestArc = arc;
                    bestNode = node;
                }
            }
        }
        if (bestNode < 0) {
            return false;
        }
        int cell = network.head(shard, bestZone);
        countTogether(shard, bestNode);
        leave(network.head(cell, bestArc));
        network.push(cell, bestArc);
        network.push(shard, bestZone);
        return true;
    }

    private boolean isBetter(int shard, int node, int best) {
        if (best < 0) {
            return true;
        }
        long nodeFill = (long) network.load(node) * network.quotas.most(best);
        long bestFill = (long) network.load(best) * network.quotas.most(node);
        if (nodeFill != bestFill) {
            return nodeFill < bestFill;
        }
        return meetings(shard, node) < meetings(shard, best);
    }

    private int meetings(int shard, int node) {
        BitSet chosen = network.nodesOf(shard);
        int meetings = 0;
        for (int other = chosen.nextSetBit(0); other >= 0; other = chosen.nextSetBit(other + 1)) {
            meetings += together[node][other];
        }
        return meetings;
    }

    private void countTogether() {
        for (int[] row : together) {
            Arrays.fill(row, 0);
        }
        for (int shard = 0; shard < network.shards; shard++) {
            BitSet chosen = network.nodesOf(shard);
            for (int node = chosen.nextSetBit(0); node >= 0; node = chosen.nextSetBit(node + 1)) {
                for (int other = chosen.nextSetBit(0); other >= 0; other = chosen.nextSetBit(other + 1)) {
                    together[node][other]++;
                }
            }
        }
    }

    private void countTogether(int shard, int node) {
        BitSet chosen = network.nodesOf(shard);
        for (int other = chosen.nextSetBit(0); other >= 0; other = chosen.nextSetBit(other + 1)) {
            together[node][other]++;
            together[other][node]++;
        }
    }

    /**
     * The arc by which one more unit of flow, that is one more replica, can get from a storage node's vertex to the
     * sink; -1 if there is none. Only arcs of zero reduced cost are used. The direct arc carries the node's fair share
     * of replicas, rounded down. One more can pass through a vertex that several nodes share, which limits how many of
     * them round up.
     */
    private int wayOut(int vertex) {
        for (int arc = tightArc(vertex, 0); arc >= 0 && arc < PlacementNetwork.EXITS; arc = tightArc(vertex, arc + 1)) {
            int next = network.head(vertex, arc);
            if (next == network.sink || tightArc(next, 0) == 0) {
                return arc;
            }
        }
        return -1;
    }

    private void leave(int vertex) {
        int arc = wayOut(vertex);
        int next = network.head(vertex, arc);
        if (next != network.sink) {
            network.push(next, 0);
        }
        network.push(vertex, arc);
    }

    /**
     * Sends as much flow as the arcs of zero reduced cost can carry, always along the shortest paths (Dinic's
     * algorithm).
     */
    private void augment() {
        while (reachSink()) {
            Arrays.fill(nextArc, 0);
            for (int shard : order) {
                for (int wanted = network.missing(shard); wanted > 0 && augmentFrom(shard); wanted--) {}
            }
        }
    }

    /**
     * Numbers the vertices by their distance from the shards that still need a node. Returns whether the sink can be
     * reached.
     */
    private boolean reachSink() {
        Arrays.fill(level, UNREACHED);
        int end = 0;
        for (int shard : order) {
            if (network.missing(shard) > 0) {
                level[shard] = 0;
                queue[end++] = shard;
            }
        }
        for (int at = 0; at < end && level[network.sink] == UNREACHED; at++) {
            int vertex = queue[at];
            for (int arc = tightArc(vertex, 0); arc >= 0; arc = tightArc(vertex, arc + 1)) {
                int next = network.head(vertex, arc);
                if (level[next] == UNREACHED) {
                    level[next] = level[vertex] + 1;
                    queue[end++] = next;
                }
            }
        }
        return level[network.sink] != UNREACHED;
    }

    private boolean augmentFrom(int vertex) {
        if (vertex == network.sink) {
            return true;
        }
        for (int arc = tightArc(vertex, nextArc[vertex]); arc >= 0; arc = tightArc(vertex, arc + 1)) {
            nextArc[vertex] = arc;
            int next = network.head(vertex, arc);
            if (level[next] == level[vertex] + 1 && augmentFrom(next)) {
                network.push(vertex, arc);
                return true;
            }
        }
        level[vertex] = UNREACHED;
        return false;
    }

    private void raiseUnreached() {
        for (int vertex = 0; vertex < height.length; vertex++) {
            if (level[vertex] == UNREACHED) {
                height[vertex]++;
            }
        }
        boolean possible = height[network.sink] <= network.quotas.nodes() + 1;
        Invariants.check(possible, "no placement of %d shards meets its quotas", network.shards);
    }

    /**
     * The first arc of {@code vertex}, at or after number {@code from}, that has spare capacity and zero reduced cost;
     * -1 if there is none.
     */
    private int tightArc(int vertex, int from) {
        int arc = network.nextArc(vertex, from);
        while (arc >= 0 && height[network.head(vertex, arc)] - height[vertex] != network.cost(vertex, arc)) {
            arc = network.nextArc(vertex, arc + 1);
        }
        return arc;
    }

    /**
     * All shard numbers in an order in which consecutive ones are far apart. The shards that are placed first have the
     * freest choice of nodes; in numerical order, these would all lie next to each other in the key space.
     */
    private static int[] scattered(int shards) {
        int stride = (int) (shards * 618L / 1_000) | 1;
        int[] order = new int[shards];
        Arrays.setAll(order, i -> (int) ((long) i * stride % shards));
        return order;
    }
}
