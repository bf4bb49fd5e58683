package dev.kvorum.local.resources;

import dev.kvorum.local.cel.Rules;
import dev.kvorum.local.schema.Schema;

/** A resource type that the API serves, such as StatefulSets. Each is served in one version only. */
public record ResourceType(GroupVersion groupVersion, Names names, Scope scope, Shape shape, Features features) {

    /** Whether objects of this type live in a namespace. */
    public enum Scope {
        NAMESPACED,
        CLUSTER
    }

    /** The schema and the CEL rules that objects of this type must satisfy. */
    public record Shape(Origin origin, Schema schema, Rules rules) {}

    public String group() {
        return groupVersion.group();
    }

    public String plural() {
        return names.plural();
    }

    public String kind() {
        return names.kind();
    }

    public Schema schema() {
        return shape.schema();
    }

    public boolean isNamespaced() {
        return scope == Scope.NAMESPACED;
    }

    public boolean isCustom() {
        return shape.origin() == Origin.CUSTOM;
    }

    public boolean hasStatus() {
        return features.status() == Features.Status.SUBRESOURCE;
    }

    /**
     * The plural name with the API group, such as {@code statefulsets.apps}. It identifies the resource type in this
     * module's code and in error messages.
     */
    public String qualifiedName() {
        return group().isEmpty() ? plural() : plural() + "." + group();
    }

    @Override
    public String toString() {
        return qualifiedName();
    }
}
