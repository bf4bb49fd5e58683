package dev.kvorum.operator.plan.step;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** All reasons that conditions and events can have. Tools may rely on this list. */
public enum Reason {
    ALL_NODES_SERVE("All nodes are ready and see each other alive."),
    NODES_MISSING("A node is not ready."),
    PEERS_DISAGREE("A node is ready, but a peer does not see it alive yet."),
    SPEC_WAITS("All nodes are ready, but part of the spec has not taken effect."),
    NODES_SILENT("A pod is ready, but its node does not respond to the operator."),
    EVERY_SHARD_SERVES("Every shard has enough ready replicas to read and write."),
    QUORUM_MISSING("A shard has too few replicas that are ready, connected and have free disk space."),
    NOT_FOUNDED("The cluster is not bootstrapped yet."),
    NO_NODE_IN_ZONE("No host has matched a pod's node selector for 30 s."),
    NO_ROOM("No host has had enough CPU, memory or pod capacity for 30 s."),
    VOLUME_ELSEWHERE("A pod cannot be scheduled: its volume's host is gone or in another zone."),
    VOLUME_MISSING("A pod cannot be scheduled: its volume cannot be provisioned."),
    NOTHING_TO_DO("The spec has taken effect as far as it can."),
    CREATING("Objects are being created or repaired."),
    NODES_STARTING("The operator is waiting for nodes to respond."),
    FOUNDING("The cluster is being bootstrapped."),
    RESTORING("The nodes are loading the backup of spec.restore before bootstrap."),
    RESTORE_REFUSED("The backup cannot be loaded. Bootstrap resumes once you fix the cause."),
    AUTHORITY_SILENT("The metadata leader has not answered the operator's request yet."),
    VOTERS_MISSING("The volumes hold an existing cluster, but fewer than a quorum of its voters respond."),
    ROLLING("Nodes are restarting to apply the new spec, up to rolling.maxUnavailable at a time."),
    SETTINGS_WAIT("A setting that needs no restart is being applied."),
    HEALTHY("Nothing is wrong."),
    CANNOT_REPLICATE("Nodes are running, but cannot connect to each other."),
    NO_LEADER("There has been no metadata leader for 10 s. Reads and writes continue, but cluster changes wait."),
    NODE_DOWN("A node of the ring is down."),
    NODE_SLOW("A node has stepped back, because its disk, CPU or network is much worse than those of the others."),
    CLOCKS_DIFFER("A host's clock differs from the cluster's by a second or more."),
    NODE_GONE("A node is being replaced, or the message says what blocks its replacement."),
    NODE_FAILS("A node cannot start, or keeps crashing."),
    PODS_REFUSED("The API server refuses to create pods, for example because of a quota. Restarts wait."),
    NODE_FENCED("A node refuses to serve because its volume is damaged."),
    FOREIGN_VOLUMES("The volumes hold data of different clusters."
            + " The operator changes nothing until you delete the wrong PVCs."),
    REBUILDING("A node is copying its data from the other replicas; see status.rebuilds."),
    NO_DATA_TO_COPY("A node came back with an empty volume, and no responding node has the data."),
    CLAIM_DELETED("A running node's PVC was deleted. Its volume is removed when the pod stops."),
    NODE_AWAITED("Shard moves or a rebuild are stalled, waiting for a node."),
    NODE_GIVEN_UP("A leaving node's volume was declared lost. Its shards are copied from the other replicas."),
    POSSIBLE_LOSS("Shards may have lost acknowledged writes, and are unavailable until you accept the loss."),
    NAME_TAKEN("An object that the operator did not create has a name that it needs."),
    INVALID_SPEC("The spec is invalid."),
    FOUNDING_REFUSED("A node rejected the bootstrap document."),
    AUTHORITY_REFUSED("The metadata leader rejected the operator's request."),
    SETTING_REFUSED("A node rejected the value of a setting."),
    SESSION_SUPERSEDED("Another operator has taken over these nodes, so this one has stopped changing them."),
    API_REFUSED("The API server rejected a request."),
    RING_AGREED("All responding nodes have the same ring."),
    RINGS_DIFFER("Nodes have different rings."),
    AS_ASKED("Nothing limits the number or placement of nodes."),
    NODES_JOINING("Rebalancing waits until the new nodes are ready, or a node of their zone is back."),
    SHARDS_MOVING("Shards are being rebalanced; see status.ring."),
    NODES_LEAVING("Nodes without shards are being drained and removed."),
    SHARDS_SPLITTING("The number of shards is being doubled."),
    AWAITING_APPROVAL("rebalance.approval is Manual, and the plan in the message needs your approval."),
    TOO_LITTLE_DISK("The data would not fit on the requested nodes, so no shard moves."),
    TOO_FEW_ZONES("Scaling is blocked, because more replicas of a shard would share a zone."),
    TOO_FEW_NODES("Scaling is blocked, because there would be fewer nodes than the replication factor."),
    UNSCHEDULABLE("A new pod has been unschedulable for 30 s."),
    RING_CHANGE_UNAVAILABLE("The nodes are too old to rebalance, or the requested change is impossible."),
    TOO_FEW_SHARDS("spec.shards was doubled, but splitting needs at least 8 shards. The cluster stays ready."),
    ZONES_SHARE_A_HOST("Nodes of two zones run on one host, so losing it takes down both."),
    AUTOSCALER_LIMITED(
            "The autoscaler cannot meet its targets, for example at maxReplicas, or lacks a node's load figures."),
    REPLICAS_IGNORED("spec.replicas was changed in mode Auto, where it has no effect."),
    EXTERNAL_WAITS("Clients outside Kubernetes cannot use spec.external yet."),
    NO_SERVICE_MONITOR("The ServiceMonitor CRD is not installed, or the operator may not read it."),
    UP_TO_DATE("The nodes match the spec."),
    TEMPLATE_CHANGED("The nodes are too old to change replication.durability, so it stays as it is."),
    OPERATOR_CHANGED(
            "This operator version has a newer pod template. Pods get it with the next change that restarts them."),
    BUCKETS_FIXED("The spec changes an immutable bucket setting, which stays as it is."),
    BUCKETS_WAIT("A bucket is being created or changed, or waits for nodes of a release that supports it."),
    KEYS_ELSEWHERE("The spec would put an empty bucket in the place of one with keys, so no database number changes."),
    USER_WAITS("The KVUser that the operator generates for a cluster is not ready."),
    BUCKETS_UNLISTED(
            "A bucket was removed from the spec or has lost its KVUser, and keeps its data until you delete it."
                    + " Ready is not affected."),
    SINGLE_SHARD_OUTGROWN("A single-shard Redis or a bucket with oneSlot holds more than about 1 GB."
            + " Move its keys to a sharded Redis."),
    NO_LARGE_SHARD("No node reports a single shard of more than 1 GB."),
    RUNNING("The operator is reconciling the cluster."),
    PAUSED_BY_SPEC("spec.paused is true, so the operator changes nothing."),
    VOLUMES_GROWING("PVCs are being expanded, or a StatefulSet is being recreated for their size."),
    VOLUME_CANNOT_GROW("The storage class, a quota or the driver rejects the volume expansion."),
    VOLUMES_LARGER("Volumes are larger than the spec requests, and cannot shrink."),
    VOLUME_REQUEST_STAYS(
            "A PVC keeps a failed expansion request that you reverted. The message says how to replace it."),
    VOLUME_SIZES_KEPT("The annotation kvorum.dev/keep-volume-sizes prevents a volume expansion."),
    GROWTH_ASKED("The operator requested a volume expansion."),
    STATEFUL_SET_REMADE("A StatefulSet was deleted without its pods, to be recreated for PVCs of another size."),
    AWAKE("spec.asleep is not set."),
    FALLING_ASLEEP("spec.asleep is true, and pods are still stopping, or wait for a last recovery point."),
    ASLEEP("spec.asleep has stopped all nodes. The volumes are kept."),
    CLOSED("All nodes require TLS and authentication from clients, and the cluster's key from peers."),
    CERTIFICATE_INVALID("A Secret in spec.security is missing or invalid. The nodes keep their current certificates."),
    NODES_TOO_OLD("A node's image or pod is too old for TLS, backups or continuous backup."),
    ANONYMOUS_ALLOWED("Clients without credentials may read and write."),
    PLAIN_ALLOWED("Clients may connect without TLS."),
    PEERS_PLAIN("Nodes still accept peers without the cluster's key."),
    PEER_KEY_CHANGED("One of the three steps of a peer key rotation was taken."),
    CERTIFICATE_CHANGED("The server certificate was renewed, or copied from your Secret."),
    CA_CHANGED("The CAs that clients must trust have changed."),
    CA_REPLACED("The new certificate's CA was not published in advance, so applications must reload ca.crt."),
    DOORS_CHANGED("The TLS or authentication policy for clients, or their CAs, changed."),
    BACKUP_COMPLETED("The last backup has completed."),
    RESTORE_COMPLETED("A KVRestore has written all its keys."),
    BACKUP_PARTIAL("Some shards had too few replicas, so the backup may lack acknowledged writes."),
    RESTORE_PARTIAL("A KVRestore has left data out, or has found no key."),
    RESTORE_REPEATED("A KVRestore may have run before, as when GitOps creates it again, and does not run."),
    BACKUP_OLD("Two scheduled times have passed since the last completed backup started."),
    NO_BACKUP("No backup has completed yet, or the requested one is not in the store."),
    REHEARSAL_FAILED("A restore test (rehearsal) failed, and no backup has completed since."),
    POINTS_CURRENT("The change log has a recent recovery point."),
    GAP_CLOSED("The change log has recent recovery points again. Times within its gap cannot be restored."),
    CHANGE_LOG_STARTING("The change log has no recovery point until its first backup has completed."),
    CHANGE_LOG_GAP("The change log has lost changes. Recovery points resume after a backup that starts by itself."),
    POINT_OLD("The newest recovery point is older than two minutes and three intervals."),
    SHARD_UNAVAILABLE("There is no new recovery point, because a shard is unavailable."),
    REPLICAS_MISSING("There is no new recovery point, because too many replicas of a shard are down."),
    FOREIGN_BACKUPS("Another cluster has written backups to the same prefix."),
    OWN_BACKUPS_ONLY("The prefix holds only backups of this cluster, and earlier ones of its ancestors."),
    BACKUP_LOADED("The cluster was bootstrapped from the backup or the recovery point in the message."),
    RESTORE_SKIPPED("spec.restore has loaded nothing, because the cluster existed or the store had no backup."),
    RESTORE_BLOCKED("The PVCs hold other data than spec.restore asks for. Clients are served, but Ready is false."),
    SCHEDULE_INVALID("A schedule in spec.backup is invalid, or never fires."),
    KIND_MISSING("The KVBackup CRD is not installed, or the operator may not list and watch it."),
    CLUSTER_MISSING("The KVCluster of a KVBackup or KVRestore does not exist."),
    STORE_AWAITED("Nodes do not have the backup store's current settings or mount yet."),
    STORE_MISCONFIGURED("The backup store is not set, or one of its Secrets is missing or invalid."),
    STORE_DENIED("The backup store rejects the credentials, or denies permission."),
    STORE_MISSING("The bucket or directory for backups does not exist."),
    STORE_FULL("The backup store is full."),
    STORE_SLOW("Requests to the backup store time out."),
    STORE_UNAVAILABLE("The backup store cannot be reached, or answers with errors such as 503."),
    FILE_MISSING("A file of the backup is not in the store."),
    FILE_DAMAGED("A file of the backup does not match its checksum."),
    WRONG_KEY("No key of the encryptionSecret decrypts a file of the backup."),
    JOB_WAITS("A backup or restore is queued."),
    JOB_RUNS("A backup or restore is running."),
    JOB_FAILED("A backup or restore failed for the cause in the message."),
    JOB_LOST("The cluster has lost track of a backup or restore. It is not retried."),

    CREATED("Objects were created."),
    REPAIRED("Manual changes to objects were reverted."),
    UPDATED("Objects were updated to match the spec."),
    MUTATED("An admission webhook changed fields of an object, and the operator accepts its values."),
    REMOVED("Objects that are no longer needed were deleted."),
    FOUNDED("A node accepted the bootstrap document."),
    NODE_INVITED("An empty node was invited to join the cluster."),
    RING_CHANGE_BEGUN("Rebalancing has started."),
    NODE_DRAINED("A node without shards was marked unready, so that it gets no new clients."),
    NODE_REPLACED("A node's volume was declared lost. Its shards are copied from the other replicas."),
    NODE_RETIRED("A node was permanently removed from the cluster."),
    AUTOSCALER_DECIDED("The autoscaler's desired size or reason changed."),
    SHARDS_SPLIT("The number of shards was doubled."),
    HOME_MOVED("To balance load, another replica became a busy shard's home."),
    BUCKET_DECLARED("A bucket was created."),
    BUCKET_ALTERED("A bucket's settings were changed, without a restart."),
    BUCKET_DELETED("A bucket and its keys were deleted through the annotation kvorum.dev/delete-buckets."),
    SETTINGS_CHANGED("A node applied changed settings without a restart."),
    CLAIMS_MARKED("PVCs were marked with the cluster and node whose data they hold."),
    PODS_REPLACED("Pods that could not run were deleted, to be recreated from the current template."),
    NODE_RESTARTED("A pod is being restarted to apply the new spec.");

    private final String meaning;

    Reason(String meaning) {
        this.meaning = meaning;
    }

    /** Whether this reason means that part of the spec has not taken effect. */
    public boolean isOfTheSpec() {
        return switch (this) {
            case ROLLING, SETTINGS_WAIT, INVALID_SPEC, TEMPLATE_CHANGED, BUCKETS_FIXED, BUCKETS_WAIT -> true;
            case VOLUMES_GROWING, VOLUME_CANNOT_GROW -> true;
            case EXTERNAL_WAITS, RESTORE_BLOCKED, KEYS_ELSEWHERE, USER_WAITS -> true;
            default -> isOfTheRing();
        };
    }

    /**
     * Whether this reason means that a change of the cluster's members or shards is under way, or is wanted but held
     * up.
     */
    public boolean isOfTheRing() {
        return switch (this) {
            case NODES_JOINING, SHARDS_MOVING, NODES_LEAVING, SHARDS_SPLITTING -> true;
            case AWAITING_APPROVAL,
                    TOO_LITTLE_DISK,
                    TOO_FEW_ZONES,
                    TOO_FEW_NODES,
                    UNSCHEDULABLE,
                    RING_CHANGE_UNAVAILABLE -> true;
            default -> false;
        };
    }

    /** Whether the condition {@code Archiving} is True with this reason. */
    public boolean isArchiving() {
        return this == POINTS_CURRENT || this == GAP_CLOSED;
    }

    /** The explanation of this reason for the reference page in the docs. */
    public String meaning() {
        return meaning;
    }

    /** The reason as the status spells it, such as {@code NameTaken}. */
    public String word() {
        return Arrays.stream(name().split("_", -1))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
