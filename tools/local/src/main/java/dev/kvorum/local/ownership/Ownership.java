package dev.kvorum.local.ownership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.ownership.FieldSet.Path;
import dev.kvorum.local.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps {@code managedFields} of objects up to date, and merges server-side applies into them. There is one instance
 * for each kind; stateless.
 */
public final class Ownership {

    /** The result of a server-side apply. */
    public sealed interface Applied {

        /** The merged object. It is not validated yet. */
        record Merged(ObjectNode object) implements Applied {}

        /** The apply is refused: it would change fields that others have set, and was not forced. */
        record Conflicts(List<Conflict> conflicts) implements Applied {}
    }

    /** Whether an apply may change fields that other writers have set. */
    public enum Force {
        NO,
        YES
    }

    private static final List<String> SYSTEM_METADATA = List.of(
            "name",
            "namespace",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "managedFields",
            "selfLink",
            "generateName");

    private final Schema schema;

    /**
     * Tracks which client has set which field, for server-side apply, in the objects of one Kubernetes kind.
     *
     * @param schema of the kind
     * @param metadata schema of the metadata, which is the same for all kinds
     */
    public Ownership(Schema schema, Schema metadata) {
        ObjectNode form = schema.node().deepCopy();
        Json.child(form, "properties").set("metadata", metadata.node());
        Map<String, ObjectNode> definitions = new TreeMap<>(schema.definitions());
        definitions.putAll(metadata.definitions());
        this.schema = new Schema(form, definitions);
    }

    /**
     * Records in the metadata of the new object which fields the writer has changed. {@code before} is an empty object
     * if the object did not exist.
     */
    public void noteUpdate(Writer writer, ObjectNode before, ObjectNode after, String time) {
        ManagedFields managed = ManagedFields.of(after);
        JsonNode old = owned(before);
        JsonNode now = owned(after);
        FieldSet changed = changes(old, now);
        FieldSet gone = FieldSet.of(schema, old).minus(FieldSet.of(schema, now));
        managed.takeFromOthers(writer, changed.plus(gone));
        managed.set(writer, managed.of(writer).plus(changed).minus(gone).within(schema, now), time);
        managed.writeTo(after);
    }

    /**
     * Merges the fields that a writer applies into the live object. {@code live} is an empty object if the object does
     * not exist.
     */
    public Applied apply(Writer writer, ObjectNode live, ObjectNode config, Force force, String time) {
        ObjectNode wanted = owned(config);
        FieldSet applied = FieldSet.of(schema, wanted);
        ManagedFields managed = ManagedFields.of(live);
        List<Conflict> conflicts = conflicts(writer, managed, live, wanted, applied);
        if (!conflicts.isEmpty() && force == Force.NO) {
            return new Applied.Conflicts(conflicts);
        }
        ObjectNode merged = live.deepCopy();
        Merge.into(schema, merged, wanted);
        managed.takeFromOthers(writer, changes(owned(live), owned(merged)));
        removeDropped(managed.of(writer).minus(applied), managed.others(writer), merged);
        managed.set(writer, applied, time);
        managed.writeTo(merged);
        return new Applied.Merged(merged);
    }

    private List<Conflict> conflicts(
            Writer writer, ManagedFields managed, ObjectNode live, ObjectNode wanted, FieldSet applied) {
        List<Conflict> conflicts = new ArrayList<>();
        managed.others(writer).forEach((other, fields) -> {
            for (Path path : fields.paths()) {
                JsonNode theirs = Steps.find(schema, live, path);
                boolean differs = !theirs.isMissingNode()
                        && !theirs.isObject()
                        && !Steps.find(schema, wanted, path).equals(theirs);
                if (applied.contains(path) && differs) {
                    conflicts.add(new Conflict(path.toString(), other.manager(), other.apiVersion()));
                }
            }
        });
        return conflicts;
    }

    /**
     * Removes the fields that a client set in its previous server-side apply but omits in this one, unless another
     * client owns them too. A field that identifies a list item, such as a container's name, is removed only together
     * with the whole item. Otherwise the item could no longer be found.
     */
    private void removeDropped(FieldSet dropped, Map<Writer, FieldSet> others, ObjectNode merged) {
        for (Path path : dropped.paths()) {
            boolean ownedElsewhere = others.values().stream().anyMatch(fields -> fields.reachesInto(path));
            if (!ownedElsewhere && !path.isKeyOfItem()) {
                Steps.remove(schema, merged, path);
            }
        }
    }

    /** The paths at which the new object differs from the old one. Removed fields do not count. */
    private FieldSet changes(JsonNode before, JsonNode after) {
        SortedSet<Path> changed = new TreeSet<>();
        for (Path path : FieldSet.of(schema, after).paths()) {
            JsonNode old = Steps.find(schema, before, path);
            JsonNode now = Steps.find(schema, after, path);
            boolean isItem =
                    now.isObject() && !now.isEmpty() && !path.steps().getLast().startsWith("f:");
            if (isItem ? old.isMissingNode() : !now.equals(old)) {
                changed.add(path);
            }
        }
        return new FieldSet(changed);
    }

    /** The part of an object whose fields can have owners. Some metadata, such as the uid, is not part of it. */
    private static ObjectNode owned(ObjectNode object) {
        ObjectNode rest = object.deepCopy();
        rest.remove(List.of("apiVersion", "kind"));
        if (rest.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(SYSTEM_METADATA);
            if (metadata.isEmpty()) {
                rest.remove("metadata");
            }
        }
        dropNulls(rest);
        return rest;
    }

    private static void dropNulls(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.removeNulls();
        }
        if (!(node instanceof ArrayNode)) {
            node.forEach(Ownership::dropNulls);
        }
    }
}
