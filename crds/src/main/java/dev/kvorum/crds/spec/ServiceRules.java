package dev.kvorum.crds.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of {@link SpecRules} that judges {@code spec.service} and {@code spec.external}. */
final class ServiceRules {

    static final String EXTERNAL_BUT_OPEN = "spec.external requires TLS and authentication; set spec.security.tls to"
            + " Required and spec.security.anonymous to false, or remove spec.external";

    static final String NO_OUTER_TRAFFIC =
            ".externalTrafficPolicy is set, but a Service of type ClusterIP has none; remove it, or change the type";

    private final List<String> broken = new ArrayList<>();

    private ServiceRules() {}

    static List<String> broken(KVClusterSpec spec) {
        var rules = new ServiceRules();
        ServiceSettings service = spec.service();
        rules.judgeSources("spec.service", service.type(), service.from(), service.externalTrafficPolicy());
        if (service.nodePorts() != null) {
            rules.judgeNodePorts(service.type(), service.nodePorts());
        }
        if (spec.external() != null) {
            rules.judgeExternal(spec.external(), Security.of(spec));
        }
        return rules.broken;
    }

    private void judgeSources(
            String path, ServiceSettings.Type type, List<String> from, ServiceSettings.@Nullable TrafficPolicy policy) {
        unless(policy == null || type != ServiceSettings.Type.CLUSTER_IP, path + NO_OUTER_TRAFFIC);
        unless(
                from.isEmpty() || type == ServiceSettings.Type.LOAD_BALANCER,
                path + ".from is set, but only a load balancer checks sources; change " + path + ".type");
        unless(from.stream().allMatch(Syntax::isCidr), path + ".from has an invalid CIDR block" + Syntax.EXCEPT_REMEDY);
    }

    private void judgeNodePorts(ServiceSettings.Type type, ServiceSettings.NodePorts ports) {
        unless(
                type != ServiceSettings.Type.CLUSTER_IP,
                "spec.service.nodePorts is set, but a Service of type ClusterIP has none; change spec.service.type");
        List<Integer> fixed = Stream.of(ports.http(), ports.resp(), ports.single())
                .filter(Objects::nonNull)
                .toList();
        unless(
                Set.copyOf(fixed).size() == fixed.size(),
                "spec.service.nodePorts has a number twice; give every port a number of its own");
    }

    private void judgeExternal(External external, Security security) {
        unless(
                security.tls() != Security.Tls.OPTIONAL && !Boolean.TRUE.equals(security.anonymous()),
                EXTERNAL_BUT_OPEN);
        String host = external.host();
        unless(
                host == null ? external.type() == ServiceSettings.Type.LOAD_BALANCER : External.isHost(host),
                "spec.external.host is " + Objects.requireNonNullElse(host, "absent")
                        + "; use the name or address that clients connect to, without a port");
        judgeSources("spec.external", external.type(), external.from(), external.externalTrafficPolicy());
    }

    private void unless(boolean holds, String message) {
        if (!holds) {
            broken.add(message);
        }
    }
}
