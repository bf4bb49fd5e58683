package dev.kvorum.crds.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a user may do in which cluster, and how it logs in. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KVUserSpec(
        @JsonPropertyDescription("The user's KVCluster.")
        @Required
        @ValidationRule(value = "self == oldSelf", message = "spec.cluster cannot change; create another KVUser")
        Cluster cluster,

        @JsonPropertyDescription("The bucket for requests that name none, as in RESP and /api/v1.")
        @Required
        @Size(min = 1, max = 63)
        @Pattern(NAME)
        String defaultBucket,

        @JsonPropertyDescription("The user's permissions on keys. Defaults to read and write on defaultBucket.")
        @Size(max = 32)
        @Nullable
        List<Right> rights,

        @JsonPropertyDescription("Role on the admin API. Always None for a user from another namespace.")
        @Default("None")
        Admin admin,

        @JsonPropertyDescription("Rate limit for the user on each node. If unset, unlimited.")
        @Min(1)
        @Max(10_000_000)
        @Nullable
        Integer requestsPerSecondPerNode,

        @JsonPropertyDescription("Where the password comes from, and how it is rotated.") @Default("{}")
        Password password,

        @JsonPropertyDescription("A URI or DNS name. A client certificate with this name authenticates"
                + " as the user, if the cluster's clientCaSecret verifies it.")
        @Size(min = 1, max = 253)
        @Pattern("^[!-~]+$")
        @Nullable
        String certificateName) {

    private static final String NAME = "^[a-z0-9-]+$";

    public KVUserSpec {
        rights = rights == null ? null : List.copyOf(rights);
        admin = Objects.requireNonNullElse(admin, Admin.NONE);
        password = Objects.requireNonNullElse(password, new Password(null, Password.OVERLAP));
    }

    /** The rights that are listed or, without a list, those on the default bucket. */
    public List<Right> askedRights() {
        return rights == null ? List.of(new Right(defaultBucket, null, List.of(Access.READ, Access.WRITE))) : rights;
    }

    /** Names a KVCluster. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Cluster(
            @JsonPropertyDescription("The KVCluster's name.") @Required @Size(min = 1, max = 63) @Pattern(NAME)
            String name,

            @JsonPropertyDescription("The KVCluster's namespace. Defaults to that of the KVUser.")
            @Size(min = 1, max = 63)
            @Pattern(NAME)
            @Nullable
            String namespace) {}

    /** Access to the keys of one bucket that begin with a prefix. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Right(
            @JsonPropertyDescription("A bucket of the cluster.") @Required @Size(min = 1, max = 63) @Pattern(NAME)
            String bucket,

            @JsonPropertyDescription("Limits the permission to keys with this prefix.") @Size(max = 256) @Nullable
            String prefix,

            @JsonPropertyDescription("read, write or both. A write that reveals a value, such as INCR, needs both.")
            @Required
            @Size(min = 1, max = 2)
            List<Access> allow) {

        public Right {
            allow = List.copyOf(allow);
        }
    }

    /** What a right allows. */
    public enum Access {
        @JsonProperty("read")
        READ,
        @JsonProperty("write")
        WRITE
    }

    /** What a user may do on the admin API. */
    public enum Admin {
        @JsonProperty("None")
        NONE,
        @JsonProperty("View")
        VIEW,
        @JsonProperty("Full")
        FULL
    }

    /** The source of a password, and how long it outlives its replacement. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Password(
            @JsonPropertyDescription(
                    "Secret in the KVUser's namespace with the key password. If unset, a password is generated.")
            @Size(min = 1, max = 253)
            @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
            @Nullable
            String secretName,

            @JsonPropertyDescription("How long the old password stays valid after the user's Secret shows a new one.")
            @Default(OVERLAP)
            @Size(min = 2, max = 16)
            @ValidationRule(
                    value = "self.matches('^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$')",
                    message = "spec.password.overlap must be a duration such as 24h, 1h30m or 0s, with at most 999h")
            String overlap) {

        private static final String OVERLAP = "24h";

        public Password {
            overlap = Objects.requireNonNullElse(overlap, OVERLAP);
        }

        public Duration overlapTime() {
            return Duration.parse("PT" + overlap);
        }
    }
}
