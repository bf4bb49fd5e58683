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
 * Everything from which the Kubernetes objects of one KVCluster are made.
 *
 * @param spec that the operator follows; once the nodes hold data, this is always a valid one
 * @param zoneSettings settings from which the pods are made, by zone
 * @param formerFiles settings files, by key in the ConfigMap, that pods of a former template still mount
 * @param topology the nodes that run, or are to run
 * @param factor copies of each shard in the ring
 * @param document the bootstrap document as JSON, once it is decided
 * @param live the settings that nodes have taken without a restart, for those that start later; null stands for the
 *     default
 * @param site where the operator itself runs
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
