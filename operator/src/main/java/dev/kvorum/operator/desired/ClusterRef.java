package dev.kvorum.operator.desired;

import dev.kvorum.crds.KVCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Identifies a KVCluster, and gives the names and labels of the Kubernetes objects that belong to it.
 *
 * @param uid of the KVCluster object; it changes when the KVCluster is deleted and applied again
 */
public record ClusterRef(String namespace, String name, String uid) {

    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    public static final String OPERATOR = "kvorum-operator";
    public static final String CLUSTER = "kvorum.dev/cluster";

    static final String INSTANCE = "app.kubernetes.io/instance";

    public static final String ZONE = "kvorum.dev/zone";
    /**
     * Name of the container in which the store runs. A pod may have other containers, such as that of a service mesh.
     */
    public static final String CONTAINER = "kv-node";
    /** Annotation of a volume claim: id of the cluster whose data the volume holds. */
    public static final String CLUSTER_ID = "kvorum.dev/cluster-id";
    /** Annotation of a volume claim: id of the node whose data the volume holds. */
    public static final String NODE_ID = "kvorum.dev/node-id";
    /**
     * Annotation of a volume claim: hash of the pod settings with which a node last ran on the volume, see {@link
     * ZoneSettings#mark}.
     */
    public static final String RAN_AS = "kvorum.dev/ran-as";

    /**
     * Annotation of a volume claim whose node has left the cluster. While the operator cannot ask the cluster for its
     * members, it runs a pod for each claim that holds data. It skips claims with this annotation.
     */
    public static final String RETIRED = "kvorum.dev/retired";

    /**
     * Annotation of a volume claim, with the value {@code true}, that gives its volume up. A node that stays is
     * rebuilt on a new one. The shards of one that is leaving and down are copied from the other replicas.
     */
    public static final String REPLACE = "kvorum.dev/replace";

    /** Annotation of a volume claim: from when until when the operator has seen its node dead. */
    public static final String DEAD = "kvorum.dev/dead";

    /** Annotation of a volume claim that the operator has begun to replace. A later pass finishes the work by it. */
    public static final String REPLACING = "kvorum.dev/replacing";

    /**
     * Annotation with which a person approves a planned ring change, if {@code rebalance.approval} is Manual. Its value
     * is the name of the plan, which the KVCluster's status shows.
     */
    public static final String APPROVED_PLAN = "kvorum.dev/approved-plan";

    /** Annotation with the ids of buckets that have left the spec and shall be deleted, separated by commas. */
    public static final String DELETE_BUCKETS = "kvorum.dev/delete-buckets";

    /** Annotation of a KVCluster that keeps the operator from changing the size of any volume. */
    public static final String KEEP_VOLUME_SIZES = "kvorum.dev/keep-volume-sizes";

    /** Annotation of a KVCluster that makes {@code storageUtilization} a percentage of the whole file system. */
    public static final String WHOLE_VOLUME = "kvorum.dev/utilization-of-whole-volume";

    /**
     * Annotation of a volume claim whose node has used a peer key. It outlives the KVCluster and its Secrets, and keeps
     * the operator from taking the cluster for one that speaks plain.
     */
    public static final String SECURED = "kvorum.dev/secured";

    /** Annotation of a volume claim: a hash of the {@code spec.restore} from which its cluster was bootstrapped. */
    public static final String RESTORE = "kvorum.dev/restore";

    /** Annotation of a pod. When it changes, the kubelet delivers the keys at once, and not up to 90 s later. */
    public static final String KEYS_HASH = "kvorum.dev/keys-hash";

    public static ClusterRef of(KVCluster cluster) {
        return new ClusterRef(
                cluster.getMetadata().getNamespace(),
                cluster.getMetadata().getName(),
                cluster.getMetadata().getUid());
    }

    public String statefulSet(String zone) {
        return name + "-" + zone;
    }

    public String pod(String zone, int ordinal) {
        return statefulSet(zone) + "-" + ordinal;
    }

    public String claim(String zone, int ordinal) {
        return claimOf(pod(zone, ordinal));
    }

    public static String claimOf(String pod) {
        return "data-" + pod;
    }

    public String nodesService() {
        return name + "-nodes";
    }

    public String clientService() {
        return name + "-kv";
    }

    public String externalService() {
        return name + "-external";
    }

    /** The name of the ServiceMonitor too. */
    public String metricsService() {
        return name + "-metrics";
    }

    public String configMap() {
        return name + "-config";
    }

    /** The name of the KVUser that the operator generates. */
    public String firstUser() {
        return name + "-app";
    }

    public String adminSecret() {
        return name + "-admin";
    }

    public String keysSecret() {
        return name + "-keys";
    }

    public String caSecret() {
        return name + "-ca";
    }

    /** DNS name of the Service that clients use. */
    public String clientHost() {
        return clientService() + "." + namespace + ".svc";
    }

    /** DNS name under which other nodes reach the node in this pod. */
    public String host(String pod) {
        return pod + "." + nodesService() + "." + namespace + ".svc";
    }

    /** Labels that select the nodes of this cluster. */
    public Map<String, String> selector() {
        return Map.of(CLUSTER, name, "app.kubernetes.io/component", "node");
    }

    public Map<String, String> selector(String zone) {
        var labels = new TreeMap<>(selector());
        labels.put(ZONE, zone);
        return labels;
    }

    /** Labels of every object of this cluster. */
    public Map<String, String> labels() {
        var labels = new TreeMap<String, String>();
        labels.put("app.kubernetes.io/name", "kvorum");
        labels.put(INSTANCE, name);
        labels.put(MANAGED_BY, OPERATOR);
        labels.put(CLUSTER, name);
        return labels;
    }

    /**
     * Labels of a volume claim. {@code app.kubernetes.io/instance} is missing on purpose. Some deployment tools
     * recognise their own objects by it. When a claim outlives its StatefulSet, such a tool would take it for an object
     * that is no longer wanted, and delete it with its data.
     */
    public Map<String, String> labelsOfClaims() {
        var labels = new TreeMap<>(labels());
        labels.remove(INSTANCE);
        return labels;
    }

    public OwnerReference owner() {
        return new OwnerReferenceBuilder()
                .withApiVersion(HasMetadata.getApiVersion(KVCluster.class))
                .withKind(HasMetadata.getKind(KVCluster.class))
                .withName(name)
                .withUid(uid)
                .withController(true)
                .withBlockOwnerDeletion(false)
                .build();
    }

    /**
     * Whether an object belongs to this KVCluster: it names the KVCluster as owner, or it has no owner but has this
     * KVCluster's labels. An object without an owner was left behind when an earlier KVCluster of the same name was
     * deleted without its objects.
     */
    public boolean owns(HasMetadata object) {
        List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
        return owners.isEmpty()
                ? isOrphan(object)
                : owners.stream().anyMatch(owner -> owner.getUid().equals(uid));
    }

    private boolean isOrphan(HasMetadata object) {
        Map<String, String> labels =
                Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
        return OPERATOR.equals(labels.get(MANAGED_BY)) && name.equals(labels.get(CLUSTER));
    }

    /** The metadata that all objects of this KVCluster have in common. */
    public ObjectMetaBuilder metadata(String objectName) {
        return new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(objectName)
                .withLabels(labels())
                .withOwnerReferences(owner());
    }
}
