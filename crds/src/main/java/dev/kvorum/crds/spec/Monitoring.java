package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Objects;

/**
 * Who may read the nodes' metrics, which are served on the admin port.
 *
 * @param from who may reach the admin port, besides the pods in the operator's namespace
 * @param serviceMonitor whether the operator makes a ServiceMonitor that has Prometheus scrape the nodes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Monitoring(
        @JsonPropertyDescription("NetworkPolicy peers that may connect to the admin port, besides the operator.")
        @Default("[]")
        @Size(max = 32)
        List<PolicyPeer> from,

        @JsonPropertyDescription("Creates a ServiceMonitor for the Prometheus Operator.") @Default("false")
        Boolean serviceMonitor) {

    static final Monitoring DEFAULT = new Monitoring(List.of(), false);

    public Monitoring {
        from = List.copyOf(Objects.requireNonNullElse(from, List.of()));
        serviceMonitor = Objects.requireNonNullElse(serviceMonitor, false);
    }
}
