package dev.kvorum.local.resources;

/** Whether a resource type is built in or custom. Some rules of the API differ between the two. */
public enum Origin {
    /** The type is part of Kubernetes. Its objects can be changed by a strategic merge patch. */
    BUILT_IN,
    /**
     * The type comes from a CustomResourceDefinition. An update of its objects must name the resourceVersion on which
     * it is based.
     */
    CUSTOM
}
