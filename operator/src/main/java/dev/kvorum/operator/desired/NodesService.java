package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.Arrays;
import java.util.Locale;

/**
 * The headless Service that gives every node a DNS name. It also lists nodes that are not ready, because nodes must
 * find each other to become ready.
 */
final class NodesService {

    private NodesService() {}

    static Service of(Blueprint blueprint) {
        ClusterRef cluster = blueprint.cluster();
        return Stamp.on(new ServiceBuilder()
                .withMetadata(cluster.metadata(cluster.nodesService()).build())
                .withNewSpec()
                .withType("ClusterIP")
                .withClusterIP("None")
                .withIpFamilyPolicy(ClientService.familyPolicy(blueprint))
                .withPublishNotReadyAddresses(true)
                .withSelector(cluster.selector())
                .withPorts(Arrays.stream(Doors.values())
                        .map(door -> opaque(door.servicePort(blueprint.site())))
                        .toList())
                .endSpec()
                .build());
    }

    /**
     * The operator and the Java client dial pods by address. A service mesh that takes such a port for HTTP routes by
     * the header {@code Host}, finds no Service of that name, and answers 503.
     */
    private static ServicePort opaque(ServicePort port) {
        port.setAppProtocol(port.getProtocol().toLowerCase(Locale.ROOT));
        return port;
    }
}
