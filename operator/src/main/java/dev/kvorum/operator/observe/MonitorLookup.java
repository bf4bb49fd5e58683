package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.monitor.Monitor;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a cluster's ServiceMonitor. The kind may not be installed, so it is not watched. It is asked for only while
 * the Service for metrics exists, which is made before the monitor and removed after it.
 */
public final class MonitorLookup {

    /** The key in {@link Observed#refusals}. No StatefulSet can have this name. */
    private static final String KIND = "ServiceMonitor";

    private static final int NOT_FOUND = 404;

    private MonitorLookup() {}

    /** Why the operator cannot read ServiceMonitors; empty if it can, or has not tried. */
    public static Optional<String> obstacle(Observed seen) {
        return Optional.ofNullable(seen.refusals().get(KIND));
    }

    static Observed complete(Observed seen, ClusterView view) {
        if (seen.ownService(seen.cluster().metricsService()).isEmpty()) {
            return seen;
        }
        try {
            return seen.withObjects(view.listed(Monitor.plain(seen.cluster())));
        } catch (KubernetesClientException e) {
            var refusals = new TreeMap<>(seen.refusals());
            refusals.put(
                    KIND,
                    e.getCode() == NOT_FOUND
                            ? "the ServiceMonitor CRD is not installed; install the Prometheus Operator"
                            : "the operator cannot list resource \"servicemonitors\" (status " + e.getCode() + ")");
            return seen.explained(refusals);
        }
    }
}
