package dev.kvorum.operator.plan.step;

import dev.kvorum.crds.KVUser;
import dev.kvorum.operator.desired.monitor.ServiceMonitor;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.GrowthNote;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One write to Kubernetes or to a node. An action on an existing object names the uid of the object, because another
 * object may have taken the name since the observation. Every action is safe to repeat.
 */
public sealed interface Action {

    /**
     * Whether the later actions run although the API server refuses this one. A node port that is taken, or a quota on
     * load balancers, must not hold up the repair of nodes.
     */
    default boolean isDispensable() {
        HasMetadata written = switch (this) {
            case Create create -> create.object();
            case CreateUser create -> create.user();
            case Repair repair -> repair.object();
            case Remove remove -> remove.object();
            default -> null;
        };
        return written instanceof ServiceMonitor
                || written instanceof KVUser
                || (written instanceof Service
                        && !written.getMetadata().getName().endsWith("-nodes"));
    }

    /**
     * Creates an object whose name was free when it was observed. If somebody has created an object of this name since,
     * its fields are not overwritten.
     */
    record Create(HasMetadata object) implements Action {}

    /** Creates a KVUser, unless its name has been taken since the observation. */
    record CreateUser(KVUser user) implements Action {}

    /** Creates a Secret. That of the nodes' admin API also gets a new random token. */
    record CreateSecret(Secret object, Map<Reason, String> changes) implements Action {

        @Override
        public String toString() {
            return "create Secret " + object.getMetadata().getName();
        }
    }

    /**
     * Changes the content of a Secret by a merge patch.
     *
     * @param changes the events that say what has changed
     */
    record ChangeSecret(Secret patch, Map<Reason, String> changes) implements Action {

        @Override
        public String toString() {
            return "change Secret " + patch.getMetadata().getName();
        }
    }

    /** Annotates a pod, so that its kubelet delivers changed keys at once. If this fails, they only come later. */
    record Touch(Pod patch) implements Action {}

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
     *
     * @param along pods of its zone that are deleted once the eviction is granted. A budget wide enough to evict them
     *     would also let a drain take nodes of two zones
     */
    record Evict(Pod pod, List<Pod> along) implements Action {}

    /**
     * Annotates a volume claim with the ids of the cluster and the node whose data it holds. Also adds or removes the
     * KVCluster as the claim's owner.
     */
    record MarkClaim(PersistentVolumeClaim mark) implements Action {}

    /** Sets or removes annotations of a volume claim by a merge patch. If this fails, a later pass repeats it. */
    record NoteClaim(PersistentVolumeClaim patch) implements Action {}

    /**
     * Marks a node's claim, and declares its volume lost if the authority finds that safe.
     *
     * @param witnesses addresses of the nodes that must still serve. The first takes the order
     * @param isAsked whether a person has asked for it; otherwise the node must still be dead
     * @param then what follows if the authority agrees, and only then
     */
    record Replace(
            String pod,
            PersistentVolumeClaim mark,
            RingOrder.LoseIfSafe order,
            List<String> witnesses,
            boolean isAsked,
            List<Action> then)
            implements Action {}

    /** Asks for a larger volume. If the API server refuses, that is noted on the claim, and the pass goes on. */
    record Grow(ClaimSeen claim, GrowthNote request) implements Action {}

    /** Gives a StatefulSet that was made anew its former pod template, by a merge patch. */
    record Restore(StatefulSet patch) implements Action {}

    /** Annotates a StatefulSet, so that its controller tries to create missing pods now, and not after its backoff. */
    record RetryPods(StatefulSet patch) implements Action {}

    /** Makes an empty node find or load a backup. */
    record Load(String pod, String address, LoadOrder order) implements Action {}

    /** Sends an empty node the bootstrap document. */
    record Found(String pod, String address, BootstrapDocument document) implements Action {}

    /**
     * Gives settings of a node new values without a restart.
     *
     * @param settings by name; null stands for the default
     */
    record ChangeSettings(String pod, String address, Map<String, @Nullable String> settings) implements Action {}

    /**
     * Opens a session with the authority through one of its nodes. From then on the authority refuses changes from
     * earlier operator processes.
     */
    record OpenSession(String pod, String address, String clusterId) implements Action {}

    /**
     * Creates a bucket, or changes the quorum settings of an existing one. The request carries this operator's session,
     * looked up when the action runs, so that the cluster can refuse a superseded operator.
     *
     * @param isKnown whether the cluster already has a bucket of this name
     */
    record DeclareBucket(String address, String clusterId, BootstrapDocument.Bucket bucket, boolean isKnown)
            implements Action {}

    /**
     * Makes the empty node at {@code address} join the cluster. It is sent an invitation, fetched from the member at
     * {@code memberAddress}.
     */
    record Join(String pod, String address, String memberAddress) implements Action {}

    /** Drains a node before it leaves the cluster, so that Services send it no new clients. */
    record Drain(String pod, String address) implements Action {}

    /**
     * Sends a request about shards or members, such as to move shards, to the authority's leader. The request carries
     * this operator's session, so that the cluster can refuse a superseded operator.
     */
    record Order(RingOrder order, String description) implements Action {}

    /**
     * Declares the volume of a leaving node lost, unless the leader's present ring shows a shard at risk.
     *
     * @param serving ids of the nodes that serve
     * @param copies how many other replicas of each of the node's shards must serve and be complete
     */
    record GiveUp(String pod, RingOrder.Lose order, Set<String> serving, int copies) implements Action {}
}
