package dev.kvorum.server.door;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets an empty node find a backup and load its shards of it. Each call returns at once. It replaces the work before
 * it, unless it repeats that. Work that fails is tried again by itself. For any thread.
 */
public interface RestoreControl {

    /** Finds the backup in the store. The name only comes back in the status. */
    void search(String name, BackupChoice choice);

    /** Loads this node's shards of the document's origin, and deletes any others. */
    void load(String name, Bootstrap document);

    Status status();

    /** How far the work is. */
    enum Phase {
        IDLE,
        SEARCHING,
        FOUND,
        /** The store has no backup, and the choice allows that. */
        NONE,
        LOADING,
        LOADED
    }

    /**
     * The state of the last work that was asked for.
     *
     * @param buckets those of the backup that was found, or of the document that is loaded
     * @param percent of this node's shards that are loaded
     * @param loadedAtMs by this node's wall clock; 0 before
     * @param cause why the last attempt failed; null once the work has gone on
     */
    record Status(
            String name,
            Phase phase,
            Bootstrap.@Nullable Origin origin,
            List<BucketSettings> buckets,
            int percent,
            long loadedAtMs,
            @Nullable BackupFailure cause) {

        public static final Status IDLE = new Status("", Phase.IDLE, null, List.of(), 0, 0, null);

        public Status failed(BackupFailure why) {
            return new Status(name, phase, origin, buckets, percent, loadedAtMs, why);
        }
    }
}
