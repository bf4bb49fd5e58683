package dev.kvorum.local.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.schema.BuiltinSchemas;
import dev.kvorum.local.schema.Schema;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * All resource types that the API server serves at the moment. May be read from any thread. Custom types are added and
 * removed only under the lock of the object store.
 */
public final class ResourceTypes {

    private final BuiltinSchemas schemas = new BuiltinSchemas();
    private final Schema objectMeta = schemas.objectMeta();
    private final SortedMap<String, ResourceType> byName = new ConcurrentSkipListMap<>();

    public ResourceTypes() {
        BuiltinTypes.all(schemas).forEach(type -> byName.put(type.qualifiedName(), type));
    }

    /**
     * Serves the resource type that a CustomResourceDefinition defines. If an earlier version of the definition is
     * served, it is replaced.
     *
     * @throws dev.kvorum.local.cel.InvalidRuleException if a validation rule does not compile
     */
    public void define(ObjectNode definition) {
        ResourceType type = CustomTypes.of(definition);
        byName.put(type.qualifiedName(), type);
    }

    /** Throws if the type of this CustomResourceDefinition could not be served. Does not serve it yet. */
    public void tryDefine(ObjectNode definition) {
        CustomTypes.of(definition);
    }

    /** Stops serving the custom resource type with this name, {@code plural.group}. */
    public void remove(String qualifiedName) {
        byName.remove(qualifiedName);
    }

    public Collection<ResourceType> all() {
        return List.copyOf(byName.values());
    }

    public NavigableSet<GroupVersion> groupVersions() {
        NavigableSet<GroupVersion> versions = new TreeSet<>();
        byName.values().forEach(type -> versions.add(type.groupVersion()));
        return versions;
    }

    public List<ResourceType> in(GroupVersion version) {
        return byName.values().stream()
                .filter(type -> type.groupVersion().equals(version))
                .toList();
    }

    public Optional<ResourceType> find(GroupVersion version, String plural) {
        return in(version).stream().filter(type -> type.plural().equals(plural)).findFirst();
    }

    /**
     * The resource type with this name, such as {@code statefulsets.apps}. Throws if the API server does not serve it,
     * which cannot happen for a built-in type.
     */
    public ResourceType get(String qualifiedName) {
        return find(qualifiedName).orElseThrow(() -> new IllegalArgumentException(qualifiedName + " is not served"));
    }

    public Optional<ResourceType> find(String qualifiedName) {
        return Optional.ofNullable(byName.get(qualifiedName));
    }

    public Schema objectMeta() {
        return objectMeta;
    }

    public BuiltinSchemas schemas() {
        return schemas;
    }
}
