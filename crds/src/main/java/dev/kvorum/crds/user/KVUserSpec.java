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
@ValidationRule(
        value = "!has(self.redis) || !self.redis || !has(self.defaultBucket)",
        fieldPath = ".redis",
        message = "spec.redis gives the user a default bucket of its own; remove it or spec.defaultBucket")
@ValidationRule(
        value = "has(self.defaultBucket) || (has(self.redis) && self.redis)"
                + " || (has(self.shardedRedis) && self.shardedRedis)"
                + " || (has(self.rights) && self.rights.exists(r, r.bucket == 'redis'))",
        fieldPath = ".defaultBucket",
        message = "spec has no default bucket; set defaultBucket, such as default for the cluster's Redis, or set"
                + " shardedRedis: true for a Redis of its own")
public record KVUserSpec(
        @JsonPropertyDescription("The user's KVCluster.")
        @Required
        @ValidationRule(value = "self == oldSelf", message = "spec.cluster cannot change; create another KVUser")
        Cluster cluster,

        @JsonPropertyDescription("The bucket for requests that name none, as in RESP and /api/v1. Required unless"
                + " shardedRedis or redis is true, or rights names the bucket redis, which is then the default.")
        @Size(min = 1, max = 63)
        @Pattern(NAME)
        @Nullable
        String defaultBucket,

        @JsonPropertyDescription("Gives the user its own single-shard Redis with 16 databases, as its default bucket."
                + " It may read and write there in addition to its rights. The bucket outlives the KVUser.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean redis,

        @JsonPropertyDescription("Gives the user its own Redis that spreads over all nodes, with 16 databases. It may"
                + " read and write there in addition to its rights. The bucket outlives the KVUser. It is the default"
                + " bucket unless redis or defaultBucket is set too, which lets you copy the keys first.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean shardedRedis,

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
        redis = Objects.requireNonNullElse(redis, false);
        shardedRedis = Objects.requireNonNullElse(shardedRedis, false);
        rights = rights == null ? null : List.copyOf(rights);
        admin = Objects.requireNonNullElse(admin, Admin.NONE);
        password = Objects.requireNonNullElse(password, new Password(null, Password.OVERLAP));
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

        public static final String OVERLAP = "24h";

        public Password {
            overlap = Objects.requireNonNullElse(overlap, OVERLAP);
        }

        public Duration overlapTime() {
            return Duration.parse("PT" + overlap);
        }
    }
}
