package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.Zone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Spreads nodes by weight, first over the zones and then over the pools of each. A zone has the largest weight of its
 * pools, so that a further pool draws no nodes from other zones. Each pool gets at least one node. The remaining nodes
 * are given by the largest remainder; on a tie the earlier entry gets the node.
 */
public final class Spread {

    private Spread() {}

    public static Topology of(int nodes, List<Zone> pools) {
        List<List<Zone>> zones = List.copyOf(pools.stream()
                .collect(Collectors.groupingBy(Zone::domain, LinkedHashMap::new, Collectors.toList()))
                .values());
        int[] ofZones = divide(nodes, zones.stream().map(Share::of).toList());
        var sizes = new ArrayList<Topology.ZoneSize>();
        for (int zone = 0; zone < ofZones.length; zone++) {
            List<Zone> within = zones.get(zone);
            int[] ofPools = divide(
                    ofZones[zone],
                    within.stream().map(pool -> new Share(pool.weight(), 1)).toList());
            for (int pool = 0; pool < ofPools.length; pool++) {
                sizes.add(new Topology.ZoneSize(within.get(pool).name(), ofPools[pool]));
            }
        }
        return new Topology(sizes);
    }

    private static int[] divide(int nodes, List<Share> shares) {
        long weights = shares.stream().mapToLong(Share::weight).sum();
        int[] given = shares.stream()
                .mapToInt(share -> Math.max(share.least(), (int) (nodes * share.weight() / weights)))
                .toArray();
        var byNeed = Comparator.<Integer>comparingLong(
                        at -> given[at] * weights - nodes * shares.get(at).weight())
                .thenComparing(Comparator.naturalOrder());
        List<Integer> all = IntStream.range(0, given.length).boxed().toList();
        while (IntStream.of(given).sum() < nodes) {
            given[all.stream().min(byNeed).orElseThrow()]++;
        }
        while (IntStream.of(given).sum() > nodes) {
            int richest = all.stream()
                    .filter(at -> given[at] > shares.get(at).least())
                    .max(byNeed)
                    .orElseThrow();
            given[richest]--;
        }
        return given;
    }

    private record Share(long weight, int least) {

        static Share of(List<Zone> pools) {
            return new Share(pools.stream().mapToLong(Zone::weight).max().orElseThrow(), pools.size());
        }
    }
}
