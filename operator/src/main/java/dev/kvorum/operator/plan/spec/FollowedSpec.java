package dev.kvorum.operator.plan.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.Observed;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the spec that the operator follows. If the present spec breaks a rule and the cluster holds data, the
 * operator follows the last valid one, so that it can still repair things. A spec can become invalid although nobody
 * changed it: a newer operator may have a new rule, and Kubernetes does not check stored objects again.
 *
 * @param seen the observation, with the spec to follow
 * @param broken the rules that the present spec breaks, each with field, value and remedy
 * @param isHopeless whether the present spec is invalid and no valid one is known, so that nothing may be changed
 */
public record FollowedSpec(Observed seen, List<String> broken, boolean isHopeless) {

    private static final List<String> ZONE_SETTINGS = List.of("image", "resources", "config", "pod", "zones");

    public static FollowedSpec of(Observed seen) {
        List<String> broken = Stream.concat(SpecCheck.broken(seen.spec()).stream(), Pools.broken(seen).stream())
                .toList();
        if (broken.isEmpty()) {
            return new FollowedSpec(seen, broken, false);
        }
        Optional<KVClusterSpec> good = switch (Identity.of(seen)) {
            case Identity.Fresh _ -> Optional.empty();
            case Identity.Known _, Identity.Mixture _ -> lastGood(seen);
        };
        return new FollowedSpec(good.map(seen::goingBy).orElse(seen), broken, good.isEmpty());
    }

    private static Optional<KVClusterSpec> lastGood(Observed seen) {
        ObjectNode present = json(seen.spec());
        return seen.acceptedSpec()
                .flatMap(FollowedSpec::read)
                .or(() -> asItRuns(seen, present))
                .map(good -> good.put("asleep", seen.spec().asleep()))
                .map(good -> Serialization.unmarshal(
                        good.set("paused", present.path("paused")).toString(), KVClusterSpec.class));
    }

    /**
     * A substitute for the last valid spec, used if the present spec is invalid and no valid one was stored. It is the
     * present spec with the pod and volume settings from which the running nodes were made.
     */
    private static Optional<ObjectNode> asItRuns(Observed seen, ObjectNode present) {
        return seen.claims().stream()
                .findFirst()
                .flatMap(claim -> seen.zoneSettings(claim.place().zone()))
                .map(zoneSettings -> putBack(present.deepCopy(), zoneSettings));
    }

    private static ObjectNode putBack(ObjectNode spec, ZoneSettings zoneSettings) {
        ObjectNode runs = json(zoneSettings);
        ZONE_SETTINGS.forEach(field -> spec.set(field, runs.path(field)));
        spec.withObject("/storage").put("size", zoneSettings.volumeSize());
        // A valid spec has at least one node in each zone, so raise a number that is too small.
        int nodes = Math.max(spec.path("replicas").asInt(), zoneSettings.zones().size());
        return spec.put("replicas", nodes);
    }

    /** A stored spec as JSON. Empty if it cannot be parsed, for example after an edit by hand. */
    public static Optional<ObjectNode> read(String text) {
        try {
            Serialization.unmarshal(text, KVClusterSpec.class);
            return Optional.of((ObjectNode) Serialization.unmarshal(text, JsonNode.class));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    static ObjectNode json(Object value) {
        return (ObjectNode) Serialization.unmarshal(Serialization.asJson(value), JsonNode.class);
    }
}
