package dev.kvorum.local.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * One change of one object.
 *
 * @param revision number of the change; later changes of any object have higher ones
 * @param object the object after the change; for a deletion its last state, with the revision of the deletion
 * @param previous the object before the change; null if the object was created
 */
public record Change(
        long revision,
        Kind kind,
        ObjectKey key,
        ObjectNode object,
        @Nullable ObjectNode previous) {

    /** The type of a change, as watches report it. */
    public enum Kind {
        ADDED,
        MODIFIED,
        DELETED
    }
}
