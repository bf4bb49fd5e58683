package dev.kvorum.crds;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.kvorum.crds.spec.Bucket;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.status.KVClusterStatus;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.NullUnmarked;

/**
 * The custom resource that describes one Kvorum cluster. People and tools write {@code spec}; only the operator writes
 * {@code status}.
 *
 * <p>The CEL message expressions of this module use the macros {@code digit(n)}, {@code digits(n)} and {@code
 * number(n)}, which print a number of up to one, three and five digits. The CRD generator expands them. CEL's own
 * {@code string(n)} is not used, because the API server assumes an unbounded result and refuses the CRD as too costly.
 *
 * <p>Mutable because Fabric8 needs a bean here; everything below {@code spec} and {@code status} is a record.
 */
@Group("kvorum.dev")
@Version("v1alpha1")
@Kind("KVCluster")
@Plural("kvclusters")
@Singular("kvcluster")
@ShortNames("kvc")
@JsonClassDescription("A Kvorum cluster: a sharded, replicated key-value store that the operator manages.")
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
        messageExpression = "'metadata.name is \"' + self.metadata.name + '\", and Services are named after it; use"
                + " lower-case letters, digits and \"-\", starting with a letter'")
@ValidationRule(
        value = "self.spec.zones.all(z, size(self.metadata.name) + 1 + size(z.name) <= 52)",
        messageExpression = "'metadata.name \"' + self.metadata.name + '\" and the longest of spec.zones make a"
                + " StatefulSet name longer than 52 characters; shorten the name or the zone'")
@ValidationRule(
        value = "oldSelf.spec.autoscaling.mode != 'Auto' || self.spec.autoscaling.mode == 'Auto'"
                + " || !has(oldSelf.status) || !has(oldSelf.status.replicas)"
                + " || self.spec.replicas == oldSelf.status.replicas",
        messageExpression = "'spec.autoscaling.mode leaves Auto while spec.replicas is ' + digits(self.spec.replicas) +"
                + " ' and ' + digits(oldSelf.status.replicas) + ' nodes run; change both at once:"
                + " {\"spec\":{\"replicas\":' + digits(oldSelf.status.replicas) + ',\"autoscaling\":{\"mode\":\"' +"
                + " self.spec.autoscaling.mode + '\"}}}'")
// The status has the values that the nodes hold. A spec that differs from them already may stay, or return to them.
@ValidationRule(
        value = "!has(oldSelf.status) || !has(oldSelf.status.buckets) || self.spec.buckets.all(b,"
                + " oldSelf.status.buckets.all(o, o.name != b.name || (" + Bucket.KEEPS_FINAL_FIELDS + "))"
                + " || oldSelf.spec.buckets.exists(o, o.name == b.name && " + Bucket.KEEPS_FINAL_FIELDS + "))",
        message = "spec.buckets changes the mode, conflict, oneSlot, crossSlot or redis of a bucket, or lowers its"
                + " maxPairBytes; keep the values in status.buckets, or add another bucket and copy the keys")
// The operator of release 0.2.0 wrote no buckets into the status, and its example has a bucket named redis.
@ValidationRule(
        value = "!has(self.spec.redis) || !self.spec.redis || (has(oldSelf.spec.redis) && oldSelf.spec.redis)"
                + " || (has(oldSelf.status) && has(oldSelf.status.buckets)"
                + " ? oldSelf.status.buckets.all(o, o.name != 'redis' || (" + Bucket.IS_SINGLE_REDIS + "))"
                + " : oldSelf.spec.buckets.all(o, o.name != 'redis' || (has(o.redis) && o.redis)))",
        message = "spec.redis declares the bucket redis, but the cluster has another kind of bucket with that name;"
                + " keep your former manifest, which still works, or add {name: NEW, redis: true} to its spec.buckets"
                + " and copy the keys")
@ValidationRule(
        value = "!" + KVCluster.TURNS_SHARDED + " || !has(oldSelf.status) || !has(oldSelf.status.buckets)"
                + " || oldSelf.status.buckets.all(o, o.name != 'redis' || (" + Bucket.IS_SHARDED_REDIS + "))",
        message = "spec.shardedRedis declares the bucket redis, but the cluster has another kind of bucket with that"
                + " name; keep your former manifest, add {name: NEW, redis: true, crossSlot: true} to its spec.buckets,"
                + " and copy the keys")
@ValidationRule(
        value = "!" + KVCluster.TURNS_SHARDED
                + " || oldSelf.spec.buckets.all(o, !has(o.database))"
                + " || oldSelf.spec.buckets.exists(o, o.name == 'redis' && " + Bucket.IS_SHARDED_REDIS + ")",
        message = "spec.shardedRedis would hide the keys of the buckets that have a database number; first add"
                + " {name: redis, redis: true, crossSlot: true} to your former spec.buckets, and copy the keys")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(name = "Secure", jsonPath = ".status.conditions[?(@.type==\"Secure\")].status", priority = 1)
@AdditionalPrinterColumn(name = "Nodes", jsonPath = ".status.nodes")
@AdditionalPrinterColumn(name = "Zones", jsonPath = ".status.zones", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Epoch", jsonPath = ".status.ring.epoch", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Moving",
        jsonPath = ".status.ring.movesRemaining",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Version", jsonPath = ".status.version")
@AdditionalPrinterColumn(
        name = "Recovery-Point",
        jsonPath = ".status.backup.continuous.newestPoint",
        type = AdditionalPrinterColumn.Type.DATE,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@NullUnmarked
public class KVCluster extends CustomResource<KVClusterSpec, KVClusterStatus> implements Namespaced {

    /** Class path resource that holds the CustomResourceDefinition. */
    public static final String CRD_RESOURCE = "/crds/kvclusters.kvorum.dev.yaml";

    /** In CEL: whether the change sets {@code spec.shardedRedis}. */
    static final String TURNS_SHARDED = "(has(self.spec.shardedRedis) && self.spec.shardedRedis"
            + " && !(has(oldSelf.spec.shardedRedis) && oldSelf.spec.shardedRedis))";

    @Override
    @Required
    @JsonPropertyDescription("The desired state. The operator never changes it.")
    public KVClusterSpec getSpec() {
        return super.getSpec();
    }

    @Override
    @JsonPropertyDescription("The observed state, written by the operator.")
    public KVClusterStatus getStatus() {
        return super.getStatus();
    }
}
