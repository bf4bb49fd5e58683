package dev.kvorum.local.ownership;

/**
 * A server-side apply would change a field that another writer has set.
 *
 * @param field such as {@code .spec.replicas}
 * @param manager name of the writer that has set the field
 * @param apiVersion in which that writer wrote the object
 */
public record Conflict(String field, String manager, String apiVersion) {

    /** The field's present owner as Kubernetes names it in conflict messages: {@code "kubectl-edit" using apps/v1}. */
    public String withWhom() {
        return "\"" + manager + "\" using " + apiVersion;
    }
}
