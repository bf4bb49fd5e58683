package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The persistent volume of each node.
 *
 * @param size bytes as in a claim; volumes grow to it, but never shrink
 * @param storageClassName absent means the default class of the Kubernetes cluster
 * @param whenDeleted whether the volumes are kept or deleted when the KVCluster is deleted
 * @param whenScaled whether a node's volume is kept or deleted when a scale-down removes the node
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.storageClassName) == has(oldSelf.storageClassName)"
                + " && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)",
        messageExpression = "'spec.storage.storageClassName goes from ' + (has(oldSelf.storageClassName) ?"
                + " oldSelf.storageClassName : 'the default class') + ' to ' + (has(self.storageClassName) ?"
                + " self.storageClassName : 'the default class') + ', but a volume keeps its class; restore the old"
                + " value, and add pools of the new class'")
@ValidationRule(
        value = "!has(self.autoGrow) || !isQuantity(self.size) || (self.autoGrow.maxSize.matches('" + Storage.SIZE
                + "') && !quantity(self.autoGrow.maxSize).isLessThan(quantity(self.size)))",
        fieldPath = ".autoGrow.maxSize",
        messageExpression = "'spec.storage.autoGrow.maxSize is ' + self.autoGrow.maxSize + '; use bytes with a unit,"
                + " at least spec.storage.size ' + self.size")
public record Storage(
        @JsonPropertyDescription(
                "Size of each volume; at least 512Mi. Raising it expands the volumes, which cannot be undone.")
        @Default("10Gi")
        @Size(max = 16)
        @ValidationRule(
                value = "self.matches('" + SIZE + "')",
                messageExpression = "'spec.storage.size is \"' + self + '\"; use bytes with a unit, such as 10Gi'")
        @ValidationRule(
                value = "!self.matches('" + SIZE + "') || !quantity(self).isLessThan(quantity('" + SMALLEST + "'))",
                messageExpression = "'spec.storage.size is ' + self + ', but a node keeps 256Mi free; use at least "
                        + SMALLEST + "'")
        String size,

        @JsonPropertyDescription("Storage class of the volumes. Immutable. If unset, the default class.")
        @Size(min = 1, max = 253)
        @ValidationRule(
                value = Syntax.SUBDOMAIN_RULE,
                messageExpression = "'spec.storage.storageClassName is \"' + self + '" + Syntax.SUBDOMAIN_REMEDY)
        @Nullable
        String storageClassName,

        @JsonPropertyDescription("What happens to the PVCs when the KVCluster is deleted.") @Default("Retain")
        Policy whenDeleted,

        @JsonPropertyDescription("What happens to the PVC of a node that is removed by scaling down.")
        @Default("Retain")
        Policy whenScaled,

        @JsonPropertyDescription("Expands volumes automatically as they fill up.") @Nullable
        AutoGrow autoGrow) {

    static final String SIZE = "^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$";
    static final String SMALLEST = "512Mi";
    static final String SIZE_RULE =
            "self.matches('" + SIZE + "') && !quantity(self).isLessThan(quantity('" + SMALLEST + "'))";
    static final Storage DEFAULT = new Storage("10Gi", null, Policy.RETAIN, Policy.RETAIN);

    public Storage {
        size = Objects.requireNonNullElse(size, "10Gi");
        whenDeleted = Objects.requireNonNullElse(whenDeleted, Policy.RETAIN);
        whenScaled = Objects.requireNonNullElse(whenScaled, Policy.RETAIN);
    }

    /** Volumes that do not grow by themselves. */
    public Storage(String size, @Nullable String storageClassName, Policy whenDeleted, Policy whenScaled) {
        this(size, storageClassName, whenDeleted, whenScaled, null);
    }

    /** When and how far volumes grow by themselves. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AutoGrow(
            @JsonPropertyDescription("When one volume is fuller than this percentage, all"
                    + " volumes of its pool are expanded, which cannot be undone.")
            @Default("70")
            @Min(1)
            @Max(95)
            Integer atPercent,

            @JsonPropertyDescription("The percentage by which they are expanded.") @Default("50") @Min(1) @Max(400)
            Integer byPercent,

            @JsonPropertyDescription("The limit of automatic expansion; at least storage.size.")
            @Required
            @Size(max = 16)
            String maxSize) {

        public AutoGrow {
            atPercent = Objects.requireNonNullElse(atPercent, 70);
            byPercent = Objects.requireNonNullElse(byPercent, 50);
        }
    }

    /** Whether a node's volume is kept or deleted when the node or the whole KVCluster is removed. */
    public enum Policy {
        @JsonProperty("Retain")
        RETAIN,
        @JsonProperty("Delete")
        DELETE
    }
}
