package dev.kvorum.local.kubelet;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The programs that the stand-in (our local replacement for Kubernetes) runs instead of container images.
 *
 * @param byRepository the arguments of {@code java}, by image repository without tag
 */
public record Programs(Map<String, List<String>> byRepository) {

    /** The arguments of {@code java} with which this image is replaced; empty if no program replaces it. */
    Optional<List<String>> find(String image) {
        int slash = image.lastIndexOf('/');
        String withoutDigest = image.split("@", 2)[0];
        int colon = withoutDigest.lastIndexOf(':');
        String repository = colon > slash ? withoutDigest.substring(0, colon) : withoutDigest;
        return Optional.ofNullable(byRepository.get(repository));
    }
}
