package dev.kvorum.core.backup.catalogue;

import java.util.List;

/**
 * A manifest without its buckets and ranges, small enough to keep thousands.
 *
 * @param storedBytes of its own files, without those of its parents
 * @param keyIds each {@link StoredRange#keyId} once
 */
public record Summary(Heading heading, Contents contents, long storedBytes, List<String> keyIds, String clusterName) {

    public BackupRef ref() {
        return heading.ref();
    }

    /** Names the backup and its cluster for a person who must choose. */
    String description() {
        return ref().id() + " of " + (clusterName.isEmpty() ? ref().clusterId() : clusterName) + " (" + contents.keys()
                + " objects)";
    }
}
