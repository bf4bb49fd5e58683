package dev.kvorum.local.objects;

import dev.kvorum.local.ownership.Writer.Operation;

/**
 * The options of a write to an object.
 *
 * @param manager name of the writer, which becomes the owner of the fields that the write sets
 * @param operation an apply, or any other write
 * @param door the endpoint: the object itself, its status or its scale
 * @param unknown what to do about fields that the schema does not name
 * @param effect whether the write is only a dry run
 */
public record WriteOptions(String manager, Operation operation, Door door, Unknown unknown, Effect effect) {

    /**
     * The endpoint of a write. If the status is a subresource, a write to the object itself ignores its status, and a
     * write to the status ignores everything else.
     */
    public enum Door {
        MAIN(""),
        STATUS("status"),
        SCALE("scale");

        private final String subresource;

        Door(String subresource) {
            this.subresource = subresource;
        }

        public String subresource() {
            return subresource;
        }
    }

    /** What to do about fields that the schema does not name: the values of {@code fieldValidation}. */
    public enum Unknown {
        IGNORE,
        WARN,
        STRICT
    }

    /** Whether a write is stored, or only tried ({@code dryRun}). */
    public enum Effect {
        STORED,
        DRY_RUN
    }

    /** The options with which the local cluster's own controllers write: a plain update that refuses unknown fields. */
    public static WriteOptions by(String manager) {
        return new WriteOptions(manager, Operation.UPDATE, Door.MAIN, Unknown.STRICT, Effect.STORED);
    }

    public WriteOptions through(Door other) {
        return new WriteOptions(manager, operation, other, unknown, effect);
    }

    public WriteOptions as(Operation other) {
        return new WriteOptions(manager, other, door, unknown, effect);
    }
}
