package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.Zone;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides on which hosts the scheduler may put the nodes of a zone. */
public final class Placement {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final int STRONGEST = 100;

    private Placement() {}

    /**
     * Labels that a host must have to run nodes of this zone. Empty if the spec gives the zone an empty selector, so
     * that its nodes may run on any host.
     */
    public static Map<String, String> nodeSelector(Zone zone) {
        return Objects.requireNonNullElse(zone.nodeSelector(), Map.of("topology.kubernetes.io/zone", zone.domain()));
    }

    /**
     * The selector of the zone's pods, which also asks for the architecture of the image. A zone that selects an
     * architecture itself keeps it, because its hosts may emulate another.
     */
    public static Map<String, String> nodeSelector(Zone zone, @Nullable String architecture) {
        var selector = new LinkedHashMap<>(nodeSelector(zone));
        if (architecture != null) {
            selector.putIfAbsent("kubernetes.io/arch", architecture);
        }
        return selector;
    }

    /**
     * Asks the scheduler to put each node on a host of its own. If there are at least as many zones as replicas of a
     * shard, this is only a preference, because the zones keep the replicas apart. With fewer zones it is a
     * requirement, because two replicas could otherwise share a host. Affinity from the spec is added.
     */
    static Affinity affinity(Blueprint blueprint, Zone zone) {
        Map<String, Object> asked = Objects.requireNonNullElse(
                blueprint.zoneSettings(zone.name()).pod().affinity(), Map.of());
        Affinity affinity = JSON.convertValue(asked, Affinity.class);
        PodAntiAffinity apart = Objects.requireNonNullElseGet(affinity.getPodAntiAffinity(), PodAntiAffinity::new);
        PodAffinityTerm otherHost = new PodAffinityTermBuilder()
                .withTopologyKey("kubernetes.io/hostname")
                .withNewLabelSelector()
                .withMatchLabels(blueprint.cluster().selector())
                .endLabelSelector()
                .build();
        if (zones(blueprint) < blueprint.factor()) {
            apart.setRequiredDuringSchedulingIgnoredDuringExecution(
                    with(apart.getRequiredDuringSchedulingIgnoredDuringExecution(), otherHost));
        } else {
            apart.setPreferredDuringSchedulingIgnoredDuringExecution(with(
                    apart.getPreferredDuringSchedulingIgnoredDuringExecution(),
                    new WeightedPodAffinityTerm(otherHost, STRONGEST)));
        }
        affinity.setPodAntiAffinity(apart);
        return affinity;
    }

    private static long zones(Blueprint blueprint) {
        return blueprint.topology().zones().stream()
                .map(pool -> blueprint.zone(pool.zone()).domain())
                .distinct()
                .count();
    }

    private static <T> List<T> with(List<T> list, T more) {
        var all = new ArrayList<>(list);
        all.add(more);
        return all;
    }
}
