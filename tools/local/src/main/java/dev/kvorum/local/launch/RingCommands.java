package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.launch.command.Command;
import dev.kvorum.local.launch.command.FailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * The commands {@code ./kvorum plan} and {@code ./kvorum transitions}, which preview, show and cancel a ring change.
 */
record RingCommands(NodeDoor door) {
    private static final Duration LOOK = Duration.ofSeconds(1);

    int plan(Command.Plan asked) throws FailedException, IOException, InterruptedException {
        JsonNode target = target(asked, Json.items(door.get("transitions"), "owners"));
        return NodeDoor.print(door.send("POST", "ring/plans", target.toString()), asked.output(), ChangeTables::plan);
    }

    static JsonNode target(Command.Plan asked, List<JsonNode> owners) throws FailedException {
        if (owners.isEmpty()) {
            throw new FailedException("the nodes have no ring yet: ./kvorum status says what runs");
        }
        ObjectNode target = Json.object();
        ArrayNode nodes = target.putArray("nodes");
        for (String word : asked.nodes()) {
            String[] parts = word.split("=", 2);
            nodes.addObject().put("name", parts[0]).put("weight", parts.length == 2 ? Integer.valueOf(parts[1]) : null);
        }
        if (asked.nodes().isEmpty()) {
            spread(asked.replicas() == 0 ? owners.size() : asked.replicas(), owners, nodes);
        }
        return target;
    }

    /**
     * Lists the nodes that the cluster would have at the size {@code replicas}. They are assigned to the present zones
     * round-robin, and named as their pods would be.
     */
    private static void spread(int replicas, List<JsonNode> owners, ArrayNode nodes) {
        TreeMap<String, JsonNode> byZone = new TreeMap<>();
        owners.forEach(owner -> byZone.put(Json.text(owner, "zone"), owner));
        List<JsonNode> models = List.copyOf(byZone.values());
        if (replicas == owners.size()) {
            nodes.addAll(owners);
            return;
        }
        for (int number = 0; number < replicas; number++) {
            JsonNode model = models.get(number % models.size());
            String name = Json.text(model, "name").replaceFirst("[0-9]+$", "") + number / models.size();
            nodes.addObject()
                    .put("name", name)
                    .put("zone", Json.text(model, "zone"))
                    .put("weight", model.path("weight").asInt(1));
        }
    }

    int transitions(Command.Transitions asked) throws FailedException, IOException, InterruptedException {
        return switch (asked.action()) {
            case SHOW -> {
                JsonNode ring = door.get("ring");
                yield door.print("transitions", asked.output(), now -> ChangeTables.transitions(now, ring));
            }
            case HISTORY -> door.print("ring/changes", asked.output(), ChangeTables::history);
            case WATCH -> watch(asked.output());
            case CANCEL -> cancel(asked.output());
        };
    }

    private int watch(Command.Output output) throws FailedException, IOException, InterruptedException {
        while (true) {
            JsonNode now = door.get("transitions");
            NodeDoor.print(now, output, ChangeTables::progress);
            if (!now.hasNonNull("change")) {
                return 0;
            }
            Thread.sleep(LOOK);
        }
    }

    private int cancel(Command.Output output) throws FailedException, IOException, InterruptedException {
        JsonNode now = door.get("transitions");
        if (!now.hasNonNull("change")) {
            throw new FailedException("no ring change is running");
        }
        String id = Json.text(now, "change", "id");
        return NodeDoor.print(
                door.send("DELETE", "ring/changes/" + id, ""),
                output,
                back -> "Change %s is cancelled; change %s leads back.%n".formatted(id, Json.text(back, "id"))
                        + "Set the KVCluster back too, or the operator asks for its size again.%n".formatted());
    }
}
