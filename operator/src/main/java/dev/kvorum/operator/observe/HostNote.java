package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Stamp;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/**
 * The machine on which a node last ran, kept in an annotation of its PVC. It is read again after each start of the
 * container, because a host that is reinstalled gets another id and may keep its disks.
 *
 * @param start identifies one start of the container
 * @param machine as in {@link HostSeen}; empty if it is unknown
 */
public record HostNote(String host, String start, String machine) {

    public static final String ANNOTATION = "kvorum.dev/host";

    private static final Logger LOG = Logger.getLogger(HostNote.class);
    private static final int FORBIDDEN = 403;

    public static Optional<HostNote> of(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(text -> (text + " ").split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> new HostNote(words[0], words[1], words[2].strip()));
    }

    /** The notes that are missing or outdated, by the name of the PVC. May block. */
    static Map<String, HostNote> due(Observed seen, ClusterView view) {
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
                            .filter(note -> note.start.equals(start))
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
            LOG.debugf("the machine id of %s stays unknown: %s", host, e.getMessage());
            return e.getCode() == FORBIDDEN ? Optional.of("") : Optional.empty();
        }
    }

    /** False also if the host cannot be read; the status then quotes the scheduler. May block. */
    boolean isCordoned(ClusterView view) {
        try {
            return view.host(host).filter(HostSeen::isClosed).isPresent();
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    /** Whether this Node has the noted name, but is known to be another machine. */
    public boolean isSucceededBy(HostSeen now) {
        return now.name().equals(host)
                && !machine.isEmpty()
                && !now.machine().isEmpty()
                && !machine.equals(now.machine());
    }

    public String text() {
        return (host + " " + start + " " + machine).strip();
    }
}
