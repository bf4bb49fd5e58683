package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A bucket: a named key space with its own consistency settings.
 *
 * @param read how many replicas a read waits for; absent means the cluster's default
 * @param write how many replicas a write waits for; absent means the cluster's default
 * @param sloppy whether writes use a sloppy quorum: a copy that another node keeps for an unreachable replica counts
 *     towards {@code write}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.sloppy) || !self.sloppy || !has(self.conflict) || self.conflict != 'lww'",
        fieldPath = ".sloppy",
        messageExpression = "'spec.buckets has sloppy: true for bucket ' + self.name + ', which has conflict: lww;"
                + " set sloppy to false, or use a bucket with conflict: siblings'")
@ValidationRule(
        value = "!has(self.mode) || self.mode != 'leader' || (" + Bucket.FITS_A_LEADER + ")",
        fieldPath = ".mode",
        messageExpression = "'spec.buckets has mode: leader for bucket ' + self.name + ', which excludes conflict: lww,"
                + " sloppy: true and levels other than quorum; remove them'")
@ValidationRule(
        value = "!has(self.redis) || !self.redis || (" + Bucket.FITS_A_LEADER + ")",
        fieldPath = ".redis",
        messageExpression = "'spec.buckets has redis: true for bucket ' + self.name + ', which needs a leader and so"
                + " excludes conflict: lww, sloppy: true and levels other than quorum; remove them'")
@ValidationRule(
        value = "!has(self.redis) || !self.redis || ((!has(self.mode) || self.mode == 'leader')"
                + " && (!has(self.oneSlot) || self.oneSlot || (has(self.crossSlot) && self.crossSlot))"
                + " && (!has(self.scripts) || self.scripts)"
                + " && (!has(self.maxPairBytes) || self.maxPairBytes == " + Bucket.MAX_PAIR_BYTES + "))",
        fieldPath = ".redis",
        messageExpression =
                "'spec.buckets has redis: true for bucket ' + self.name + '" + RedisRules.CONTRADICTED + "'")
@ValidationRule(
        value = "!has(self.redis) || !self.redis || !has(self.database) || self.database == 0",
        fieldPath = ".database",
        messageExpression = "'spec.buckets has redis: true for bucket ' + self.name + '" + RedisRules.NUMBERED + "'")
@ValidationRule(
        value = "!has(self.oneSlot) || !self.oneSlot || " + Bucket.HAS_A_LEADER,
        fieldPath = ".oneSlot",
        messageExpression = "'spec.buckets has oneSlot: true for bucket ' + self.name + '; add mode: leader'")
@ValidationRule(
        value = "!has(self.crossSlot) || !self.crossSlot || ((" + Bucket.HAS_A_LEADER + ")"
                + " && !(has(self.oneSlot) && self.oneSlot)"
                + " && !(has(self.splitTransactions) && self.splitTransactions))",
        fieldPath = ".crossSlot",
        messageExpression =
                "'spec.buckets has crossSlot: true for bucket ' + self.name + '" + RedisRules.CANNOT_CROSS + "'")
@ValidationRule(
        value = "!has(self.pipelineOrder) || (has(self.crossSlot) && self.crossSlot)",
        fieldPath = ".pipelineOrder",
        messageExpression = "'spec.buckets has a pipelineOrder for bucket ' + self.name + '" + RedisRules.ORDERED + "'")
@ValidationRule(
        value = "!has(self.maxPairBytes) || self.maxPairBytes <= 131072 || " + Bucket.HAS_A_LEADER,
        fieldPath = ".maxPairBytes",
        messageExpression = "'spec.buckets has maxPairBytes above 131072 for bucket ' + self.name + '; lower it, or"
                + " use a bucket with mode: leader'")
@ValidationRule(
        value = "!has(self.evictionPolicy) || has(self.maxBytes)",
        fieldPath = ".evictionPolicy",
        messageExpression = "'spec.buckets has an evictionPolicy for bucket ' + self.name + '; add maxBytes'")
public record Bucket(
        @JsonPropertyDescription("The name used in requests: lower-case letters, digits and hyphens.")
        @Required
        @Size(min = 1, max = 63)
        @ValidationRule(
                value = "self.matches('^[a-z0-9-]+$')",
                messageExpression = "'spec.buckets has a bucket named \"' + self + '\"; use only lower-case letters,"
                        + " digits and \"-\"'")
        String name,

        @JsonPropertyDescription("quorum (the default) is leaderless. leader is linearizable,"
                + " always uses quorums, and excludes lww and sloppy. Immutable.")
        Mode mode,

        @JsonPropertyDescription("How concurrent writes are resolved. siblings (the default) keeps all values."
                + " lww keeps the last one, and needs W above half the factor. Immutable.")
        Conflict conflict,

        @JsonPropertyDescription("Overrides replication.read for this bucket.")
        @ValidationRule(value = Level.RULE, messageExpression = "'spec.buckets[].read" + Level.REMEDY)
        @Nullable
        IntOrString read,

        @JsonPropertyDescription("Overrides replication.write for this bucket. Lowering it cannot be undone.")
        @ValidationRule(value = Level.RULE, messageExpression = "'spec.buckets[].write" + Level.REMEDY)
        @Nullable
        IntOrString write,

        @JsonPropertyDescription("While a replica is down, lets a hint on another node count towards W."
                + " Reads may miss such a write until it is handed off. Not allowed with conflict: lww.")
        Boolean sloppy,

        @JsonPropertyDescription(
                "The Redis database number for SELECT. 0 is the bucket named default, unless another bucket has it.")
        @Min(0)
        @Max(15)
        @Nullable
        Integer database,

        @JsonPropertyDescription("Keeps all keys in one slot, as in a single Redis, so a transaction or script"
                + " may use any of them. Suits about 1 GB. Requires mode: leader. Immutable.")
        @Nullable
        Boolean oneSlot,

        @JsonPropertyDescription("Runs a MULTI without WATCH in parts if it cannot be atomic,"
                + " instead of rejecting it. A failure can leave it partly applied.")
        @Nullable
        Boolean splitTransactions,

        @JsonPropertyDescription("Maximum size of a key plus its value, in bytes. Defaults to 10240."
                + " More than 131072 requires mode: leader. Raising it cannot be undone.")
        @Min(Bucket.PAIR_STANDARD_BYTES)
        @Max(Bucket.MAX_PAIR_BYTES)
        @Nullable
        Integer maxPairBytes,

        @JsonPropertyDescription("Allows Lua scripts, which run in native code inside the nodes.") @Nullable
        Boolean scripts,

        @JsonPropertyDescription("Makes the bucket a cache: above this size of all keys and values, such as 200Mi,"
                + " keys are evicted. Evicting them cannot be undone.")
        @Size(max = 16)
        @ValidationRule(
                value = "self.matches('" + Storage.SIZE + "') && !quantity(self).isLessThan(quantity('"
                        + LEAST_MAX_BYTES + "')) && !quantity('" + HIGHEST_MAX_BYTES + "').isLessThan(quantity(self))",
                message = "spec.buckets[].maxBytes must be bytes with a unit, from " + LEAST_MAX_BYTES + " to "
                        + HIGHEST_MAX_BYTES)
        @Nullable
        String maxBytes,

        @JsonPropertyDescription("Which keys maxBytes evicts, the least recently used first: allkeys-lru (the default)"
                + " takes any, volatile-lru only those with an expiry.")
        @Nullable
        EvictionPolicy evictionPolicy,

        @JsonPropertyDescription("Makes the bucket a Redis: 16 databases with scripts and values of 64 MiB."
                + " With crossSlot it spreads over all nodes, and otherwise it has oneSlot. It implies mode: leader."
                + " Immutable.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean redis,

        @JsonPropertyDescription("Keeps transactions and scripts atomic on any keys, while the keys spread over all"
                + " nodes. Requires mode: leader or redis, and excludes oneSlot and splitTransactions. Immutable.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean crossSlot,

        @JsonPropertyDescription("Which pipelined commands keep their order with crossSlot: all of a connection"
                + " (connection, the default, as in Redis), or only those on the same key (key), which is faster.")
        @Nullable
        PipelineOrder pipelineOrder,

        @JsonPropertyDescription("Settings of Redis, as in a redis.conf. A client's CONFIG SET overrides one until it"
                + " is changed here.")
        @Nullable
        RedisConfig config) {

    /** The name of the bucket that every cluster has. */
    public static final String DEFAULT = "default";

    /** The name of the bucket that {@code spec.redis} or {@code spec.shardedRedis} declares. */
    public static final String CLUSTER_REDIS = "redis";

    public static final int PAIR_STANDARD_BYTES = 10_240;

    static final int MAX_PAIR_BYTES = 67_117_056;
    static final int MAX_QUORUM_PAIR_BYTES = 131_072;
    static final String LEAST_MAX_BYTES = "1Mi";
    static final String HIGHEST_MAX_BYTES = "256Ti";

    static final String HAS_A_LEADER = "(has(self.mode) && self.mode == 'leader') || (has(self.redis) && self.redis)";
    static final String FITS_A_LEADER = "(!has(self.sloppy) || !self.sloppy)"
            + " && (!has(self.conflict) || self.conflict != 'lww')"
            + " && (!has(self.read) || self.read == 'quorum') && (!has(self.write) || self.write == 'quorum')";

    /** In CEL: whether the bucket {@code o} can become {@code b}. */
    public static final String KEEPS_FINAL_FIELDS =
            "(has(b.crossSlot) && b.crossSlot) == (has(o.crossSlot) && o.crossSlot)"
                    + " && (has(b.redis) && b.redis ? has(o.redis) && o.redis : !(has(o.redis) && o.redis)"
                    + " && (has(b.mode) && b.mode == 'leader') == (has(o.mode) && o.mode == 'leader')"
                    + " && (has(b.conflict) && b.conflict == 'lww') == (has(o.conflict) && o.conflict == 'lww')"
                    + " && (has(b.oneSlot) && b.oneSlot) == (has(o.oneSlot) && o.oneSlot)"
                    + " && (has(b.maxPairBytes) ? b.maxPairBytes : 10240)"
                    + " >= (has(o.maxPairBytes) ? o.maxPairBytes : 10240))";

    /** In CEL: whether the bucket {@code o} is a single-shard Redis. */
    public static final String IS_SINGLE_REDIS = "has(o.redis) && o.redis && !(has(o.crossSlot) && o.crossSlot)";

    /** In CEL: whether the bucket {@code o} is a sharded Redis. */
    public static final String IS_SHARDED_REDIS = "has(o.redis) && o.redis && has(o.crossSlot) && o.crossSlot";

    public Bucket {
        redis = Objects.requireNonNullElse(redis, false);
        crossSlot = Objects.requireNonNullElse(crossSlot, false);
        if (redis) {
            oneSlot = Objects.requireNonNullElse(oneSlot, !crossSlot);
            scripts = Objects.requireNonNullElse(scripts, true);
            maxPairBytes = Objects.requireNonNullElse(maxPairBytes, MAX_PAIR_BYTES);
        }
        mode = Objects.requireNonNullElse(mode, redis ? Mode.LEADER : Mode.QUORUM);
        conflict = Objects.requireNonNullElse(conflict, Conflict.SIBLINGS);
        sloppy = Objects.requireNonNullElse(sloppy, false);
    }

    /** The entry {@code {name: NAME}}. */
    public static Bucket quorumNamed(String name) {
        return plain(name, Mode.QUORUM, false, false);
    }

    /** The entry {@code {name: NAME, redis: true}}. */
    public static Bucket redisNamed(String name) {
        return plain(name, Mode.LEADER, true, false);
    }

    /** The entry {@code {name: NAME, redis: true, crossSlot: true}}. */
    public static Bucket shardedRedisNamed(String name) {
        return plain(name, Mode.LEADER, true, true);
    }

    private static Bucket plain(String name, Mode mode, boolean redis, boolean cross) {
        Conflict conflict = Conflict.SIBLINGS;
        return new Bucket(
                name, mode, conflict, null, null, false, null, null, null, null, null, null, null, redis, cross, null,
                null);
    }

    Bucket withDatabase(int number) {
        return new Bucket(
                name,
                mode,
                conflict,
                read,
                write,
                sloppy,
                number,
                oneSlot,
                splitTransactions,
                maxPairBytes,
                scripts,
                maxBytes,
                evictionPolicy,
                redis,
                crossSlot,
                pipelineOrder,
                config);
    }

    /** How the replicas of a key agree. */
    public enum Mode {
        @JsonProperty("quorum")
        QUORUM,
        @JsonProperty("leader")
        LEADER
    }

    /** Which commands of a pipeline take effect in the order in which they were sent. */
    public enum PipelineOrder {
        @JsonProperty("connection")
        CONNECTION,
        @JsonProperty("key")
        KEY
    }

    /** Which keys a cache may evict, named as in Redis. */
    public enum EvictionPolicy {
        @JsonProperty("allkeys-lru")
        ALLKEYS_LRU,
        @JsonProperty("volatile-lru")
        VOLATILE_LRU
    }

    /** Whether concurrent writes are all kept, as siblings, or the last one wins. */
    public enum Conflict {
        @JsonProperty("siblings")
        SIBLINGS,
        @JsonProperty("lww")
        LWW
    }
}
