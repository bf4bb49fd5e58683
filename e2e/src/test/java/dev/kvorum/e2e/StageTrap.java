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
 * Holds a move in a chosen stage, so that a test can inject a fault there. A stage may last only milliseconds. So this
 * class suspends an involved node with SIGSTOP, and asks another node whether the move is still in that stage. If not,
 * it resumes the node and tries the next move.
 *
 * <p>Before each suspension it waits until no client request is slow or being retried. Clients retry only once, so two
 * suspensions in a row could otherwise fail both attempts of a request.
 */
record StageTrap(Ground ground, ScaledCluster cluster, Traffic traffic) {
    /**
     * Which node to suspend while a shard moves: its source or target, the authority's leader, or a node that the move
     * is waiting for.
     */
    enum Role {
        SOURCE,
        TARGET,
        LEADER,
        /** Any node, except the authority's leader, whose report the move of the shard needs next. */
        AWAITED
    }

    /**
     * The result of suspending a node with SIGSTOP while a move was in the stage that the test asked for.
     *
     * @param frozen the node that is now suspended
     * @param witness a running node that confirmed the stage after the suspension
     * @param move the move as the witness's admin API reported it
     */
    record Caught(Node frozen, Node witness, JsonNode move) {
        String words() {
            return "shard " + move.path("shard") + " " + move.path("stage").asText();
        }
    }

    /**
     * Polls the running resize until some move is in the given stage, such as "copying". Then suspends the node with
     * the given role in that move, such as its source. Returns empty if the resize finishes before that succeeds.
     */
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
            case AWAITED -> awaited(move).map(JsonNode::asText).filter(id -> !id.equals(leader));
        };
    }

    /** After its first barrier a move waits for its target, and at its end for its source to delete the shard. */
    private static Stream<JsonNode> awaited(JsonNode move) {
        Stream<JsonNode> worker = switch (move.path("stage").asText()) {
            case "copying" -> Stream.of(move.path("to"));
            case "cleaning" -> Stream.of(move.path("from"));
            default -> Stream.empty();
        };
        return Stream.concat(move.path("awaited").valueStream(), worker);
    }
}
