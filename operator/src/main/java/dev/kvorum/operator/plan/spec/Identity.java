package dev.kvorum.operator.plan.spec;

import dev.kvorum.operator.observe.Observed;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tells whether a KVCluster's volumes are empty, hold the data of one cluster, or mix data of several. Volumes can
 * outlive a KVCluster, so they may come from an earlier one of the same name. The evidence is the cluster ids found on
 * nodes, on volume claims and in the KVCluster's status.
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
     * The volumes hold data of different clusters.
     *
     * @param witnesses each cluster id that was found, keyed by where: the name of a pod or volume claim, or the text
     *     "the status" for the KVCluster's own status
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
