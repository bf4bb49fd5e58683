package dev.kvorum.local.kubelet;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps container images to Java programs. The local cluster has no container runtime, so it runs such a program as a
 * plain process in place of the image.
 *
 * @param byRepository the arguments of {@code java}, by image repository without tag
 */
public record Programs(Map<String, List<String>> byRepository) {

    /** The arguments of the {@code java} command that runs in place of this container image; empty if there is none. */
    Optional<List<String>> find(String image) {
        int slash = image.lastIndexOf('/');
        String withoutDigest = image.split("@", 2)[0];
        int colon = withoutDigest.lastIndexOf(':');
        String repository = colon > slash ? withoutDigest.substring(0, colon) : withoutDigest;
        return Optional.ofNullable(byRepository.get(repository));
    }
}
