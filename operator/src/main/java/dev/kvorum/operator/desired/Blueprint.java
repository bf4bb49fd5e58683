package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.Zone;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All inputs from which the Kubernetes objects of one KVCluster are built.
 *
 * @param spec the spec that the operator follows; once the nodes hold data, this is always a valid one
 * @param zoneSettings the settings from which the pods are made, by zone
 * @param formerFiles settings files that pods of an earlier pod template still mount, and notes of StatefulSets that
 *     are made anew, by their key in the ConfigMap
 * @param topology how many nodes run, or are to run, in each zone
 * @param factor the number of replicas of each shard
 * @param document the bootstrap document as JSON; empty until it is made
 * @param live settings that running nodes have accepted without a restart, and that nodes must also get when they
 *     start; a null value means the default
 * @param site the operator's own namespace and the nodes' admin port
 */
public record Blueprint(
        ClusterRef cluster,
        KVClusterSpec spec,
        SortedMap<String, ZoneSettings> zoneSettings,
        SortedMap<String, String> formerFiles,
        Topology topology,
        int factor,
        Optional<String> document,
        Map<String, @Nullable String> live,
        Site site) {

    public Blueprint {
        zoneSettings = new TreeMap<>(zoneSettings);
        formerFiles = new TreeMap<>(formerFiles);
        live = Collections.unmodifiableMap(new TreeMap<>(live));
    }

    /** The settings from which the pods of a zone are made. */
    public ZoneSettings zoneSettings(String zone) {
        return Objects.requireNonNull(zoneSettings.get(zone));
    }

    Zone zone(String name) {
        return zoneSettings(name).zone(name);
    }

    /**
     * Where the operator runs. Network policies need it, so that the operator can reach the nodes.
     *
     * @param namespace of the operator itself
     * @param adminPort port of the nodes' admin API
     */
    public record Site(String namespace, int adminPort) {}
}
