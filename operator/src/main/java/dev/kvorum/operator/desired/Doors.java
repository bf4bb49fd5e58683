package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import org.jspecify.annotations.Nullable;

/** The ports of a node, with the names under which Services and network policies refer to them. */
public enum Doors {
    HTTP("http", 8080, "TCP", null),
    RESP("resp", 6379, "TCP", "tcp"),
    ENDPOINT("resp-single", 6380, "TCP", "tcp"),
    PEER("peer", 7600, "TCP", "tcp"),
    MEMBERSHIP("membership", 7601, "TCP", "tcp"),
    MEMBERSHIP_UDP("membership-udp", 7601, "UDP", "udp"),
    ADMIN("admin", 9600, "TCP", "tcp");

    private final String portName;
    private final int port;
    private final String protocol;

    /**
     * The {@code appProtocol} of the port in a Service. Without it, a service mesh would wait for the client's first
     * bytes to guess the protocol. It is null for the HTTP client port, which a mesh recognises by its name. With
     * {@code http} there, Azure's load balancers would probe the path {@code /}, get a 404, and send no client to the
     * node.
     */
    private final @Nullable String appProtocol;

    Doors(String portName, int port, String protocol, @Nullable String appProtocol) {
        this.portName = portName;
        this.port = port;
        this.protocol = protocol;
        this.appProtocol = appProtocol;
    }

    /** The default port. For the admin API, the operator's setting {@code adminPort} is used instead. */
    public int port() {
        return port;
    }

    public String portName() {
        return portName;
    }

    String protocol() {
        return protocol;
    }

    int port(Blueprint.Site site) {
        return this == ADMIN ? site.adminPort() : port;
    }

    ContainerPort containerPort(Blueprint.Site site) {
        return new ContainerPortBuilder()
                .withName(portName)
                .withContainerPort(port(site))
                .withProtocol(protocol)
                .build();
    }

    public ServicePort servicePort(Blueprint.Site site) {
        return new ServicePortBuilder()
                .withName(portName)
                .withPort(port(site))
                .withNewTargetPort(portName)
                .withProtocol(protocol)
                .withAppProtocol(appProtocol)
                .build();
    }
}
