package dev.kvorum.local.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the log file of a pod's container. May be called from any thread. */
@FunctionalInterface
public interface ContainerLogs {

    /** Which run of the container wrote the log: the present one, or the one before its last restart. */
    enum Run {
        PRESENT,
        PREVIOUS
    }

    /** The log file that this run of the pod's container has written; empty if there is none. */
    Optional<Path> file(ObjectNode pod, Run run);
}
