package dev.kvorum.operator.desired.monitor;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.Stamp;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;

/** The ServiceMonitor of a cluster, and the headless Service that it selects. */
public final class Monitor {

    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String METRICS = "metrics";

    private Monitor() {}

    /** It also lists nodes that are not ready, whose metrics are needed most. */
    public static Service service(Blueprint blueprint) {
        ClusterRef cluster = blueprint.cluster();
        return Stamp.on(new ServiceBuilder()
                .withMetadata(cluster.metadata(cluster.metricsService())
                        .addToLabels(COMPONENT, METRICS)
                        .build())
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(cluster.selector())
                .withPorts(Doors.ADMIN.servicePort(blueprint.site()))
                .endSpec()
                .build());
    }

    /** A monitor that scrapes without TLS. */
    public static ServiceMonitor plain(ClusterRef cluster) {
        return of(cluster, endpoint());
    }

    /** Prometheus dials addresses, so it is told to expect a name that every peer certificate has. */
    public static ServiceMonitor overTls(ClusterRef cluster) {
        ObjectNode endpoint = endpoint().put("scheme", "https");
        ObjectNode tls = endpoint.putObject("tlsConfig").put("serverName", "localhost");
        tls.withObject("/ca/secret").put("name", cluster.adminSecret()).put("key", ClusterSecrets.CA_BUNDLE);
        return of(cluster, endpoint);
    }

    private static ServiceMonitor of(ClusterRef cluster, ObjectNode endpoint) {
        var monitor = new ServiceMonitor();
        monitor.setMetadata(cluster.metadata(cluster.metricsService()).build());
        monitor.getSpec()
                .withObject("/selector/matchLabels")
                .put(ClusterRef.CLUSTER, cluster.name())
                .put(COMPONENT, METRICS);
        monitor.getSpec().putArray("endpoints").add(endpoint);
        return Stamp.on(monitor);
    }

    /** The alerts need these labels. The action is the API server's default, which would otherwise count as drift. */
    private static ObjectNode endpoint() {
        ObjectNode endpoint = JsonNodeFactory.instance
                .objectNode()
                .put("port", Doors.ADMIN.portName())
                .put("path", "/metrics");
        for (String label : List.of("cluster", "zone")) {
            endpoint.withArray("relabelings")
                    .addObject()
                    .put("action", "replace")
                    .put("targetLabel", label)
                    .putArray("sourceLabels")
                    .add("__meta_kubernetes_pod_label_kvorum_dev_" + label);
        }
        return endpoint;
    }
}
