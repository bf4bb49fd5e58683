package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.External;
import dev.kvorum.crds.spec.ServiceSettings;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The Services for clients. They lead to any ready node, and offer only the HTTP and RESP ports. They name the pods'
 * ports, so Kubernetes sends clients of the single endpoint only to pods that declare it.
 */
public final class ClientService {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final ServiceSettings.NodePorts ANY = new ServiceSettings.NodePorts(null, null, null);

    private ClientService() {}

    static Service of(Blueprint blueprint) {
        ServiceSettings settings = blueprint.spec().service();
        ServiceSettings.NodePorts fixed = Objects.requireNonNullElse(settings.nodePorts(), ANY);
        List<ServicePort> ports = List.of(
                port(blueprint, Doors.HTTP, fixed.http()),
                port(blueprint, Doors.RESP, fixed.resp()),
                port(blueprint, Doors.ENDPOINT, fixed.single()));
        return service(blueprint, blueprint.cluster().clientService(), settings, ports);
    }

    /** The Service for clients outside Kubernetes. They reach no pod, so its RESP port is the single endpoint. */
    public static Service external(Blueprint blueprint, External external) {
        ServicePort resp = Doors.RESP.servicePort(blueprint.site());
        resp.setTargetPort(new IntOrString(Doors.ENDPOINT.portName()));
        var settings = new ServiceSettings(
                external.type(), external.annotations(), null, external.from(), external.externalTrafficPolicy(), null);
        List<ServicePort> ports = List.of(Doors.HTTP.servicePort(blueprint.site()), resp);
        return service(blueprint, blueprint.cluster().externalService(), settings, ports);
    }

    static @Nullable String familyPolicy(Blueprint blueprint) {
        return word(blueprint.spec().service().ipFamilyPolicy());
    }

    private static Service service(
            Blueprint blueprint, String name, ServiceSettings settings, List<ServicePort> ports) {
        ClusterRef cluster = blueprint.cluster();
        return Stamp.on(new ServiceBuilder()
                .withMetadata(cluster.metadata(name)
                        .withAnnotations(settings.annotations())
                        .build())
                .withNewSpec()
                .withType(word(settings.type()))
                .withLoadBalancerSourceRanges(settings.from())
                .withExternalTrafficPolicy(word(settings.externalTrafficPolicy()))
                .withIpFamilyPolicy(familyPolicy(blueprint))
                .withSelector(cluster.selector())
                .withPorts(ports)
                .endSpec()
                .build());
    }

    private static ServicePort port(Blueprint blueprint, Doors door, @Nullable Integer nodePort) {
        return door.servicePort(blueprint.site()).edit().withNodePort(nodePort).build();
    }

    /** A KVCluster spells these choices as a Service does. */
    private static @Nullable String word(@Nullable Enum<?> choice) {
        return choice == null ? null : JSON.convertValue(choice, String.class);
    }
}
