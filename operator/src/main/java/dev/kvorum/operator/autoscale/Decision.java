package dev.kvorum.operator.autoscale;

/**
 * How many nodes the autoscaler wants, and why. If it wants no change, this is the number that the cluster has, or is
 * already being resized to.
 */
public record Decision(int replicas, Cause reason, Inputs inputs) {

    /** The reason for the decision and the load figures behind it, as a short text for an Event. */
    public String message() {
        return explain(inputs.inWords());
    }

    /** As {@link #message}, for a text that is still shown when its figures are old. */
    public String messageAt(String time) {
        return explain("at " + time + ": " + inputs.inWords());
    }

    private String explain(String figures) {
        return reason.word() + ": " + reason.explanation() + " (" + figures + ")";
    }

    /**
     * Whether both decisions have the same size and reason. Their load figures are ignored: these differ with every
     * sample, and would cause a status write each time.
     */
    public boolean agreesWith(Decision other) {
        return replicas == other.replicas && reason == other.reason;
    }
}
