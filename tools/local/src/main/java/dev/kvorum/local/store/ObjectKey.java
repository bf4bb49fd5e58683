package dev.kvorum.local.store;

import java.util.Comparator;

/**
 * Identifies one object in the store.
 *
 * @param resource the qualified plural, such as {@code statefulsets.apps}
 * @param namespace "" for objects outside of namespaces
 */
public record ObjectKey(String resource, String namespace, String name) implements Comparable<ObjectKey> {

    private static final Comparator<ObjectKey> ORDER = Comparator.comparing(ObjectKey::resource)
            .thenComparing(ObjectKey::namespace)
            .thenComparing(ObjectKey::name);

    @Override
    public int compareTo(ObjectKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return resource + " " + (namespace.isEmpty() ? name : namespace + "/" + name);
    }
}
