package dev.kvorum.operator.observe;

import dev.kvorum.keys.Policy;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.node.Trust;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys of a cluster as they are stored, and what its user supplies or asks for.
 *
 * @param stored empty if neither of the two Secrets holds them
 * @param supplied the Secrets that the spec names, by name
 * @param annotations those of the KVCluster
 */
public record KeysSeen(Optional<KeySet> stored, Map<String, Supplied> supplied, Map<String, String> annotations) {

    public static final KeysSeen NONE = new KeysSeen(Optional.empty(), Map.of(), Map.of());

    /** Whether nodes are told to use a peer key, and not to speak plain to each other. */
    public boolean usesPeerKey() {
        return stored.filter(set -> set.policy().use() != Policy.PLAIN).isPresent();
    }

    /**
     * How nodes are called. It depends only on what Kubernetes stores, so that no answer from the network can make the
     * operator speak plain to a secured cluster. The keys of a new, open cluster do not forbid plain until its nodes
     * have used them, because its image may be too old for TLS.
     */
    Trust trust(List<ClaimSeen> claims) {
        boolean isSecured = claims.stream().anyMatch(ClaimSeen::isSecured);
        if (stored.isEmpty()) {
            return new Trust(List.of(), !isSecured);
        }
        Policy policy = stored.get().policy();
        boolean isUntried = !isSecured && !policy.isClosed() && policy.accept().equals(List.of(1));
        return new Trust(stored.get().peerCertificates(), !usesPeerKey() || isUntried);
    }

    /** A Secret of the user. */
    public sealed interface Supplied {

        /** The Secret holds these files. */
        record Read(Map<String, byte[]> files) implements Supplied {}

        /** The Secret does not exist, or the operator may not read it. */
        record Unread(String why) implements Supplied {}
    }
}
