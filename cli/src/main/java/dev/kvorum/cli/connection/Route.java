package dev.kvorum.cli.connection;

import dev.kvorum.cli.kube.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** One way to the nodes of a cluster. Any thread may call, and calls may block. */
sealed interface Route permits Pods, Addresses {

    Optional<Resources> resources();

    /** Whom to try for a request that any node can answer, the most promising first. */
    List<String> entries(Port port);

    /** The names of all nodes. */
    List<String> nodes(Connection connection);

    /** Where to dial an entry or a node. */
    Endpoint endpoint(String node, Port port) throws IOException;

    /** For the APIs on keys. */
    Login login();

    boolean hasCertificate();

    /** Whether the login is that of the cluster's first user, because nobody has named one. */
    default boolean presumesUser() {
        return false;
    }

    /** The header {@code Authorization}, or "". */
    String authorization(Port port);

    /** What the user can do when this port asks for a login. */
    String loginAdvice(Port port);

    /** Drops what is known of pods and Secrets, because it may be out of date. */
    default void forget() {}

    /** Closes the tunnel to a node, if there is one. The next request opens another. */
    default void hangUp(String node) {}

    default void close() {}
}
