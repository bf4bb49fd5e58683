package dev.kvorum.core.backup.catalogue;

import java.util.List;

/**
 * A manifest without its buckets and ranges, small enough to keep thousands.
 *
 * @param storedBytes of its own files, without those of its parents
 * @param keyIds each {@link StoredRange#keyId} once
 */
public record Summary(Heading heading, Contents contents, long storedBytes, List<String> keyIds) {

    public BackupRef ref() {
        return heading.ref();
    }
}
