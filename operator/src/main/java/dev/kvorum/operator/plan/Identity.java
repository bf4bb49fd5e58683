package dev.kvorum.operator.plan;

import dev.kvorum.operator.observe.Observed;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The cluster whose data the volumes hold, according to the cluster ids that nodes, volume claims and the status name.
 */
public sealed interface Identity {

    /** Neither a node nor a volume claim nor the status names a cluster id, so this is a new cluster. */
    record Fresh() implements Identity {}

    /**
     * The volumes hold the data of one cluster: all nodes, volume claims and the status that name a cluster id name
     * this one.
     */
    record Known(String clusterId) implements Identity {}

    /**
     * The volumes hold data of different clusters. {@code witnesses} maps each pod, volume claim or status to the
     * cluster id that it names.
     */
    record Mixture(Map<String, String> witnesses) implements Identity {

        @Override
        public String toString() {
            return witnesses.entrySet().stream()
                    .map(witness -> witness.getKey() + " says " + witness.getValue())
                    .collect(Collectors.joining(", "));
        }
    }

    static Identity of(Observed seen) {
        var witnesses = new TreeMap<String, String>();
        if (seen.status() != null && seen.status().clusterId() != null) {
            witnesses.put("the status", seen.status().clusterId());
        }
        seen.claims().forEach(claim -> {
            if (claim.clusterId() != null) {
                witnesses.put(claim.name(), claim.clusterId());
            }
        });
        seen.pods()
                .forEach(pod -> pod.answer().heard().ifPresent(report -> {
                    if (report.clusterId() != null) {
                        witnesses.put(pod.name(), report.clusterId());
                    }
                }));
        var ids = new TreeSet<>(witnesses.values());
        return switch (ids.size()) {
            case 0 -> new Fresh();
            case 1 -> new Known(ids.first());
            default -> new Mixture(witnesses);
        };
    }
}
