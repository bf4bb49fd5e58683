package dev.kvorum.local.api;

/**
 * The permission check of the local Kubernetes API server, in place of RBAC. It is called before each request on
 * objects, from many threads. Tests supply one that denies some requests, to see how the operator copes without a
 * permission.
 */
@FunctionalInterface
public interface Guard {

    /** Allows every request. */
    Guard OPEN = call -> true;

    /** Whether the request is allowed. If not, the client gets the 403 that Kubernetes would send. */
    boolean allows(ApiCall call);
}
