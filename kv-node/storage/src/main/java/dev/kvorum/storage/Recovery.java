package dev.kvorum.storage;

import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.Identity;
import java.util.Optional;

/**
 * The result of opening a data directory: whether it still holds everything that was ever acknowledged. Only {@link
 * Fresh}, {@link Clean} and {@link AfterKernelRestart} carry a storage; with the others every file was left as it was.
 */
public sealed interface Recovery {

    /** An empty store, in an empty directory or after {@link NodeStorage#openAnew}. */
    record Fresh(NodeStorage storage) implements Recovery {}

    /**
     * The store holds every write that it has acknowledged since it was created. Normally the node may vote at once.
     * The exception is a store that began empty, as after a loss of data, which the cluster has yet to learn
     * ({@link NodeStorage#arrival}). It still lacks its shards' older data.
     */
    record Clean(NodeStorage storage) implements Recovery {}

    /**
     * Writes that were acknowledged without a sync may be lost. The kernel restarted, the file system was mounted
     * again, or the files do not agree on where the log ended. Everything known to have been synced is there.
     *
     * <p>The node may store and acknowledge writes. It must not vote on a shard until it has fetched the missing writes
     * from N−W+1 other replicas. When all shards have caught up, the server calls {@link NodeStorage#merged}.
     *
     * @param reached number of the last write batch in the log
     * @param synced number of the last batch known to have been synced, never above {@code reached}
     */
    record AfterKernelRestart(NodeStorage storage, long reached, long synced) implements Recovery {}

    /**
     * Acknowledged data are missing or damaged. The node must not serve reads or acknowledge writes from this volume;
     * no file in it was changed.
     *
     * @param damage the file and what is wrong with it
     * @param identity the ids of the volume and its node, as far as the files still tell; of several node ids, the one
     *     assigned last
     */
    record Amnesia(Damage damage, Optional<Identity> identity) implements Recovery {}

    /**
     * The open was refused because the node was set up wrongly, or because a newer release wrote the volume. A person
     * has to correct that.
     *
     * @param why a sentence for that person
     */
    record Refused(String why) implements Recovery {}

    /**
     * The data directory cannot be used now although no damage was found, for example because the disk is full or
     * returns I/O errors. A later try may succeed.
     *
     * @param why a sentence for the log
     */
    record Unavailable(String why) implements Recovery {}
}
