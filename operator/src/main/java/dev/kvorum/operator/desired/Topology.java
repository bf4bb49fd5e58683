package dev.kvorum.operator.desired;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The number of nodes of each pool. As in {@code spec.zones}, "zone" here is the name of the pool, not its failure
 * domain. Pools are sorted by name, and everything that lists nodes uses this order.
 */
public record Topology(List<ZoneSize> zones) {

    public Topology {
        zones = zones.stream().sorted(Comparator.comparing(ZoneSize::zone)).toList();
    }

    public int size() {
        return zones.stream().mapToInt(ZoneSize::nodes).sum();
    }

    public int nodes(String zone) {
        return zones.stream()
                .filter(size -> size.zone().equals(zone))
                .mapToInt(ZoneSize::nodes)
                .sum();
    }

    /** Zone and ordinal of every node, sorted by zone, then ordinal. */
    public List<Place> places() {
        return zones.stream()
                .flatMap(size -> IntStream.range(0, size.nodes()).mapToObj(ordinal -> new Place(size.zone(), ordinal)))
                .toList();
    }

    public List<String> pods(ClusterRef cluster) {
        return places().stream()
                .map(place -> cluster.pod(place.zone(), place.ordinal()))
                .toList();
    }

    /**
     * Computes for each zone how many nodes it needs so that all the given pods exist: its highest ordinal plus one.
     * Ordinals of a StatefulSet have no gaps, so a zone with the ordinals 0 and 2 has three nodes.
     */
    public static Topology ofPlaces(Stream<Place> places) {
        Map<String, Integer> sizes =
                places.collect(Collectors.toMap(Place::zone, place -> place.ordinal() + 1, Math::max));
        return new Topology(sizes.entrySet().stream()
                .map(zone -> new ZoneSize(zone.getKey(), zone.getValue()))
                .toList());
    }

    /** Combines two topologies: each zone gets the larger of its two numbers of nodes. */
    public Topology and(Topology other) {
        return ofPlaces(Stream.concat(places().stream(), other.places().stream()));
    }

    public boolean has(Place place) {
        return place.ordinal() < nodes(place.zone());
    }

    @Override
    public String toString() {
        return zones.stream().map(size -> size.zone() + " " + size.nodes()).collect(Collectors.joining(", "));
    }

    /** The number of nodes in one zone. */
    public record ZoneSize(String zone, int nodes) {}

    /** Where a node runs: its zone, and its ordinal in the StatefulSet of the zone. */
    public record Place(String zone, int ordinal) {}
}
