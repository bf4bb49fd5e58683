package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The Service through which clients outside Kubernetes reach the cluster, which looks like one node to them. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.host) || self.type == 'LoadBalancer'",
        fieldPath = ".host",
        message = "spec.external needs a host unless its type is LoadBalancer; set the name that clients connect to")
@ValidationRule(
        value = "!has(self.from) || size(self.from) == 0 || self.type == 'LoadBalancer'",
        fieldPath = ".from",
        message = "spec.external.from is set, but only a load balancer checks sources; change spec.external.type")
@ValidationRule(
        value = "!has(self.externalTrafficPolicy) || self.type != 'ClusterIP'",
        fieldPath = ".externalTrafficPolicy",
        message = "spec.external" + ServiceRules.NO_OUTER_TRAFFIC)
public record External(
        @JsonPropertyDescription("The Service type. Use ClusterIP behind your own TCP proxy.") @Default("LoadBalancer")
        ServiceSettings.Type type,

        @JsonPropertyDescription("The name or address that clients connect to. It is announced to them"
                + " and added to the certificate. Defaults to the load balancer's address.")
        @Size(min = 1, max = 253)
        @Pattern(Syntax.HOST)
        @Nullable
        String host,

        @JsonPropertyDescription("Annotations of the Service, for example for a load balancer.")
        @Default("{}")
        @Size(max = 32)
        Map<String, @Size(max = 1024) String> annotations,

        @JsonPropertyDescription("CIDR blocks that may connect, for type LoadBalancer only. If empty, all may.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 32)
        @ValidationRule(
                value = Syntax.CIDRS_RULE,
                message = "spec.external.from has an invalid CIDR block" + Syntax.EXCEPT_REMEDY)
        List<@Size(max = 49) String> from,

        @JsonPropertyDescription("As in a Service. Local preserves client addresses. Defaults to Cluster.")
        ServiceSettings.@Nullable TrafficPolicy externalTrafficPolicy) {

    public External {
        type = Objects.requireNonNullElse(type, ServiceSettings.Type.LOAD_BALANCER);
        annotations = Objects.requireNonNullElse(annotations, Map.of());
        from = List.copyOf(Objects.requireNonNullElse(from, List.of()));
    }

    /** Whether this text is a DNS name or an IP address, so that a certificate can name it. */
    public static boolean isHost(String text) {
        return text.length() <= 253 && text.matches(Syntax.HOST) && (!text.contains(":") || isAddress(text));
    }

    private static boolean isAddress(String text) {
        try {
            return !InetAddress.ofLiteral(text).isAnyLocalAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
