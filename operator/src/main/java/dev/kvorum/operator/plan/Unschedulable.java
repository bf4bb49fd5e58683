package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Placement;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.desired.store.StoreVolume;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Explains in the status why the scheduler finds no host for a pod, and what helps. The scheduler reports on all hosts
 * in one message, so the cause is recognised by the wording of the message.
 */
final class Unschedulable {

    private static final Pattern ELSEWHERE = Pattern.compile("volume node affinity|PersistentVolume's node affinity");
    private static final Pattern NO_VOLUME = Pattern.compile(
            "unbound immediate|persistentvolumeclaim|storageclass|available persistent volumes to bind");
    private static final Pattern FULL = Pattern.compile("Insufficient |Too many pods");

    private Unschedulable() {}

    static Finding why(Observed seen, Roster roster, Zone zone, PodSeen pod) {
        String words = Objects.requireNonNull(pod.unscheduled());
        String claim = ClusterRef.claimOf(pod.name());
        Map<String, String> selector = Placement.nodeSelector(
                zone,
                seen.zoneSettings(zone.name()).map(ZoneSettings::architecture).orElse(null));
        String hosts = selector.isEmpty() ? "" : " with " + selector;
        if (pod.cordonedHost() != null && !FULL.matcher(words).find()) {
            Reason reason = ELSEWHERE.matcher(words).find() ? Reason.VOLUME_ELSEWHERE : Reason.NO_NODE_IN_ZONE;
            return finding(reason, pod, pod.trouble() + ". " + new Remedies(seen, roster).of(pod.name()));
        }
        if (ELSEWHERE.matcher(words).find()) {
            String cause = "finds no host" + hosts + elsewhere(seen, roster, pod);
            return finding(Reason.VOLUME_ELSEWHERE, pod, afterBackupVolumes(seen) + cause);
        }
        if (NO_VOLUME.matcher(words).find()) {
            return finding(
                    Reason.VOLUME_MISSING,
                    pod,
                    afterBackupVolumes(seen) + "has no volume; check `kubectl describe pvc " + claim
                            + "` and spec.storage.storageClassName");
        }
        if (FULL.matcher(words).find()) {
            return finding(
                    Reason.NO_ROOM,
                    pod,
                    "finds no host" + hosts + " with enough room; add hosts there, or lower spec.resources.requests");
        }
        return finding(
                Reason.NO_NODE_IN_ZONE, pod, "finds no host" + hosts + "; check `kubectl get nodes --show-labels`");
    }

    /** The scheduler does not say which of a pod's volumes it means, and a healthy replica must not be discarded. */
    private static String afterBackupVolumes(Observed seen) {
        List<String> claims = StoreVolume.claims(seen.spec());
        return claims.isEmpty()
                ? ""
                : "also mounts the PVC " + String.join(" and ", claims) + " for backups, so check first that this is"
                        + " bound, and that hosts in every zone can mount it. If so, the pod ";
    }

    /** A volume on which a member has run was in the right place then, so it is its host that has changed. */
    private static String elsewhere(Observed seen, Roster roster, PodSeen pod) {
        boolean hasRun = roster.member(pod.name())
                .flatMap(
                        node -> seen.claim(pod.name()).filter(claim -> node.id().equals(claim.nodeId())))
                .isPresent();
        if (hasRun) {
            return " that reaches its volume: the volume's host is gone, or does not accept the pod. "
                    + new Remedies(seen, roster).of(pod.name());
        }
        String claim = ClusterRef.claimOf(pod.name());
        return " that reaches its volume, which is in another zone. If the volume belongs"
                + " to an earlier cluster whose data you no longer need, delete the PVC " + claim
                + " and the pod; if it is new, its storage class needs volumeBindingMode: WaitForFirstConsumer";
    }

    private static Finding finding(Reason reason, PodSeen pod, String what) {
        return new Finding(
                ConditionType.AVAILABLE,
                reason,
                pod.name() + " " + what + ". The scheduler says: " + pod.unscheduled());
    }
}
