package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Target;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.kube.StandInApi;
import dev.kvorum.cli.output.FailedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks the nodes on this machine what they report of themselves. */
final class NodeReports {

    private NodeReports() {}

    /** The reports of all nodes of these clusters; empty if one does not answer. */
    static Optional<List<JsonNode>> of(Home home, Predicate<Resources> clusters) {
        try {
            return Optional.of(Resources.clusters(new StandInApi(home.checkout()), "").stream()
                    .filter(clusters)
                    .flatMap(cluster -> ask(cluster).stream())
                    .toList());
        } catch (FailedException silent) {
            return Optional.empty();
        }
    }

    private static List<JsonNode> ask(Resources cluster) {
        try (Connection connection = Target.bySecrets(cluster)) {
            return connection.nodes().stream()
                    .map(node -> connection.admin(node, "node"))
                    .toList();
        }
    }
}
