package dev.kvorum.core.ring;

import java.util.Arrays;

/**
 * How many replicas (or homes, the replicas that coordinate writes) each node must hold. Each node has a floor, its
 * exact share rounded down. Some nodes must hold one more, so that all replicas are given out. Nodes with an equal
 * claim to one more form a pool, which says how many of them get it. The flow then picks those for which this causes
 * the least movement.
 */
final class Quotas {

    /** How many nodes each shard needs: N for replicas, 1 for homes. */
    final int perShard;

    /** How many nodes of one shard may be in the same zone. */
    final int perZone;

    /** Nodes are numbered zone by zone: zone z has those from {@code zoneStart[z]} up to {@code zoneStart[z + 1]}. */
    final int[] zoneStart;

    final int[] floor;

    /** The pool that each node is in; -1 for a node that holds exactly its floor. */
    final int[] pool;

    final int[] poolSize;

    Quotas(int perShard, int perZone, int[] zoneStart, int[] floor, Pools pools) {
        this.perShard = perShard;
        this.perZone = perZone;
        this.zoneStart = zoneStart;
        this.floor = floor;
        this.pool = pools.of;
        this.poolSize = Arrays.copyOf(pools.size, pools.count);
    }

    /**
     * The quotas for homes, for replica sets of {@code factor} nodes in which node n occurs {@code loads[n]} times. A
     * fair share for node n is {@code loads[n] / factor} homes. It is always possible to give every node this number
     * rounded down or up. For if each member were home for an equal part of its sets, that would be a solution in
     * fractions. And a flow with integer limits that has a solution also has one in integers.
     */
    static Quotas ofHomes(int[] loads, int factor, int shards) {
        int[] floor = new int[loads.length];
        Pools pools = new Pools(loads.length);
        int extras = shards;
        pools.open();
        for (int node = 0; node < loads.length; node++) {
            floor[node] = loads[node] / factor;
            extras -= floor[node];
            if (loads[node] % factor > 0) {
                pools.join(node);
            }
        }
        pools.size[0] = extras;
        return new Quotas(1, 1, new int[] {0, loads.length}, floor, pools);
    }

    int nodes() {
        return floor.length;
    }

    int zones() {
        return zoneStart.length - 1;
    }

    /** How many replicas (or homes) the node may hold at most. */
    int most(int node) {
        return pool[node] < 0 ? floor[node] : floor[node] + 1;
    }

    /**
     * Whether these loads meet the quotas: each node holds its floor or one more, and each pool gives out exactly as
     * many as it has.
     */
    boolean allow(int[] loads) {
        int[] used = new int[poolSize.length];
        for (int node = 0; node < loads.length; node++) {
            if (loads[node] < floor[node] || loads[node] > most(node)) {
                return false;
            }
            if (loads[node] > floor[node]) {
                used[pool[node]]++;
            }
        }
        return Arrays.equals(used, poolSize);
    }

    /** Collects the pools and their members while the quotas are computed. */
    static final class Pools {

        private final int[] of;
        private final int[] size;
        private int count;

        Pools(int nodes) {
            of = new int[nodes];
            size = new int[nodes + 1];
            Arrays.fill(of, -1);
        }

        /** Adds an empty pool: a set of nodes of which some hold one replica more than the others. */
        void open() {
            count++;
        }

        void join(int node) {
            of[node] = count - 1;
        }

        void grow() {
            size[count - 1]++;
        }
    }
}
