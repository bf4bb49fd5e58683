package dev.kvorum.operator.act;

/**
 * Something that users should learn about a KVCluster. Each is sent as a Kubernetes Event and added as a line to the
 * journal in the status.
 *
 * @param reason one of {@link dev.kvorum.operator.plan.step.Reason}
 * @param text the message of the event
 */
public record News(String reason, String text, Tone tone) {

    /** The type of the Kubernetes Event. */
    public enum Tone {
        NORMAL,
        WARNING
    }
}
