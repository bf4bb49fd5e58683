package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A plan for a recovery by force after most of the authority's voters are lost. Of the nodes that still answer, the one
 * with the newest state starts the new generation. Log entries that this node has not applied are lost.
 *
 * @param pod the pod of the node that starts the new generation
 * @param generation one higher than the old one
 * @param text the plan as the user reads it before agreeing
 */
record RecoveryPlan(String pod, String clusterId, long generation, String text) {

    /**
     * Chooses the node that starts the new generation, from the authority's state that each node reports.
     *
     * @param rings the answers to {@code GET /admin/v1/ring}, by pod
     * @throws FailedException if no node answered, or if one still knows a leader, so that no recovery is needed
     */
    static RecoveryPlan of(SortedMap<String, JsonNode> rings) {
        for (Map.Entry<String, JsonNode> each : rings.entrySet()) {
            if (each.getValue().hasNonNull("leader")) {
                throw new FailedException("nothing to recover: " + each.getKey() + " knows a metadata leader, "
                        + Json.text(each.getValue(), "leader"));
            }
        }
        Map.Entry<String, JsonNode> newest = rings.entrySet().stream()
                .max(Comparator.comparingLong((Map.Entry<String, JsonNode> each) -> generation(each.getValue()))
                        .thenComparingLong(each -> applied(each.getValue())))
                .orElseThrow(() -> new FailedException("no node responds; recovery needs at least one"));
        String pod = newest.getKey();
        long next = generation(newest.getValue()) + 1;
        return new RecoveryPlan(pod, Json.text(newest.getValue(), "clusterId"), next, describe(pod, next, rings));
    }

    private static String describe(String newest, long next, SortedMap<String, JsonNode> rings) {
        StringBuilder text = new StringBuilder();
        rings.forEach((pod, ring) ->
                text.append("%s: generation %d, entry %d applied%n".formatted(pod, generation(ring), applied(ring))));
        text.append("metadata voters that do not respond: %s%n".formatted(String.join(", ", silent(rings))));
        text.append("%s would start generation %d. Later metadata changes that only the missing voters have are lost;%n"
                .formatted(newest, next));
        text.append("nodes of the old generation are rejected until they have adopted the new one.%n".formatted());
        text.append("Shards may have moved since: start every node that still has its volume soon afterwards,%n"
                .formatted());
        text.append("so that it hands back the writes that only it holds. Declare the others lost.%n".formatted());
        return text.toString();
    }

    private static List<String> silent(SortedMap<String, JsonNode> rings) {
        TreeMap<String, String> names = new TreeMap<>();
        TreeSet<String> voters = new TreeSet<>();
        rings.values().forEach(ring -> {
            Json.items(ring, "nodes").forEach(node -> names.put(Json.text(node, "id"), Json.text(node, "name")));
            Json.items(ring, "voters").forEach(voter -> voters.add(voter.asText()));
        });
        return voters.stream()
                .map(voter -> names.getOrDefault(voter, voter))
                .filter(name -> !rings.containsKey(name))
                .toList();
    }

    private static long generation(JsonNode ring) {
        return ring.path("generation").asLong();
    }

    private static long applied(JsonNode ring) {
        return ring.path("applied").asLong();
    }
}
