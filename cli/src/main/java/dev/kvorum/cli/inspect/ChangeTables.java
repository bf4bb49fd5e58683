package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Formats the output of {@code kvorum plan} and {@code kvorum transitions}: planned, running and past ring changes.
 */
final class ChangeTables {
    private ChangeTables() {}

    static String plan(JsonNode plan) {
        StringBuilder text = new StringBuilder("%s moves (the fewest possible: %s), about %s, at least %s%n"
                .formatted(plan.path("moves"), plan.path("lowerBound"), bytes(plan, "bytes"), time(plan, "seconds")));
        text.append("%s shards get another coordinating replica (home); %s move while they lack a replica%n"
                .formatted(plan.path("homeMoves"), plan.path("shardsAtRisk")));
        Json.items(plan, "warnings").forEach(warning -> text.append("warning: %s%n".formatted(warning.asText())));
        List<List<String>> lines = new ArrayList<>(List.of(List.of("NODE", "ZONE", "SHARDS", "IN", "OUT", "PEAK")));
        for (JsonNode node : Json.items(plan, "nodes")) {
            lines.add(List.of(
                    Json.text(node, "name"),
                    Json.text(node, "zone"),
                    node.path("shardsBefore") + " -> " + node.path("shardsAfter"),
                    bytes(node, "bytesIn"),
                    bytes(node, "bytesOut"),
                    bytes(node, "peakBytes")));
        }
        return text + System.lineSeparator() + Text.columns(lines);
    }

    static String progress(JsonNode transitions) {
        JsonNode change = transitions.path("change");
        if (!change.isObject()) {
            return "No ring change is running; %d nodes hold the shards.%n"
                    .formatted(transitions.path("owners").size());
        }
        int moves = change.path("moves").asInt();
        int done = Math.max(0, moves - change.path("movesLeft").asInt());
        return "%s %s %d of %d moves, about %s and %s left%s%n"
                .formatted(
                        Json.text(change, "id"),
                        Text.bar(done, moves),
                        done,
                        moves,
                        bytes(change, "bytesLeft"),
                        time(change, "secondsLeft"),
                        change.path("yielding").isEmpty() ? "" : "; the moves are slowed down in favor of clients");
    }

    static String transitions(JsonNode transitions, JsonNode ring) {
        Map<String, String> names = new TreeMap<>();
        Json.items(ring, "nodes").forEach(node -> names.put(Json.text(node, "id"), Json.text(node, "name")));
        List<List<String>> lines = new ArrayList<>(List.of(List.of("SHARD", "FROM", "TO", "STAGE", "AWAITED")));
        for (JsonNode move : Json.items(transitions, "moves")) {
            String from = Json.text(move, "from");
            String to = Json.text(move, "to");
            lines.add(List.of(
                    Json.text(move, "shard"),
                    names.getOrDefault(from, from),
                    names.getOrDefault(to, to),
                    Json.text(move, "stage"),
                    Tables.named(move, "awaited", names)));
        }
        return progress(transitions) + (lines.size() == 1 ? "" : System.lineSeparator() + Text.columns(lines));
    }

    static String history(JsonNode history) {
        List<List<String>> lines = new ArrayList<>(List.of(List.of("ID", "ASKED", "STATE", "NODES", "MOVES")));
        for (JsonNode change : Json.items(history, "changes")) {
            lines.add(List.of(
                    Json.text(change, "id"),
                    Instant.ofEpochSecond(change.path("askedAtMs").asLong() / 1_000)
                            .toString(),
                    Json.text(change, "state"),
                    Integer.toString(change.path("nodes").size()),
                    Json.text(change, "moves")));
        }
        return lines.size() == 1 ? "The ring has never been changed.%n".formatted() : Text.columns(lines);
    }

    private static String bytes(JsonNode document, String field) {
        return Text.bytes(document.path(field).asLong());
    }

    private static String time(JsonNode document, String field) {
        return Text.time(document.path(field).asLong());
    }
}
