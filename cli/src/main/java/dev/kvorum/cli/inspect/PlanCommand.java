package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Previews a ring change. */
@Command(name = "plan", description = "Preview the shard moves that a change of nodes would cause. Changes nothing.")
public final class PlanCommand extends Subcommand implements Runnable {

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Plan for N nodes, spread evenly over the current zones.")
    @Nullable
    Integer replicas;

    @Parameters(paramLabel = "NODE[=WEIGHT]", description = "Plan for exactly these nodes.")
    List<String> named = new ArrayList<>();

    @Override
    public void run() {
        if (replicas != null && !named.isEmpty()) {
            throw new MisuseException("give either --replicas or nodes; a KVCluster is named with -c");
        } else if (replicas != null && (replicas < 1 || replicas > 999)) {
            throw new MisuseException("--replicas must be from 1 to 999");
        } else if (!named.stream().allMatch(word -> word.matches("[^-=][^=]*(=[0-9]{1,4})?"))) {
            throw new MisuseException("a node is given as NAME or NAME=WEIGHT");
        }
        JsonNode target = target(Json.items(connection().admin("transitions"), "owners"));
        Answer plan = connection().send(Request.admin("POST", "ring/plans").body(target));
        terminal().show(plan.json(), ChangeTables::plan);
    }

    JsonNode target(List<JsonNode> owners) {
        if (owners.isEmpty()) {
            throw new FailedException("the cluster is not bootstrapped yet; see kvorum status");
        }
        ObjectNode target = Json.object();
        ArrayNode nodes = target.putArray("nodes");
        for (String word : named) {
            String[] parts = word.split("=", 2);
            nodes.addObject().put("name", parts[0]).put("weight", parts.length == 2 ? Integer.valueOf(parts[1]) : null);
        }
        if (named.isEmpty()) {
            spread(replicas == null ? owners.size() : replicas, owners, nodes);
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
        if (models.stream().map(PlanCommand::stem).distinct().count() < models.size()) {
            spreadByHand(replicas, owners, models, nodes);
            return;
        }
        for (int number = 0; number < replicas; number++) {
            JsonNode model = models.get(number % models.size());
            String name = stem(model) + number / models.size();
            nodes.addObject()
                    .put("name", name)
                    .put("zone", Json.text(model, "zone"))
                    .put("weight", model.path("weight").asInt(1));
        }
    }

    /** Where names do not tell the zone, each zone keeps its first nodes, and new ones are named after the zone. */
    private static void spreadByHand(int replicas, List<JsonNode> owners, List<JsonNode> models, ArrayNode nodes) {
        for (int number = 0; number < replicas; number++) {
            JsonNode model = models.get(number % models.size());
            String zone = Json.text(model, "zone");
            int place = number / models.size();
            nodes.add(owners.stream()
                    .filter(owner -> Json.text(owner, "zone").equals(zone))
                    .sorted(Comparator.comparing(owner -> Json.text(owner, "name")))
                    .skip(place)
                    .findFirst()
                    .orElseGet(() -> Json.object()
                            .put("name", "new-" + zone + "-" + place)
                            .put("zone", zone)
                            .put("weight", model.path("weight").asInt(1))));
        }
    }

    private static String stem(JsonNode node) {
        return Json.text(node, "name").replaceFirst("[0-9]+$", "");
    }
}
