package dev.kvorum.operator.autoscale;

import java.util.List;

/**
 * How many nodes the autoscaler wants, and why. If it wants no change, this is the number that the cluster has, or is
 * already being resized to.
 *
 * @param silent the nodes that hold shards and give no samples; empty during a repair, which explains their silence
 * @param silentCount how many nodes are silent, during a repair too
 * @param usedSample whether {@code inputs} are those of the latest sample. If too few nodes have answered, they repeat
 *     an earlier one
 */
public record Decision(
        int replicas, Cause reason, Inputs inputs, List<String> silent, int silentCount, boolean usedSample) {

    /** The API server refuses a status whose reason is longer. */
    private static final int MAX_STATUS_CHARS = 256;

    /** The reason for the decision and the load figures behind it, as a short text for an Event. */
    public String message() {
        return explain(inputs.inWords());
    }

    /** As {@link #message}, for a text that is still shown when its figures are old. */
    public String messageAt(String time) {
        String text = explain("at " + time + ": " + inputs.inWords());
        return text.length() <= MAX_STATUS_CHARS ? text : text.substring(0, MAX_STATUS_CHARS - 4) + "...)";
    }

    private String explain(String figures) {
        return reason.word() + ": " + reason.explanation() + " (" + figures
                + (silent.isEmpty() ? "" : "; " + silent.size() + " not responding") + ")";
    }

    /**
     * Whether both decisions have the same size, reason and silent nodes. Their load figures are ignored: these
     * differ with every sample, and would cause a status write each time.
     */
    public boolean agreesWith(Decision other) {
        return replicas == other.replicas && reason == other.reason && silent.equals(other.silent);
    }
}
