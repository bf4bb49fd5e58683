package dev.kvorum.operator.autoscale;

/**
 * How many nodes the autoscaler wants, and why. If it wants no change, this is the number that the cluster has, or is
 * already being resized to.
 */
public record Decision(int replicas, Cause reason, Inputs inputs) {

    /** The reason with its figures, short enough for the status. */
    public String message() {
        return reason.word() + ": " + reason.explanation() + " (" + inputs.inWords() + ")";
    }

    /** Whether size and reason are the same. The figures differ with every sample, and are not worth a write. */
    public boolean agreesWith(Decision other) {
        return replicas == other.replicas && reason == other.reason;
    }
}
