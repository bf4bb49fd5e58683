package dev.kvorum.operator.reconcile;

import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The caches from which passes (reconciliations) read Kubernetes objects. A cache that was never filled looks as if
 * there were no objects. If a pass acted on it, it could, for example, found a new cluster although there are volumes
 * with data.
 */
final class Caches {

    private final SortedMap<String, InformerWrappingEventSourceHealthIndicator<?>> byResource = new TreeMap<>();

    void add(String resource, InformerWrappingEventSourceHealthIndicator<?> cache) {
        byResource.put(resource, cache);
    }

    /**
     * Throws while some cache was never filled, so that no pass acts on it.
     *
     * @throws PassFailedException with the names of the resources, and what to look at
     */
    void requireFilled() {
        List<String> missing = byResource.entrySet().stream()
                .filter(cache -> !isFilled(cache.getValue()))
                .map(cache -> cache.getKey())
                .toList();
        if (!missing.isEmpty()) {
            throw new PassFailedException("the operator could not list " + String.join(", ", missing)
                    + " yet, so it cannot tell what is there: may its service account list and watch them?");
        }
    }

    private static boolean isFilled(InformerWrappingEventSourceHealthIndicator<?> cache) {
        return cache.informerHealthIndicators().values().stream().allMatch(InformerHealthIndicator::hasSynced);
    }
}
