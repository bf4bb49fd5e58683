package dev.kvorum.operator.reconcile;

import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The informer caches from which passes read Kubernetes objects. A cache that was never filled looks as if there were
 * no objects. An operator that trusted it could, for example, create a new cluster although there are volumes with
 * data.
 */
final class Caches {

    private final SortedMap<String, InformerWrappingEventSourceHealthIndicator<?>> byResource = new TreeMap<>();

    void add(String resource, InformerWrappingEventSourceHealthIndicator<?> cache) {
        byResource.put(resource, cache);
    }

    /**
     * Throws if some informer cache has never been filled, so that no pass mistakes it for an absence of objects.
     *
     * @throws PassFailedException with the names of the resources, and a hint to check the operator's permissions
     */
    void requireFilled() {
        List<String> missing = byResource.entrySet().stream()
                .filter(cache -> !isFilled(cache.getValue()))
                .map(cache -> cache.getKey())
                .toList();
        if (!missing.isEmpty()) {
            throw new PassFailedException("the operator could not list " + String.join(", ", missing)
                    + " yet; check that its ServiceAccount may list and watch them");
        }
    }

    private static boolean isFilled(InformerWrappingEventSourceHealthIndicator<?> cache) {
        return cache.informerHealthIndicators().values().stream().allMatch(InformerHealthIndicator::hasSynced);
    }
}
