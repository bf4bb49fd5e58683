package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who may use the doors of a cluster, and with which certificates. {@code tls} and {@code anonymous} have no defaults
 * in the CRD, because what their absence means depends on whether the cluster has volumes.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Security(
        @JsonPropertyDescription("Required rejects plaintext clients. Optional accepts both TLS and plaintext on the"
                + " same port. If unset, a new cluster requires TLS, and an existing one stays as it is.")
        @Nullable
        Tls tls,

        @JsonPropertyDescription("Whether clients without credentials may use all buckets but those of KVUsers. If"
                + " unset, an existing cluster stays as it is, and a new one refuses them and gets the KVUser"
                + " `CLUSTER-app`.")
        @Nullable
        Boolean anonymous,

        @JsonPropertyDescription("Secret with the server's tls.crt, tls.key and optional ca.crt."
                + " The certificate must name `CLUSTER-kv.NAMESPACE.svc` and"
                + " `*.CLUSTER-nodes.NAMESPACE.svc`. If unset, the operator issues one.")
        @Size(min = 1, max = 253)
        @Pattern(Syntax.SUBDOMAIN)
        @Nullable
        String certificateSecret,

        @JsonPropertyDescription("Secret whose ca.crt verifies client certificates. If unset, none are accepted.")
        @Size(min = 1, max = 253)
        @Pattern(Syntax.SUBDOMAIN)
        @Nullable
        String clientCaSecret,

        @JsonPropertyDescription("Other namespaces whose KVUsers may use this cluster.") @Size(max = 256)
        List<UserNamespace> userNamespaces) {

    private static final Security UNSET = new Security(null, null, null, null, List.of());

    public Security {
        userNamespaces = List.copyOf(Objects.requireNonNullElse(userNamespaces, List.of()));
    }

    /** The section of this spec; if it has none, one that sets nothing. */
    public static Security of(KVClusterSpec spec) {
        return Objects.requireNonNullElse(spec.security(), UNSET);
    }

    /** Whether clients must use TLS. */
    public enum Tls {
        @JsonProperty("Optional")
        OPTIONAL,
        @JsonProperty("Required")
        REQUIRED
    }

    /** A namespace whose KVUsers may get rights on these buckets or their own Redis, and on nothing else. */
    @ValidationRule(value = "has(self.buckets) || (has(self.redis) && self.redis)", message = RedisRules.GRANTS_NOTHING)
    public record UserNamespace(
            @JsonPropertyDescription("Name of the namespace.")
            @Required
            @Size(min = 1, max = 63)
            @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
            String name,

            @JsonPropertyDescription("The buckets on which its users may have permissions.")
            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            @Size(min = 1, max = 30)
            List<@Size(min = 1, max = 64) String> buckets,

            @JsonPropertyDescription("Whether each of its KVUsers may have its own Redis, sharded or not.")
            @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            Boolean redis) {

        public UserNamespace {
            buckets = List.copyOf(Objects.requireNonNullElse(buckets, List.of()));
            redis = Objects.requireNonNullElse(redis, false);
        }
    }
}
