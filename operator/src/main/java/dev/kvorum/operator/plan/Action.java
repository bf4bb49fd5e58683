package dev.kvorum.operator.plan;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.RingOrder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One write to Kubernetes or to a node. An action on an existing object names the uid of the object, because another
 * object may have taken the name since the observation. Every action is safe to repeat.
 */
public sealed interface Action {

    /**
     * Creates an object whose name was free when it was observed. If somebody has created an object of this name since,
     * its fields are not overwritten.
     */
    record Create(HasMetadata object) implements Action {}

    /** Creates the Secret of the nodes' admin API with a new random token. */
    record CreateSecret(Secret object) implements Action {}

    /**
     * Gives an object of the KVCluster its desired content again.
     *
     * @param uid of the live object
     * @param because path of the first field that differed
     */
    record Repair(HasMetadata object, String uid, String because) implements Action {}

    /** Deletes this object of the KVCluster. A newer object with the same name is left alone. */
    record Remove(HasMetadata object, Reason reason, String because) implements Action {}

    /**
     * Evicts a pod, so that its StatefulSet creates it again from the changed template. The disruption budget may
     * forbid it.
     */
    record Evict(Pod pod) implements Action {}

    /**
     * Writes on a volume claim whose data the volume holds, and adds or removes the KVCluster as owner of the claim.
     */
    record MarkClaim(PersistentVolumeClaim mark) implements Action {}

    /** Sends a node the bootstrap document. */
    record Found(String pod, String address, BootstrapDocument document) implements Action {}

    /**
     * Gives settings of a node new values without a restart.
     *
     * @param settings by name; null stands for the default
     */
    record ChangeSettings(String pod, String address, Map<String, @Nullable String> settings) implements Action {}

    /** Opens a session with the Raft group of this cluster, through one of its nodes. */
    record OpenSession(String pod, String address, String clusterId) implements Action {}

    /**
     * Declares a bucket, or changes how many replicas its reads and writes wait for. The request carries the number of
     * the session that is open when the action runs.
     *
     * @param isKnown whether nodes already hold a bucket of this name, so that only its levels change
     */
    record DeclareBucket(String address, String clusterId, BootstrapDocument.Bucket bucket, boolean isKnown)
            implements Action {}

    /** Lets an empty node join the cluster, with an invitation from the member at {@code memberAddress}. */
    record Join(String pod, String address, String memberAddress) implements Action {}

    /** Makes a node that is to leave unready, so that Services send it no new clients. */
    record Drain(String pod, String address) implements Action {}

    /** Sends an order to the observed leader of the authority, under this operator's session. */
    record Order(RingOrder order, String description) implements Action {}
}
