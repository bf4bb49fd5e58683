package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.WriteOptions.Door;
import dev.kvorum.local.resources.ResourceType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The in-process Kubernetes client with which one local controller, or the kubelet, reads and writes objects. Resource
 * types are given by names such as {@code statefulsets.apps}. Looking up a type that is not defined finds no objects.
 *
 * @param objects all objects of the local cluster
 * @param name the controller's name, recorded as field manager and as source of events
 */
public record Agent(Objects objects, String name) {

    public List<ObjectNode> list(String resource) {
        return objects.store().list(resource, "");
    }

    public List<ObjectNode> list(String resource, String namespace) {
        return objects.store().list(resource, namespace);
    }

    public Optional<ObjectNode> find(String resource, String namespace, String name) {
        return objects.types().find(resource).flatMap(type -> objects.find(type, namespace, name));
    }

    public ObjectNode create(String resource, ObjectNode object) {
        return objects.create(type(resource), Meta.namespace(object), object, WriteOptions.by(name))
                .object();
    }

    /**
     * Updates a Kubernetes object with the given edit. Any change that the edit makes to {@code status} is ignored; use
     * {@link #editStatus} for that.
     */
    public void edit(String resource, ObjectNode object, Consumer<ObjectNode> edit) {
        updateIfChanged(type(resource), object, WriteOptions.by(name), edit);
    }

    public void removeFinalizer(String resource, ObjectNode object, String finalizer) {
        edit(resource, object, now -> {
            Meta.metadata(now)
                    .withArray("finalizers")
                    .removeIf(each -> each.asText().equals(finalizer));
        });
    }

    public void editStatus(String resource, ObjectNode object, Consumer<ObjectNode> edit) {
        updateIfChanged(type(resource), object, WriteOptions.by(name).through(Door.STATUS), edit);
    }

    /**
     * Controllers repeat their edits after every change of any object. Most edits change nothing, and are spared the
     * costly validation and tracking of field owners.
     */
    private void updateIfChanged(
            ResourceType type, ObjectNode object, WriteOptions options, Consumer<ObjectNode> edit) {
        objects.store().exclusively(() -> {
            ObjectNode before = objects.get(type, Meta.namespace(object), Meta.name(object));
            ObjectNode after = before.deepCopy();
            edit.accept(after);
            if (!Json.isSame(before, after)) {
                objects.update(type, Meta.namespace(object), Meta.name(object), options, now -> after);
            }
            return true;
        });
    }

    public void delete(String resource, ObjectNode object, DeleteOptions options) {
        objects.delete(type(resource), Meta.namespace(object), Meta.name(object), options);
    }

    public Instant now() {
        return objects.clock().instant();
    }

    /** Writes an event of type Normal. */
    public void reportNormal(JsonNode about, String reason, String message) {
        report(about, "Normal", reason, message);
    }

    /** Writes an event of type Warning. */
    public void reportWarning(JsonNode about, String reason, String message) {
        report(about, "Warning", reason, message);
    }

    /** Writes a Kubernetes Event. If the same event exists already, only its count and time change. */
    private void report(JsonNode about, String type, String reason, String message) {
        String namespace = Meta.namespace(about).isEmpty() ? "default" : Meta.namespace(about);
        int identity = (Meta.uid(about) + reason + message).hashCode();
        String eventName = Meta.name(about) + "." + Integer.toHexString(identity);
        String time = Meta.time(now());
        Optional<ObjectNode> earlier = find("events", namespace, eventName);
        if (earlier.isPresent()) {
            edit("events", earlier.get(), event -> {
                event.put("count", event.path("count").asInt() + 1).put("lastTimestamp", time);
            });
            return;
        }
        ObjectNode event = Json.object();
        event.putObject("metadata").put("name", eventName).put("namespace", namespace);
        event.set("involvedObject", reference(about));
        event.put("type", type).put("reason", reason).put("message", message);
        event.put("firstTimestamp", time).put("lastTimestamp", time).put("count", 1);
        event.putObject("source").put("component", name);
        event.put("reportingComponent", name).put("reportingInstance", "");
        create("events", event);
    }

    private static ObjectNode reference(JsonNode about) {
        return Json.object()
                .put("apiVersion", Json.text(about, "apiVersion"))
                .put("kind", Json.text(about, "kind"))
                .put("namespace", Meta.namespace(about))
                .put("name", Meta.name(about))
                .put("uid", Meta.uid(about));
    }

    private ResourceType type(String resource) {
        return objects.types().get(resource);
    }
}
