package dev.kvorum.operator.observe.host;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/**
 * The machine on which a node last ran, kept in an annotation of its PVC. It is read again after each start of the
 * container, because a host that is reinstalled gets another id and may keep its disks.
 *
 * @param start identifies one start of the container
 * @param machine as in {@link HostSeen}; empty if it is unknown
 */
public record HostNote(String host, String start, String machine) {

    public static final String ANNOTATION = "kvorum.dev/host";

    public static Optional<HostNote> of(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(text -> (text + " ").split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> new HostNote(words[0], words[1], words[2].strip()));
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
