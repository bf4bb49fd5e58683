package dev.kvorum.local.ownership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A set of paths in an object. The steps of a path are spelled as in {@code fieldsV1}: {@code f:name} for a field,
 * {@code k:{"name":"x"}} for an item of a list by its keys, {@code v:"x"} for a value in a set. Immutable.
 */
record FieldSet(SortedSet<Path> paths) {

    static final FieldSet EMPTY = new FieldSet(new TreeSet<>());

    /** The path to one field of a Kubernetes object, as a list of steps from the object's root. */
    record Path(List<String> steps) implements Comparable<Path> {

        static final Path ROOT = new Path(List.of());

        Path then(String step) {
            List<String> longer = new ArrayList<>(steps);
            longer.add(step);
            return new Path(List.copyOf(longer));
        }

        /** Whether the path leads to a field that identifies an item of a list, such as the name of a container. */
        boolean isKeyOfItem() {
            if (steps.size() < 2 || !steps.get(steps.size() - 2).startsWith("k:")) {
                return false;
            }
            String item = steps.get(steps.size() - 2).substring(2);
            return Json.parseObject(item).has(steps.getLast().substring(2));
        }

        boolean startsWith(Path other) {
            return steps.size() >= other.steps.size()
                    && steps.subList(0, other.steps.size()).equals(other.steps);
        }

        @Override
        public int compareTo(Path other) {
            for (int at = 0; at < Math.min(steps.size(), other.steps.size()); at++) {
                int order = steps.get(at).compareTo(other.steps.get(at));
                if (order != 0) {
                    return order;
                }
            }
            return Integer.compare(steps.size(), other.steps.size());
        }

        /** The path as conflict messages spell it: {@code .spec.containers[name="a"].image}. */
        @Override
        public String toString() {
            StringBuilder text = new StringBuilder();
            for (String step : steps) {
                if (step.startsWith("f:")) {
                    text.append('.').append(step, 2, step.length());
                } else if (step.startsWith("k:")) {
                    List<String> keys = new ArrayList<>();
                    Json.parseObject(step.substring(2)).forEachEntry((key, value) -> keys.add(key + "=" + value));
                    text.append('[').append(String.join(",", keys)).append(']');
                } else {
                    text.append("[=").append(step, 2, step.length()).append(']');
                }
            }
            return text.toString();
        }
    }

    /**
     * The paths that a client owns after writing this value: every leaf field, and every item of a list that
     * server-side apply merges item by item.
     */
    static FieldSet of(Schema schema, JsonNode value) {
        SortedSet<Path> paths = new TreeSet<>();
        collect(schema, value, Path.ROOT, paths);
        return new FieldSet(paths);
    }

    private static void collect(Schema schema, JsonNode value, Path path, SortedSet<Path> paths) {
        if (Steps.isLeaf(schema, value)) {
            paths.add(path);
        } else if (value.isObject()) {
            value.forEachEntry(
                    (name, field) -> collect(schema.fieldOrAnything(name), field, path.then("f:" + name), paths));
        } else {
            for (JsonNode item : value) {
                Path place = path.then(Steps.of(schema, item));
                paths.add(place);
                if (schema.listType() == Schema.ListType.MAP) {
                    collect(schema.items(), item, place, paths);
                }
            }
        }
    }

    boolean isEmpty() {
        return paths.isEmpty();
    }

    boolean contains(Path path) {
        return paths.contains(path);
    }

    /** Whether the set contains this path, or a path to something inside the value at this path. */
    boolean reachesInto(Path path) {
        return paths.stream().anyMatch(other -> other.startsWith(path));
    }

    FieldSet plus(FieldSet other) {
        SortedSet<Path> all = new TreeSet<>(paths);
        all.addAll(other.paths);
        return new FieldSet(all);
    }

    FieldSet minus(FieldSet other) {
        SortedSet<Path> rest = new TreeSet<>(paths);
        rest.removeAll(other.paths);
        return new FieldSet(rest);
    }

    /** Those paths of this set that exist in the given value. */
    FieldSet within(Schema schema, JsonNode value) {
        SortedSet<Path> there = new TreeSet<>(paths);
        there.removeIf(path -> Steps.find(schema, value, path).isMissingNode());
        return new FieldSet(there);
    }

    static FieldSet parse(JsonNode fieldsV1) {
        SortedSet<Path> paths = new TreeSet<>();
        parse(fieldsV1, Path.ROOT, paths);
        return new FieldSet(paths);
    }

    private static void parse(JsonNode node, Path path, SortedSet<Path> paths) {
        if (node.isEmpty() && !path.steps().isEmpty()) {
            paths.add(path);
        }
        node.properties().forEach(e -> {
            if (e.getKey().equals(".")) {
                paths.add(path);
            } else {
                parse(e.getValue(), path.then(e.getKey()), paths);
            }
        });
    }

    ObjectNode toJson() {
        ObjectNode root = Json.object();
        for (Path path : paths) {
            Json.child(root, path.steps().toArray(String[]::new));
        }
        for (Path path : paths) {
            ObjectNode there = Json.child(root, path.steps().toArray(String[]::new));
            if (!there.isEmpty()) {
                there.putObject(".");
            }
        }
        return root;
    }
}
