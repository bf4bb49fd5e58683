package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Catches a move in one of its stages, which may last only milliseconds. It freezes a node of the move and asks another
 * node whether the move is still in that stage. If not, it thaws the node and tries the next move.
 *
 * <p>Each freeze is a fault, and one retry covers only one fault. So the trap waits until the traffic has recovered;
 * otherwise a request could lose its first try to one freeze and its second try to the next.
 */
record StageTrap(Ground ground, ScaledCluster cluster, Traffic traffic) {
    /** Which node to freeze. */
    enum Role {
        SOURCE,
        TARGET,
        LEADER,
        /** A node that does not lead, and without which the move cannot go on. */
        AWAITED
    }

    /**
     * @param move as the witness showed it after the freeze
     */
    record Caught(Node frozen, Node witness, JsonNode move) {
        String words() {
            return "shard " + move.path("shard") + " " + move.path("stage").asText();
        }
    }

    /** Empty if the ring change ends first. */
    Optional<Caught> spring(String stage, Role role) {
        cluster.findNodes();
        Map<String, Node> byId = nodesById();
        String leader = cluster.ring().path("leader").asText();
        Node watched = byId.getOrDefault(leader, cluster.nodes().getFirst());
        long endNs = System.nanoTime() + ScaledCluster.LIMIT.toNanos();
        for (JsonNode now = look(watched); now.hasNonNull("change"); now = look(watched)) {
            assertThat(System.nanoTime()).as("no move is %s: %s", stage, now).isLessThan(endNs);
            Optional<Caught> caught = moves(now, stage)
                    .flatMap(move -> ids(move, role, leader))
                    .findFirst()
                    .filter(id -> traffic.isUndisturbed())
                    .flatMap(id -> freeze(
                            Objects.requireNonNull(byId.get(id)),
                            watched,
                            stage,
                            move -> ids(move, role, leader).anyMatch(id::equals)));
            if (caught.isPresent()) {
                return caught;
            }
        }
        return Optional.empty();
    }

    private Map<String, Node> nodesById() {
        Map<String, Node> byId = new TreeMap<>();
        for (Node node : cluster.nodes()) {
            byId.put(cluster.ask(node, "/admin/v1/node").path("id").asText(), node);
        }
        return byId;
    }

    private Optional<Caught> freeze(Node node, Node leader, String stage, Predicate<JsonNode> concernsIt) {
        Node witness = Stream.concat(Stream.of(leader), cluster.nodes().stream())
                .filter(other -> !other.equals(node))
                .findFirst()
                .orElseThrow();
        ground.freeze(node);
        Optional<JsonNode> move = moves(look(witness), stage).filter(concernsIt).findFirst();
        if (move.isEmpty()) {
            ground.thaw(node);
        }
        return move.map(held -> new Caught(node, witness, held));
    }

    private JsonNode look(Node node) {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        return cluster.ask(node, "/admin/v1/transitions");
    }

    private static Stream<JsonNode> moves(JsonNode transitions, String stage) {
        return transitions
                .path("moves")
                .valueStream()
                .filter(move -> move.path("stage").asText().equals(stage));
    }

    private static Stream<String> ids(JsonNode move, Role role, String leader) {
        return switch (role) {
            case SOURCE -> Stream.of(move.path("from").asText());
            case TARGET -> Stream.of(move.path("to").asText());
            case LEADER -> Stream.of(leader);
            case AWAITED ->
                move.path("awaited").valueStream().map(JsonNode::asText).filter(id -> !id.equals(leader));
        };
    }
}
