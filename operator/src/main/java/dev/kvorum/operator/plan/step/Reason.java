package dev.kvorum.operator.plan.step;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** All reasons that conditions and events can have. Tools may rely on this list. */
public enum Reason {
    ALL_NODES_SERVE("Every node serves and every peer sees it alive."),
    NODES_MISSING("Some node does not serve."),
    PEERS_DISAGREE("A node serves, but a peer does not see it alive yet."),
    SPEC_WAITS("Every node serves, but part of the spec has not taken effect."),
    NODES_SILENT("A pod is ready, but its node gives the operator no answer."),
    EVERY_SHARD_SERVES("Every shard has enough ready replicas to read and write."),
    QUORUM_MISSING("Some shard has too few ready replicas that reach each other, or too few with room for writes."),
    NOT_FOUNDED("The nodes hold no ring yet."),
    NO_NODE_IN_ZONE("For 30 s, no host has matched a pod's selector."),
    NO_ROOM("A pod finds no host with enough CPU, memory or places for pods for 30 s."),
    VOLUME_ELSEWHERE("A pod finds no host because its volume's host is gone or in another zone."),
    VOLUME_MISSING("A pod finds no host because its volume cannot be made."),
    NOTHING_TO_DO("The spec has taken effect as far as it can."),
    CREATING("Objects are being made or repaired."),
    NODES_STARTING("The operator waits for nodes to answer."),
    FOUNDING("The bootstrap document is on its way to the nodes."),
    RESTORING("The nodes load the backup of spec.restore; then the cluster is founded."),
    RESTORE_REFUSED("The backup cannot be loaded. Nothing is founded, and it goes on when the cause is mended."),
    AUTHORITY_SILENT("The authority has not decided yet what the operator asked for."),
    VOTERS_MISSING("Data of an earlier cluster is there, but fewer than a quorum of its voters answer yet."),
    ROLLING("Nodes are restarted one at a time to take a changed template."),
    SETTINGS_WAIT("A node is told a setting that needs no restart, such as a timeout."),
    HEALTHY("Nothing is wrong."),
    CANNOT_REPLICATE("Nodes run, but have no link to each other."),
    NO_LEADER("No node knows who leads the authority, so its decisions wait. Data requests go on."),
    NODE_DOWN("A node of the ring does not serve."),
    NODE_GONE("A node is being replaced, or the message names the rule that holds its replacement up."),
    NODE_FAILS("A node cannot start, or ends whenever it does."),
    PODS_REFUSED("The API server refuses to create pods, for example because of a quota."),
    NODE_FENCED("A node refuses to serve because its volume is damaged."),
    FOREIGN_VOLUMES("The volumes hold data of different clusters; nothing is written until a person decides."),
    REBUILDING("A node copies its data from the other replicas, or is about to; status.rebuilds shows how far it is."),
    NO_DATA_TO_COPY("A node came back with an empty volume, and no node that answers holds the cluster's data."),
    CLAIM_DELETED("The claim of a running node was deleted; its volume goes when the pod ends."),
    NODE_AWAITED("Moves or a rebuild stand still for a node."),
    NODE_GIVEN_UP("The volume of a leaving node is declared lost; its shards are copied from the other replicas."),
    POSSIBLE_LOSS("Shards may have lost acknowledged writes, and stop until a person accepts that."),
    NAME_TAKEN("An object that the operator did not make has a name that it needs."),
    INVALID_SPEC("The spec breaks a rule."),
    FOUNDING_REFUSED("A node refused the bootstrap document."),
    AUTHORITY_REFUSED("The authority refused what the operator asked for."),
    SETTING_REFUSED("A node refused the value of a setting."),
    SESSION_SUPERSEDED("Another operator has opened a session with these nodes; this one changes nothing any more."),
    API_REFUSED("The API server refused a write."),
    RING_AGREED("All nodes that answer hold the same ring."),
    RINGS_DIFFER("Nodes hold different rings."),
    AS_ASKED("The nodes are as many and where they are wanted, or on their way there."),
    NODES_JOINING("Shards move to new nodes once these are members and serve, or a node of their zone is back."),
    SHARDS_MOVING("A ring change runs, or is about to; status.ring shows what is left."),
    NODES_LEAVING("Nodes that hold no shards any more are drained and retired; then their pods go."),
    SHARDS_SPLITTING("The number of shards is being doubled."),
    AWAITING_APPROVAL("rebalance.approval is Manual, and the plan in the message is not approved."),
    TOO_LITTLE_DISK("The data would not fit on the wanted nodes, so no shard moves."),
    TOO_FEW_ZONES("With the wanted zones, more copies of a shard would share a zone, so the nodes stay."),
    TOO_FEW_NODES("Fewer nodes are wanted than the ring keeps copies, so the nodes stay."),
    UNSCHEDULABLE("A new pod finds no host for 30 s."),
    RING_CHANGE_UNAVAILABLE("The nodes are too old to change their ring, or no ring can change as the spec asks."),
    TOO_FEW_SHARDS("spec.shards was doubled, but fewer than 8 shards cannot split. The cluster stays ready."),
    ZONES_SHARE_A_HOST("Nodes of two zones run on one host, so its loss is that of both."),
    AUTOSCALER_LIMITED("The autoscaler cannot meet its targets, as at maxReplicas, or gets no load from a node."),
    REPLICAS_IGNORED("spec.replicas was changed in mode Auto, where it has no effect."),
    EXTERNAL_WAITS("Clients outside Kubernetes cannot use spec.external yet."),
    NO_SERVICE_MONITOR("The kind ServiceMonitor is not installed, or the operator may not read it."),
    UP_TO_DATE("The nodes were made from this spec."),
    TEMPLATE_CHANGED("The durability changed under nodes of an older version; it stays as it is."),
    OPERATOR_CHANGED("This operator would make the pods differently; they follow at the next change."),
    BUCKETS_FIXED("A bucket of the spec asks for what cannot change once it is declared; it stays as it is."),
    BUCKETS_UNLISTED("A bucket has left the spec, and keeps its data until it is deleted. Ready is not affected."),
    RUNNING("The operator acts."),
    PAUSED_BY_SPEC("spec.paused is true; the operator changes nothing."),
    VOLUMES_GROWING("Claims are being enlarged, or a StatefulSet is made anew for their size."),
    VOLUME_CANNOT_GROW("The storage class, a quota or the driver refuses a larger volume."),
    VOLUMES_LARGER("Volumes are larger than the spec asks, and stay so."),
    VOLUME_REQUEST_STAYS("A PVC keeps a failed request that the spec has taken back; the message names the way out."),
    VOLUME_SIZES_KEPT("Volumes would grow, but the KVCluster has the annotation kvorum.dev/keep-volume-sizes."),
    GROWTH_ASKED("The operator asked for a larger volume."),
    STATEFUL_SET_REMADE("A StatefulSet was deleted without its pods, to be recreated for PVCs of another size."),
    AWAKE("The nodes are meant to run."),
    FALLING_ASLEEP("spec.asleep is true, and pods are still ending."),
    ASLEEP("No node runs because of spec.asleep; the volumes are kept."),
    CLOSED("Every node demands TLS and credentials of clients, and the cluster's key of peers."),
    CERTIFICATE_INVALID("A Secret that spec.security names is missing or bad; the nodes keep what they have."),
    NODES_TOO_OLD("A node runs without keys or backups, because its image or its pod is too old."),
    ANONYMOUS_ALLOWED("Clients without credentials may read and write."),
    PLAIN_ALLOWED("Clients may connect without TLS."),
    PEERS_PLAIN("Nodes still accept peers without the cluster's key."),
    PEER_KEY_CHANGED("One of the three steps to a new peer key was taken."),
    CERTIFICATE_CHANGED("The doors' certificate was renewed, or copied from the user's Secret."),
    CA_CHANGED("The CAs that clients must trust have changed."),
    CA_REPLACED("The new certificate is of a CA that was not published before, so applications must reload."),
    DOORS_CHANGED("Nodes are told other rules for clients, or other CAs for their certificates."),
    BACKUP_COMPLETED("The last backup is whole in the store."),
    RESTORE_COMPLETED("A KVRestore has written all its keys."),
    BACKUP_PARTIAL("Some shards had too few replicas, so the backup may lack acknowledged writes."),
    RESTORE_PARTIAL("A KVRestore has left out keys that do not fit their bucket."),
    BACKUP_OLD("Two times of the schedule have passed since the last completed backup began."),
    NO_BACKUP("No backup has completed yet, or the store lacks the one that is asked for."),
    REHEARSAL_FAILED("A backup could not be restored in a rehearsal, and none has completed since."),
    FOREIGN_BACKUPS("Another cluster has written backups to the same prefix."),
    OWN_BACKUPS_ONLY("The prefix holds only backups of this cluster, and earlier ones of its ancestors."),
    BACKUP_LOADED("The cluster was bootstrapped from the backup in the message."),
    RESTORE_SKIPPED("spec.restore has loaded nothing, because the cluster existed or the store had no backup."),
    SCHEDULE_INVALID("A schedule of spec.backup cannot be read, or names no time."),
    KIND_MISSING("The kind KVBackup is not installed, or the operator may not list and watch it."),
    CLUSTER_MISSING("The KVCluster of a KVBackup or KVRestore does not exist."),
    STORE_AWAITED("Nodes lack the present settings of the backup store, or its mount."),
    STORE_MISCONFIGURED("The backup store is not set, or one of its Secrets is missing or bad."),
    STORE_DENIED("The backup store refuses the credentials, or what they are used for."),
    STORE_MISSING("The bucket or directory for backups does not exist."),
    STORE_FULL("The backup store has no room."),
    STORE_SLOW("The backup store does not answer in time."),
    STORE_UNAVAILABLE("The backup store cannot be reached, or answers with errors such as 503."),
    FILE_MISSING("A file of the backup is not in the store."),
    FILE_DAMAGED("A file of the backup does not match its checksum."),
    WRONG_KEY("No key of the encryptionSecret decrypts a file of the backup."),
    JOB_WAITS("A backup or restore waits for its turn."),
    JOB_RUNS("The nodes work on a backup or restore."),
    JOB_FAILED("A backup or restore has failed for another cause, which the message names."),
    JOB_LOST("The cluster no longer knows a backup or restore that it had accepted; it is not repeated."),

    CREATED("Objects were made."),
    REPAIRED("Objects that were changed by hand were put back."),
    UPDATED("Objects were brought to what the spec asks."),
    REMOVED("Objects that are no longer wanted were removed."),
    FOUNDED("A node accepted the bootstrap document."),
    NODE_INVITED("An empty node was invited to join the cluster."),
    RING_CHANGE_BEGUN("The authority accepted a ring change."),
    NODE_DRAINED("A node without shards was made unready, so that it gets no new clients."),
    NODE_REPLACED("The volume of a node was given up; its shards are copied from the other replicas."),
    NODE_RETIRED("The authority took a node out of the cluster for good."),
    AUTOSCALER_DECIDED("The autoscaler wants another size, or has another reason."),
    SHARDS_SPLIT("The number of shards was doubled."),
    HOME_MOVED("A busy shard of a busy node got another of its replicas as its home."),
    BUCKET_DECLARED("A bucket that was new in the spec was declared to the authority."),
    BUCKET_ALTERED("A bucket got the settings that the spec asks for, without a restart."),
    BUCKET_DELETED("A bucket was deleted with its keys, as the annotation kvorum.dev/delete-buckets asked."),
    SETTINGS_CHANGED("A node took changed settings without a restart."),
    CLAIMS_MARKED("Volumes were marked with the cluster and the node whose data they hold."),
    PODS_REPLACED("Pods that could not run were removed to be made from the present template."),
    NODE_RESTARTED("A node was asked to go, so that its pod is made from the changed template.");

    private final String meaning;

    Reason(String meaning) {
        this.meaning = meaning;
    }

    /** Whether this reason means that part of the spec has not taken effect. */
    public boolean isOfTheSpec() {
        return switch (this) {
            case ROLLING, SETTINGS_WAIT, INVALID_SPEC, TEMPLATE_CHANGED, BUCKETS_FIXED -> true;
            case VOLUMES_GROWING, VOLUME_CANNOT_GROW -> true;
            case EXTERNAL_WAITS -> true;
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
