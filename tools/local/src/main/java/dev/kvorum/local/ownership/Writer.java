package dev.kvorum.local.ownership;

/**
 * Who has written an object, and how. {@code managedFields} lists such writers as owners of fields.
 *
 * @param manager name of the writer, such as {@code kubectl-edit}
 * @param operation an apply, or any other write
 * @param apiVersion in which the object was written
 * @param subresource "" or {@code status}
 */
public record Writer(String manager, Operation operation, String apiVersion, String subresource) {

    /** The operations that {@code managedFields} tells apart. */
    public enum Operation {
        APPLY("Apply"),
        UPDATE("Update");

        private final String word;

        Operation(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }
}
