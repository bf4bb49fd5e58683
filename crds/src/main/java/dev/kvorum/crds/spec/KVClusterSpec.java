package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.backup.BackupRules;
import dev.kvorum.crds.backup.Restore;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of one cluster, as a user writes it. The operator never changes it.
 *
 * @param replicas the number of nodes in all zones together; with autoscaling mode Auto, only the size at creation
 * @param shards the number of shards, a power of two; an update may only keep or double it
 * @param replaceAfter how long a node may be gone before it is replaced; {@code 0} means never
 * @param replaceWhen absent means {@link ReplaceWhen#MACHINE_GONE}
 * @param config node settings, by their names in {@code kv-node.yaml}
 * @param image the container image of the nodes; absent means the operator's default image
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.replicas >= self.replication.factor || self.replicas < 1",
        fieldPath = ".replicas",
        messageExpression = "'spec.replicas is ' + digit(self.replicas) + ', fewer than spec.replication.factor ' +"
                + " digit(self.replication.factor) + '; set replicas to at least ' +"
                + " digit(self.replication.factor) + ' or lower the factor'")
@ValidationRule(
        value = "self.replicas >= size(self.zones) || self.replicas < 1",
        fieldPath = ".replicas",
        messageExpression = "'spec.replicas is ' + digits(self.replicas) + ', but spec.zones has ' +"
                + " digits(size(self.zones)) + ' zones and none may stay empty; set replicas to at least ' +"
                + " digits(size(self.zones)) + ' or remove a zone'")
@ValidationRule(
        value = "self.zones.all(z, self.zones.exists_one(o, o.name == z.name))",
        fieldPath = ".zones",
        message = "spec.zones names a zone twice; give every zone a name of its own")
@ValidationRule(
        value = "self.buckets.all(b, self.buckets.exists_one(o, o.name == b.name))",
        fieldPath = ".buckets",
        message = "spec.buckets names a bucket twice; give every bucket a name of its own")
@ValidationRule(
        value = "self.buckets.all(b, !has(b.database)"
                + " || self.buckets.exists_one(o, has(o.database) && o.database == b.database))",
        fieldPath = ".buckets",
        message = "spec.buckets has a database number twice; give every bucket a number of its own, or none")
@ValidationRule(
        value = "!has(self.redis) || !self.redis"
                + " || self.buckets.all(b, b.name != 'redis' || (has(b.redis) && b.redis))",
        fieldPath = ".redis",
        message = RedisRules.NAME_TAKEN)
@ValidationRule(
        value = "!has(self.redis) || !self.redis || self.buckets.all(b, b.name == 'redis' || !has(b.database))",
        fieldPath = ".redis",
        message = RedisRules.DATABASE_TAKEN)
@ValidationRule(
        value = "!has(self.redis) || !self.redis || self.buckets.all(o, o.name != 'redis' || !("
                + Bucket.IS_SHARDED_REDIS + "))",
        fieldPath = ".redis",
        message = RedisRules.ENTRY_IS_SHARDED)
@ValidationRule(
        value = "!has(self.shardedRedis) || !self.shardedRedis || !has(self.redis) || !self.redis",
        fieldPath = ".shardedRedis",
        message = RedisRules.BOTH)
@ValidationRule(
        value = "!has(self.shardedRedis) || !self.shardedRedis || self.buckets.all(o, o.name != 'redis' || ("
                + Bucket.IS_SHARDED_REDIS + "))",
        fieldPath = ".shardedRedis",
        message = RedisRules.SHARDED_NAME_TAKEN)
@ValidationRule(
        value = "!has(self.shardedRedis) || !self.shardedRedis"
                + " || self.buckets.all(b, b.name == 'redis' || !has(b.database))",
        fieldPath = ".shardedRedis",
        message = RedisRules.SHARDED_DATABASE_TAKEN)
@ValidationRule(
        value = "self.buckets.all(b, !has(b.read) || type(b.read) != int || int(b.read) <= self.replication.factor"
                + " || int(b.read) > 7)",
        fieldPath = ".buckets",
        messageExpression = "'spec.buckets asks one bucket to read more replicas than spec.replication.factor ' +"
                + " digit(self.replication.factor) + '; use one, quorum, all or a number up to the factor'")
@ValidationRule(
        value = "self.buckets.all(b, !has(b.write) || type(b.write) != int || int(b.write) <= self.replication.factor"
                + " || int(b.write) > 7)",
        fieldPath = ".buckets",
        messageExpression = "'spec.buckets asks one bucket to write more replicas than spec.replication.factor ' +"
                + " digit(self.replication.factor) + '; use one, quorum, all or a number up to the factor'")
@ValidationRule(
        value = "self.buckets.all(b, !has(b.conflict) || b.conflict != 'lww'"
                + " || (has(b.write) ? b.write == 'quorum' || b.write == 'all'"
                + " || (b.write == 'one' && self.replication.factor == 1)"
                + " || (type(b.write) == int && int(b.write) * 2 > self.replication.factor)"
                + " : self.replication.write == 'quorum' || self.replication.write == 'all'"
                + " || (self.replication.write == 'one' && self.replication.factor == 1)"
                + " || (type(self.replication.write) == int && int(self.replication.write) * 2 >"
                + " self.replication.factor)))",
        fieldPath = ".buckets",
        message = "spec.buckets has a bucket with conflict: lww whose write level is not above half of"
                + " spec.replication.factor; set its write to quorum, or use conflict: siblings")
@ValidationRule(
        value = "!has(self.autoscaling.minReplicas) || self.autoscaling.minReplicas >= self.replication.factor"
                + " || self.autoscaling.minReplicas < 1",
        fieldPath = ".autoscaling.minReplicas",
        messageExpression = "'spec.autoscaling.minReplicas is ' + digit(self.autoscaling.minReplicas) + ', fewer than"
                + " spec.replication.factor ' + digit(self.replication.factor) + '; raise it to the factor'")
@ValidationRule(
        value = "!has(self.autoscaling.minReplicas) || !has(self.autoscaling.maxReplicas)"
                + " || (" + KVClusterSpec.DOMAINS + " == self.replication.factor"
                + " ? (self.autoscaling.minReplicas + self.replication.factor - 1) / self.replication.factor"
                + " <= self.autoscaling.maxReplicas / self.replication.factor"
                + " : self.autoscaling.minReplicas <= self.autoscaling.maxReplicas)",
        fieldPath = ".autoscaling.maxReplicas",
        messageExpression = "'spec.autoscaling allows no size between minReplicas ' +"
                + " digits(self.autoscaling.minReplicas) + ' and maxReplicas ' +"
                + " digits(self.autoscaling.maxReplicas) + (" + KVClusterSpec.DOMAINS + " == self.replication.factor ?"
                + " ' in whole rounds of ' + digit(self.replication.factor) + ' nodes, one per zone' : '') + '; raise"
                + " maxReplicas or lower minReplicas'")
@ValidationRule(
        value = "self.autoscaling.mode != 'Auto' || self.zones.all(z, (has(z.nodeWeight) ? z.nodeWeight : 1)"
                + " == (has(self.zones[0].nodeWeight) ? self.zones[0].nodeWeight : 1))",
        fieldPath = ".autoscaling.mode",
        message = SpecRules.UNEQUAL_IN_AUTO)
@ValidationRule(
        value = "!has(self.external) || !has(self.security)"
                + " || ((!has(self.security.tls) || self.security.tls != 'Optional')"
                + " && (!has(self.security.anonymous) || !self.security.anonymous))",
        fieldPath = ".external",
        message = ServiceRules.EXTERNAL_BUT_OPEN)
@ValidationRule(
        value = "!has(self.restore) || has(self.restore.store) || has(self.backup)",
        fieldPath = ".restore",
        message = BackupRules.NO_STORE)
public record KVClusterSpec(
        @JsonPropertyDescription("Total number of nodes; at least replication.factor and the number"
                + " of zones. In autoscaling mode Auto, only the initial size.")
        @Required
        @Min(1)
        @Max(512)
        @SpecReplicas
        Integer replicas,

        @JsonPropertyDescription("The zones, or node pools within zones, over which nodes are spread by weight.")
        @Required
        @Size(min = 1, max = 18)
        List<Zone> zones,

        @JsonPropertyDescription("How many replicas each key has, and how many must respond.") @Default("{}")
        Replication replication,

        @JsonPropertyDescription("Number of shards, the units in which data moves between nodes. A"
                + " power of two. From 8 up it can be doubled, which cannot be undone.")
        @Default("256")
        @Min(1)
        @Max(16384)
        @ValidationRule(
                value = "self in [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 4096, 8192, 16384]",
                messageExpression =
                        "'spec.shards is ' + number(self) + ', not a power of two; use 256, or 1024 for more than"
                                + " 60 nodes'")
        @ValidationRule(
                value = "self == oldSelf || self == oldSelf * 2",
                messageExpression =
                        "'spec.shards goes from ' + number(oldSelf) + ' to ' + number(self) + ', but shards stay,"
                                + " or double; keep ' + number(oldSelf) + ' or set ' + number(oldSelf * 2)")
        Integer shards,

        @JsonPropertyDescription("The volume of each node.") @Default("{}")
        Storage storage,

        @JsonPropertyDescription("CPU and memory of each node.") @Default("{}")
        Resources resources,

        @JsonPropertyDescription("Scales the number of nodes with the load.") @Default("{}")
        Autoscaling autoscaling,

        @JsonPropertyDescription("How data is rebalanced when nodes are added or removed.") @Default("{}")
        Rebalance rebalance,

        @JsonPropertyDescription("How long a node may be down before it is replaced; 0 means never.")
        @Default("30m")
        @ValidationRule(
                value = "type(self) == int ? self == 0 : self.matches('^(0|[1-9][0-9]{0,4}[smhd])$')",
                messageExpression =
                        "'spec.replaceAfter is ' + (type(self) == int ? number(int(self)) : self) + '; use a"
                                + " number with s, m, h or d, such as 30m, or 0 for never'")
        IntOrString replaceAfter,

        @JsonPropertyDescription("MachineGone (the default) replaces a dead node only if no"
                + " host can reach its volume. Unreachable skips that check.")
        @Nullable
        ReplaceWhen replaceWhen,

        @JsonPropertyDescription("Set this if a provisioner such as Karpenter starts hosts for pending pods."
                + " A lost local volume is then replaced without waiting for a spare host.")
        @Nullable
        Boolean hostsOnDemand,

        @JsonPropertyDescription("How rolling restarts proceed.") @Default("{}")
        Rolling rolling,

        @JsonPropertyDescription("Named key spaces, each with its own consistency settings. The bucket default always"
                + " exists. Unless it is listed, a new cluster makes it a sharded Redis, or a quorum bucket if the spec"
                + " has redis, shardedRedis or database numbers.")
        @Default("[]")
        @Size(max = 30)
        List<Bucket> buckets,

        @JsonPropertyDescription("Like shardedRedis, but the Redis lies in one shard, and suits about 1 GB. An entry"
                + " {name: redis, redis: true} in buckets can add maxBytes. Excludes shardedRedis.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean redis,

        @JsonPropertyDescription("Declares a sharded Redis beside the bucket default: the bucket redis, with 16"
                + " databases, which anonymous Redis clients use. An entry {name: redis, redis: true, crossSlot: true}"
                + " in buckets can add maxBytes or pipelineOrder. It cannot replace an existing spec.redis.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean shardedRedis,

        @JsonPropertyDescription("Node settings by their name in kv-node.yaml, such as requestTimeoutMs.")
        @Default("{}")
        @Size(max = 64)
        @ValidationRule(
                value = "self.all(k, k.matches('^[a-z][A-Za-z0-9]{0,62}$'))",
                messageExpression = "'spec.config has the key \"' + self.filter(k,"
                        + " !k.matches('^[a-z][A-Za-z0-9]{0,62}$'))[0] + '\", which is not"
                        + " a setting name; names are camelCase, such as requestTimeoutMs'")
        @ValidationRule(
                value = "!" + KVClusterSpec.RESERVED + ".exists(k, k in self)",
                messageExpression = "'spec.config sets ' + " + KVClusterSpec.RESERVED + ".filter(k, k in self)[0]"
                        + " + ', which the operator sets itself; remove it'")
        Map<String, IntOrString> config,

        @JsonPropertyDescription("Who may connect to the client ports.") @Default("{}")
        Clients clients,

        @JsonPropertyDescription("TLS and authentication for clients. A new cluster requires both by default.")
        @Nullable
        Security security,

        @JsonPropertyDescription("Who may read metrics.") @Default("{}")
        Monitoring monitoring,

        @JsonPropertyDescription("The Service that clients use.") @Default("{}")
        ServiceSettings service,

        @JsonPropertyDescription(
                "A Service for clients outside Kubernetes. The cluster must require TLS and authentication.")
        @Nullable
        External external,

        @JsonPropertyDescription("Additional settings for the nodes' pods.") @Default("{}")
        PodSettings pod,

        @JsonPropertyDescription("The node image. Defaults to the operator's node image.")
        @Size(min = 1, max = 512)
        @Nullable
        String image,

        @JsonPropertyDescription("Stops the operator from changing anything. The status is still updated.")
        @Default("false")
        Boolean paused,

        @JsonPropertyDescription("Stops all nodes, and keeps their volumes.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean asleep,

        @JsonPropertyDescription("Where and when the cluster is backed up.") @Nullable
        Backup backup,

        @JsonPropertyDescription(
                "The backup to bootstrap a new cluster from, for disaster recovery. Ignored afterwards.")
        @Nullable
        Restore restore) {

    /** CEL for the number of failure domains: it counts the pools that come first by name in theirs. */
    static final String DOMAINS = "size(self.zones.filter(z, self.zones.all(o, o.name >= z.name"
            + " || (has(o.inZone) ? o.inZone : o.name) != (has(z.inZone) ? z.inZone : z.name))))";

    private static final String RESERVED = "['name', 'zone', 'dataDir', 'bindHost', 'advertiseHost', 'httpPort',"
            + " 'respPort', 'peerPort', 'membershipPort', 'adminPort', 'endpointPort', 'adminTokenFile']";

    public KVClusterSpec {
        zones = List.copyOf(Objects.requireNonNullElse(zones, List.of()));
        replication = Objects.requireNonNullElse(replication, Replication.DEFAULT);
        shards = Objects.requireNonNullElse(shards, 256);
        storage = Objects.requireNonNullElse(storage, Storage.DEFAULT);
        resources = Objects.requireNonNullElse(resources, Resources.DEFAULT);
        autoscaling = Objects.requireNonNullElse(autoscaling, Autoscaling.DEFAULT);
        rebalance = Objects.requireNonNullElse(rebalance, Rebalance.DEFAULT);
        replaceAfter = Objects.requireNonNullElse(replaceAfter, new IntOrString("30m"));
        rolling = Objects.requireNonNullElse(rolling, Rolling.DEFAULT);
        buckets = List.copyOf(Objects.requireNonNullElse(buckets, List.of()));
        redis = Objects.requireNonNullElse(redis, false);
        shardedRedis = Objects.requireNonNullElse(shardedRedis, false);
        config = Objects.requireNonNullElse(config, Map.of());
        clients = Objects.requireNonNullElse(clients, Clients.DEFAULT);
        monitoring = Objects.requireNonNullElse(monitoring, Monitoring.DEFAULT);
        service = Objects.requireNonNullElse(service, ServiceSettings.DEFAULT);
        pod = Objects.requireNonNullElse(pod, PodSettings.DEFAULT);
        paused = Objects.requireNonNullElse(paused, false);
        asleep = Objects.requireNonNullElse(asleep, false);
    }

    /**
     * The entries of {@code buckets}, and the bucket that {@code redis} or {@code shardedRedis} declares or gives the
     * database 0. Both use one name, so that a switch between them cannot lead clients to another, empty bucket.
     */
    public List<Bucket> allBuckets() {
        if (!redis && !shardedRedis) {
            return buckets;
        }
        List<Bucket> all = new ArrayList<>(buckets);
        if (all.stream().noneMatch(bucket -> bucket.name().equals(Bucket.CLUSTER_REDIS))) {
            all.add(redis ? Bucket.redisNamed(Bucket.CLUSTER_REDIS) : Bucket.shardedRedisNamed(Bucket.CLUSTER_REDIS));
        }
        all.replaceAll(bucket -> bucket.name().equals(Bucket.CLUSTER_REDIS) ? bucket.withDatabase(0) : bucket);
        return all;
    }

    /** The failure domains of the pools, each once, in the order of {@code zones}. */
    public List<String> domains() {
        return zones.stream().map(Zone::domain).distinct().toList();
    }
}
