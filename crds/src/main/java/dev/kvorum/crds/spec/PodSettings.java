package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.kvorum.crds.names.NameOrReference;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Additional settings for the pods of the nodes.
 *
 * @param affinity as in a pod's spec; it is added to the operator's own rule that spreads nodes over hosts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PodSettings(
        @JsonPropertyDescription("Tolerations of the pods.") @Default("[]") @Size(max = 32)
        List<Toleration> tolerations,

        @JsonPropertyDescription("Affinity as in a pod, in addition to the operator's own spreading over hosts.")
        @SchemaFrom(type = Affinity.class)
        @Nullable
        Map<String, Object> affinity,

        @JsonPropertyDescription("Priority class of the pods.")
        @Size(min = 1, max = 253)
        @ValidationRule(
                value = Syntax.SUBDOMAIN_RULE,
                messageExpression = "'spec.pod.priorityClassName is \"' + self + '" + Syntax.SUBDOMAIN_REMEDY)
        @Nullable
        String priorityClassName,

        @JsonPropertyDescription("Secrets with registry credentials, each as a name or as {name: …}.")
        @Default("[]")
        @Size(max = 16)
        @JsonDeserialize(contentUsing = NameOrReference.class)
        List<String> imagePullSecrets,

        @JsonPropertyDescription(
                "Labels added to the pods. The prefixes kvorum.dev/ and app.kubernetes.io/ are reserved.")
        @Default("{}")
        @Size(max = 32)
        @ValidationRule(
                value = Syntax.LABELS_RULE,
                messageExpression = "'spec.pod.labels has \"' + " + Syntax.BAD_LABEL + " + '" + Syntax.LABELS_REMEDY)
        @ValidationRule(
                value = "!self.exists(key, key.startsWith('kvorum.dev/') || key.startsWith('app.kubernetes.io/'))",
                messageExpression = "'spec.pod.labels has \"' + self.filter(key, key.startsWith('kvorum.dev/') ||"
                        + " key.startsWith('app.kubernetes.io/'))[0] + '\", but these labels are the operator\\'s;"
                        + " use another prefix'")
        Map<String, @Size(max = 63) String> labels,

        @JsonPropertyDescription("Annotations added to the pods.") @Default("{}") @Size(max = 32)
        Map<String, @Size(max = 1024) String> annotations,

        @JsonPropertyDescription("Annotations of the pods' ServiceAccount, such as a role for workload identity.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 32)
        Map<String, @Size(max = 1024) String> serviceAccountAnnotations,

        @JsonPropertyDescription("Environment variables of the nodes, such as JAVA_TOOL_OPTIONS or KV_NODE_TLS.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 32)
        List<Variable> env) {

    static final PodSettings DEFAULT = new PodSettings(List.of(), null, null, List.of(), Map.of(), Map.of());

    public PodSettings {
        tolerations = List.copyOf(Objects.requireNonNullElse(tolerations, List.of()));
        imagePullSecrets = List.copyOf(Objects.requireNonNullElse(imagePullSecrets, List.of()));
        labels = Objects.requireNonNullElse(labels, Map.of());
        annotations = Objects.requireNonNullElse(annotations, Map.of());
        serviceAccountAnnotations = Objects.requireNonNullElse(serviceAccountAnnotations, Map.of());
        env = List.copyOf(Objects.requireNonNullElse(env, List.of()));
    }

    /** Settings without annotations for the ServiceAccount, and without environment variables. */
    public PodSettings(
            List<Toleration> tolerations,
            @Nullable Map<String, Object> affinity,
            @Nullable String priorityClassName,
            List<String> imagePullSecrets,
            Map<String, String> labels,
            Map<String, String> annotations) {
        this(tolerations, affinity, priorityClassName, imagePullSecrets, labels, annotations, Map.of(), List.of());
    }

    /**
     * An environment variable. It has no {@code valueFrom}: whoever writes a KVCluster chooses its image, and could
     * then read every Secret of the namespace.
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Variable(
            @JsonPropertyDescription("The variable's name. `KVORUM_*`, `KV_NODE_KEYS` and"
                    + " `KV_NODE_STORE_*` are reserved; put node settings in spec.config.")
            @Required
            @Size(min = 1, max = 253)
            @Pattern(NAME)
            String name,

            @JsonPropertyDescription("The variable's value.") @Size(max = 1024) @Nullable
            String value) {

        static final String NAME = "^[-._a-zA-Z][-._a-zA-Z0-9]*$";

        public Variable {
            // The API server drops an empty value from a pod template, which would look like drift.
            value = "".equals(value) ? null : value;
        }
    }

    /** A toleration, with the same fields as in a pod's spec. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @ValidationRule(
            value = "!has(self.operator) || self.operator in ['Equal', 'Exists']",
            fieldPath = ".operator",
            messageExpression = "'operator is \"' + self.operator + '\"; use Equal or Exists'")
    @ValidationRule(
            value = "!has(self.effect) || self.effect in ['NoSchedule', 'PreferNoSchedule', 'NoExecute']",
            fieldPath = ".effect",
            messageExpression = "'effect is \"' + self.effect + '\"; use NoSchedule, PreferNoSchedule or NoExecute,"
                    + " or leave it out'")
    @ValidationRule(
            value = "!has(self.operator) || self.operator != 'Exists' || !has(self.value) || self.value == ''",
            fieldPath = ".value",
            messageExpression =
                    "'value is \"' + self.value + '\", but operator Exists takes no value; remove one of them'")
    @ValidationRule(
            value = "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')",
            fieldPath = ".key",
            message = "a toleration without a key is for every taint; name a key, or set operator to Exists")
    @ValidationRule(
            value = "!has(self.tolerationSeconds) || (has(self.effect) && self.effect == 'NoExecute')",
            fieldPath = ".tolerationSeconds",
            message = "tolerationSeconds requires effect NoExecute; set that effect, or remove tolerationSeconds")
    public record Toleration(
            @JsonPropertyDescription("Taint key. If unset, matches every taint.") @Size(max = 316) @Nullable
            String key,

            @JsonPropertyDescription("Equal or Exists.") @Size(max = 16) @Nullable
            String operator,

            @JsonPropertyDescription("Taint value for Equal.") @Size(max = 63) @Nullable
            String value,

            @JsonPropertyDescription("Taint effect. If unset, matches every effect.") @Size(max = 32) @Nullable
            String effect,

            @JsonPropertyDescription("How long a NoExecute taint is tolerated. If unset, forever.")
            @Min(0)
            @Max(31_536_000)
            @Nullable
            Long tolerationSeconds) {}
}
