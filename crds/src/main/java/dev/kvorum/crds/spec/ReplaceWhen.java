package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What the operator must know of a dead node before it gives up the node's volume. */
public enum ReplaceWhen {
    /** Kubernetes has no machine left that could mount the volume. */
    @JsonProperty("MachineGone")
    MACHINE_GONE,
    /** Nothing more than that the node has been dead for long enough. */
    @JsonProperty("Unreachable")
    UNREACHABLE
}
