package dev.kvorum.local.kubelet;

/**
 * The local kubelet cannot start a container. Either the pod uses a Kubernetes feature that is not supported here, or
 * it refers to an object, such as a Secret, that does not exist yet. The message names the cause.
 */
final class CannotStartException extends Exception {

    private static final long serialVersionUID = 1;

    CannotStartException(String message) {
        super(message);
    }
}
