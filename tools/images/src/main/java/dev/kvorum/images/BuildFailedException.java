package dev.kvorum.images;

/** An image cannot be built. The message says why and what to do. */
final class BuildFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    BuildFailedException(String message) {
        super(message);
    }
}
