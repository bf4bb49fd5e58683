package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The result of a write to a Kubernetes object.
 *
 * @param object the object as stored
 * @param outcome whether the object was created, changed, removed or left as it was
 * @param warnings warnings for the client, such as about unknown fields; one sentence each
 */
public record Written(ObjectNode object, Outcome outcome, List<String> warnings) {

    /** Whether a write has created, changed or removed the object, or left it as it was. */
    public enum Outcome {
        CREATED,
        CHANGED,
        UNCHANGED,
        REMOVED
    }
}
