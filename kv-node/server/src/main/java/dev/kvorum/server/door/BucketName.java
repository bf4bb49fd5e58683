package dev.kvorum.server.door;

import dev.kvorum.core.ring.BucketSettings;

/**
 * How a client names a bucket: {@code name}, or {@code name:n} for a database of a Redis bucket.
 *
 * @param bucket what permissions refer to. It keeps a suffix that is no database number, and then names no bucket
 * @param database {@link BucketSettings#NO_DATABASE} if none is named
 */
public record BucketName(String bucket, int database) {

    public static BucketName parse(String text) {
        int colon = text.indexOf(':');
        String suffix = colon < 0 ? "" : text.substring(colon + 1);
        return !suffix.isEmpty() && suffix.matches("[0-9]|1[0-5]")
                ? new BucketName(text.substring(0, colon), Integer.parseInt(suffix))
                : new BucketName(text, BucketSettings.NO_DATABASE);
    }

    /** What a client can do if this name is unknown; {@code otherwise} if it has no suffix. */
    public String remedy(String otherwise) {
        return toString().contains(":")
                ? "only a bucket with redis: true has databases, which are name:0 to name:15"
                : otherwise;
    }

    @Override
    public String toString() {
        return database == BucketSettings.NO_DATABASE ? bucket : bucket + ':' + database;
    }
}
