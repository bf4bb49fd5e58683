package dev.kvorum.local.resources;

/** A version of an API group, such as {@code apps/v1}. The name of the core group is "". */
public record GroupVersion(String group, String version) implements Comparable<GroupVersion> {

    /** The path of this version: {@code api/v1} or {@code apis/apps/v1}. */
    public String path() {
        return (group.isEmpty() ? "api/" : "apis/") + this;
    }

    @Override
    public int compareTo(GroupVersion other) {
        int byGroup = group.compareTo(other.group);
        return byGroup != 0 ? byGroup : version.compareTo(other.version);
    }

    /** The text that objects have in their field {@code apiVersion}. */
    @Override
    public String toString() {
        return group.isEmpty() ? version : group + "/" + version;
    }
}
