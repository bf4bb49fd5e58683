package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** CPU and memory of each node, as in a container. Absent amounts are not set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.requests.memory) || !has(self.limits.memory)"
                + " || !isQuantity(string(self.requests.memory)) || !isQuantity(string(self.limits.memory))"
                + " || !quantity(string(self.requests.memory)).isGreaterThan(quantity(string(self.limits.memory)))",
        fieldPath = ".requests",
        message = "spec.resources.requests.memory is above limits.memory; raise the limit or lower the request")
public record Resources(
        @JsonPropertyDescription("Resource requests, as in a pod.") @Default("{}")
        Amounts requests,

        @JsonPropertyDescription("Resource limits, as in a pod.") @Default("{}")
        Amounts limits) {

    static final Resources DEFAULT = new Resources(Amounts.NONE, Amounts.NONE);

    public Resources {
        requests = Objects.requireNonNullElse(requests, Amounts.NONE);
        limits = Objects.requireNonNullElse(limits, Amounts.NONE);
    }

    /**
     * The CPU and memory of either requests or limits.
     *
     * @param cpu cores, such as {@code 2}, {@code 0.5} or {@code 500m}; a fraction is read as a string
     * @param memory bytes, such as {@code 1Gi}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Amounts(
            @JsonPropertyDescription("CPU cores, such as 2, 0.5 or 500m.")
            @JsonDeserialize(using = AnyAmount.class)
            @Nullable
            IntOrString cpu,

            @JsonPropertyDescription("Memory, such as 1Gi, 1.5Gi or 1500M.")
            @ValidationRule(
                    value = "type(self) == int ? self >= 1"
                            + " : isQuantity(self) && !quantity(self).isLessThan(quantity('1'))",
                    messageExpression =
                            Amounts.GIVEN + " + ' is not an amount of memory; use bytes with a unit, such as 1Gi'")
            @Nullable
            IntOrString memory) {

        /** The pattern of an amount of cpu that is given as a string. */
        public static final String CPU = "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$";

        private static final String GIVEN = "(type(self) == int ? number(int(self)) : '\"' + self + '\"')";

        static final Amounts NONE = new Amounts(null, null);
    }
}
