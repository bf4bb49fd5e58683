package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.observe.host.HostNote;
import dev.kvorum.operator.observe.host.HostSeen;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/**
 * What a replacement must know of Kubernetes. Whatever can lead to a deletion is read from the API server in the same
 * pass, and not from a cache. A cluster at rest causes no such read.
 *
 * @param claims all claims of the cluster by name, also those that are being deleted; empty if they cannot be read
 * @param hosts read only when a replacement is due
 * @param reach which hosts reach the volume of a claim that is due, by its name; absent if nothing ties it to a host
 * @param unread why hosts or volumes are unknown
 * @param hostNotes those to write now, by the name of the claim
 */
public record Machines(
        Map<String, PersistentVolumeClaim> claims,
        List<HostSeen> hosts,
        Map<String, NodeSelector> reach,
        Optional<String> unread,
        Map<String, HostNote> hostNotes) {

    public static final Machines NONE = new Machines(Map.of(), List.of(), Map.of(), Optional.empty(), Map.of());

    private static final Logger LOG = Logger.getLogger(Machines.class);
    private static final int FORBIDDEN = 403;

    /** May block. The spec of {@code seen} must be valid. */
    public static Machines read(Observed seen, ClusterView view, Instant now) {
        var claims = new TreeMap<String, PersistentVolumeClaim>();
        var hosts = new ArrayList<HostSeen>();
        var reach = new TreeMap<String, NodeSelector>();
        try {
            claims(seen, view).forEach(claim -> claims.put(claim.getMetadata().getName(), claim));
            List<PersistentVolumeClaim> due = claims.values().stream()
                    .filter(claim -> isDue(claim, seen, now))
                    .toList();
            if (!due.isEmpty()) {
                hosts.addAll(view.hosts());
            }
            due.forEach(claim -> reach(claim, view)
                    .ifPresent(to -> reach.put(claim.getMetadata().getName(), to)));
            return new Machines(
                    claims, hosts, reach, Optional.empty(), claims.isEmpty() ? Map.of() : hostNotes(seen, view));
        } catch (KubernetesClientException e) {
            String why = e.getStatus() == null
                    ? "the API server does not answer"
                    : e.getStatus().getMessage();
            LOG.warnf(
                    "cannot check whether a host of %s is gone: %s",
                    seen.cluster().name(), why);
            return new Machines(claims, hosts, Map.of(), Optional.of(String.valueOf(why)), Map.of());
        }
    }

    private static List<PersistentVolumeClaim> claims(Observed seen, ClusterView view) {
        if (seen.ring().isEmpty()) {
            return List.of();
        }
        List<PersistentVolumeClaim> cached =
                view.labelled(PersistentVolumeClaim.class, seen.cluster()).toList();
        List<String> names =
                cached.stream().map(claim -> claim.getMetadata().getName()).toList();
        boolean isCalm = cached.stream().noneMatch(claim -> isAsked(claim) || isNoted(claim))
                && seen.pods().stream().allMatch(pod -> names.contains(ClusterRef.claimOf(pod.name())));
        return isCalm ? cached : view.liveClaims(seen.cluster());
    }

    private static boolean isDue(PersistentVolumeClaim claim, Observed seen, Instant now) {
        return isAsked(claim)
                || DeadNote.patience(seen.spec())
                        .filter(time -> DeadNote.of(claim, now).hasLasted(time, now))
                        .isPresent();
    }

    private static Optional<NodeSelector> reach(PersistentVolumeClaim claim, ClusterView view) {
        return Optional.ofNullable(claim.getSpec().getVolumeName())
                .filter(name -> !name.isEmpty())
                .flatMap(name -> view.live(new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build()))
                .map(volume -> ((PersistentVolume) volume).getSpec().getNodeAffinity())
                .map(VolumeNodeAffinity::getRequired);
    }

    /** Whether the claim has the annotation by which a person gives its volume up. */
    public static boolean isAsked(PersistentVolumeClaim claim) {
        return "true".equals(claim.getMetadata().getAnnotations().get(ClusterRef.REPLACE));
    }

    /** Whether the operator has begun to replace the volume of this claim. */
    public static boolean isBegun(PersistentVolumeClaim claim) {
        return claim.getMetadata().getAnnotations().containsKey(ClusterRef.REPLACING);
    }

    public static boolean isNoted(PersistentVolumeClaim claim) {
        return isBegun(claim) || claim.getMetadata().getAnnotations().containsKey(ClusterRef.DEAD);
    }

    /** The notes that are missing or outdated, by the name of the PVC. May block. */
    private static Map<String, HostNote> hostNotes(Observed seen, ClusterView view) {
        var notes = new TreeMap<String, HostNote>();
        for (PodSeen pod : seen.pods()) {
            String host = pod.host();
            if (host == null
                    || !pod.running()
                    || pod.answer().heard().isEmpty()
                    || seen.spec().paused()) {
                continue;
            }
            String start = Stamp.hash(List.of(pod.uid(), pod.containerId()));
            seen.claim(pod.name())
                    .filter(claim -> claim.host()
                            .filter(note -> note.start().equals(start))
                            .isEmpty())
                    .flatMap(_ -> machine(host, view))
                    .ifPresent(
                            machine -> notes.put(ClusterRef.claimOf(pod.name()), new HostNote(host, start, machine)));
        }
        return notes;
    }

    /** Without the permission the machine is noted as unknown, so that the operator does not ask in each reconcile. */
    private static Optional<String> machine(String host, ClusterView view) {
        try {
            return Optional.of(view.host(host).map(HostSeen::machine).orElse(""));
        } catch (KubernetesClientException e) {
            LOG.debugf("cannot read the machine ID of %s: %s", host, e.getMessage());
            return e.getCode() == FORBIDDEN ? Optional.of("") : Optional.empty();
        }
    }

    /** False also if the host cannot be read; the status then quotes the scheduler. May block. */
    static boolean isCordoned(String host, ClusterView view) {
        try {
            return view.host(host).filter(HostSeen::isClosed).isPresent();
        } catch (KubernetesClientException e) {
            return false;
        }
    }
}
