package dev.kvorum.local.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.local.objects.Meta;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives each pod of a KVCluster the loopback address 127.C.Z.O. C is the number of the KVCluster, Z the number of the
 * pod's zone by its position in the spec, O the pod's ordinal + 1. The numbers are stored in a file, so an address
 * stays the same after a restart. The number of a deleted KVCluster is used again.
 */
final class Addresses {

    private static final int HIGHEST = 254;

    private final Agent agent;
    private final Path file;
    private final ObjectNode numbers;

    Addresses(Agent agent, Path file) {
        this.agent = agent;
        this.file = file;
        this.numbers = load(file);
    }

    /**
     * The address of the StatefulSet's pod with this ordinal; empty if the StatefulSet does not belong to a KVCluster.
     */
    synchronized Optional<String> of(JsonNode set, int ordinal) {
        return clusterOf(set)
                .filter(cluster -> ordinal < HIGHEST)
                .flatMap(cluster -> zoneOf(cluster, set).map(zone -> {
                    ObjectNode entry = entry(cluster);
                    return "127." + entry.path("number").asInt() + "." + zoneNumber(cluster, entry, zone) + "."
                            + (ordinal + 1);
                }));
    }

    private Optional<ObjectNode> clusterOf(JsonNode set) {
        return Json.items(set, "metadata", "ownerReferences").stream()
                .filter(owner -> Json.text(owner, "kind").equals("KVCluster"))
                .findFirst()
                .flatMap(owner -> agent.find("kvclusters.kvorum.dev", Meta.namespace(set), Json.text(owner, "name")));
    }

    private static Optional<String> zoneOf(JsonNode cluster, JsonNode set) {
        String prefix = Meta.name(cluster) + "-";
        String name = Meta.name(set);
        return name.startsWith(prefix) ? Optional.of(name.substring(prefix.length())) : Optional.empty();
    }

    private ObjectNode entry(JsonNode cluster) {
        String key = Meta.place(cluster);
        if (numbers.get(key) instanceof ObjectNode entry) {
            return entry;
        }
        Set<String> alive = new TreeSet<>();
        agent.list("kvclusters.kvorum.dev").forEach(other -> alive.add(Meta.place(other)));
        numbers.retain(alive);
        Set<Integer> taken = new TreeSet<>();
        numbers.forEach(other -> taken.add(other.path("number").asInt()));
        ObjectNode entry = numbers.putObject(key).put("number", firstFree(1, taken));
        save();
        return entry;
    }

    private int zoneNumber(JsonNode cluster, ObjectNode entry, String zone) {
        ObjectNode zones = Json.child(entry, "zones");
        if (!zones.has(zone)) {
            List<String> names = Json.items(cluster, "spec", "zones").stream()
                    .map(node -> Json.text(node, "name"))
                    .toList();
            Set<Integer> taken = new TreeSet<>();
            zones.forEach(number -> taken.add(number.asInt()));
            int place = Math.max(0, names.indexOf(zone)) + 1;
            zones.put(zone, taken.contains(place) ? firstFree(names.size() + 1, taken) : place);
            save();
        }
        return zones.path(zone).asInt();
    }

    private static int firstFree(int from, Set<Integer> taken) {
        for (int number = from; number <= HIGHEST; number++) {
            if (!taken.contains(number)) {
                return number;
            }
        }
        throw new IllegalStateException("all loopback networks 127.1 to 127.254 are taken");
    }

    private static ObjectNode load(Path file) {
        try {
            return Files.exists(file) ? Json.parseObject(Files.readString(file)) : Json.object();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private void save() {
        try {
            Path next = file.resolveSibling(file.getFileName() + ".next");
            Files.writeString(next, numbers.toPrettyString());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
