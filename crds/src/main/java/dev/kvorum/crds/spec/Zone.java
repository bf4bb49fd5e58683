package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code spec.zones}: a pool of equal nodes in one failure domain, such as an availability zone or a rack.
 * Several pools may share a failure domain.
 *
 * @param weight the pool's share of its zone's nodes; the largest in a zone is the zone's share of all nodes
 * @param nodeSelector the labels of the pool's hosts; absent means {@code topology.kubernetes.io/zone=<domain>}, and
 *     empty means any host
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "(has(self.inZone) ? self.inZone : self.name) == (has(oldSelf.inZone) ? oldSelf.inZone : oldSelf.name)",
        message = "spec.zones[].inZone changes, but nodes keep their zone; restore it, or add a pool with another name")
@ValidationRule(
        value = "(has(self.storage) && has(self.storage.storageClassName) ? self.storage.storageClassName : '')"
                + " == (has(oldSelf.storage) && has(oldSelf.storage.storageClassName)"
                + " ? oldSelf.storage.storageClassName : '')",
        message = "spec.zones[].storage.storageClassName changes, but a volume keeps its class; restore it, or add a"
                + " pool with another name")
public record Zone(
        @JsonPropertyDescription("The pool's name and, without inZone, its zone."
                + " Together with the cluster's name, at most 51 characters.")
        @Required
        @Size(min = 1, max = 40)
        @ValidationRule(
                value = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
                messageExpression =
                        "'spec.zones has a zone named \"' + self + '\"; use lower-case letters," + " digits and \"-\"'")
        String name,

        @JsonPropertyDescription("The pool's share of its zone's nodes. The largest weight in"
                + " a zone is that zone's share of all nodes. Defaults to 1.")
        @Min(1)
        @Max(100)
        Integer weight,

        @JsonPropertyDescription("Selects Kubernetes nodes instead of the zone label."
                + " {} makes a logical zone that may use any of them.")
        @Size(max = 16)
        @ValidationRule(
                value = Syntax.LABELS_RULE,
                messageExpression =
                        "'spec.zones[].nodeSelector has \"' + " + Syntax.BAD_LABEL + " + '" + Syntax.LABELS_REMEDY)
        @Nullable
        Map<String, @Size(max = 63) String> nodeSelector,

        @JsonPropertyDescription("The pool's zone, by default also matched against"
                + " topology.kubernetes.io/zone. Immutable. Defaults to the pool's name.")
        @Size(min = 1, max = 40)
        @Pattern(Syntax.NAME)
        @Nullable
        String inZone,

        @JsonPropertyDescription("How many shards each node holds, relative to other nodes."
                + " Defaults to 1. Must be equal in all pools in autoscaling mode Auto.")
        @Min(1)
        @Max(100)
        @Nullable
        Integer nodeWeight,

        @JsonPropertyDescription("Replaces the whole of spec.resources for this pool, with the same fields.") @Nullable
        Resources resources,

        @JsonPropertyDescription("Overrides spec.storage for this pool.") @Nullable
        Volume storage) {

    public Zone {
        weight = Objects.requireNonNullElse(weight, 1);
    }

    /** A pool that is a zone of its own, and whose nodes are as the rest of the spec says. */
    public Zone(String name, Integer weight, @Nullable Map<String, String> nodeSelector) {
        this(name, weight, nodeSelector, null, null, null, null);
    }

    /** The failure domain that the pool's nodes report as their zone. */
    public String domain() {
        return Objects.requireNonNullElse(inZone, name);
    }

    public int weightOfNode() {
        return Objects.requireNonNullElse(nodeWeight, 1);
    }

    public Resources resourcesOr(Resources common) {
        return Objects.requireNonNullElse(resources, common);
    }

    public String sizeOr(String common) {
        return storage == null ? common : Objects.requireNonNullElse(storage.size(), common);
    }

    public @Nullable String storageClassOr(@Nullable String common) {
        return storage == null || storage.storageClassName() == null ? common : storage.storageClassName();
    }

    /** The volumes of a pool. What is absent is as in {@code spec.storage}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Volume(
            @JsonPropertyDescription("Size of each volume. Raising it cannot be undone.")
            @Size(max = 16)
            @ValidationRule(
                    value = Storage.SIZE_RULE,
                    messageExpression = "'spec.zones[].storage.size is ' + self + '; use a size with a unit, at least "
                            + Storage.SMALLEST + "'")
            @Nullable
            String size,

            @JsonPropertyDescription("Storage class of the volumes. Immutable.")
            @Size(min = 1, max = 253)
            @Pattern(Syntax.SUBDOMAIN)
            @Nullable
            String storageClassName) {}
}
