package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.schema.FieldError;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules of a built-in kind that its schema cannot express: defaults that depend on other fields, and checks between
 * fields.
 */
interface KindRules {

    KindRules NONE = new KindRules() {};

    /**
     * Fills in defaults in the new object, which is changed in place. {@code before} is null if the object did not
     * exist.
     */
    default void prepare(ObjectNode object, @Nullable ObjectNode before) {}

    /** Errors in an object. {@code before} is the object that is replaced, or null if it did not exist. */
    default List<FieldError> check(ObjectNode object, @Nullable ObjectNode before) {
        return List.of();
    }
}
