package dev.kvorum.local.api;

import dev.kvorum.local.resources.ResourceType;

/** The object that a request names. The namespace is "" for objects outside of namespaces. */
record Target(ResourceType type, String namespace, String name) {}
