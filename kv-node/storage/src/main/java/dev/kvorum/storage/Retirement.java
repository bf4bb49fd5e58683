package dev.kvorum.storage;

import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.util.Optional;

/** Lets the data directory of a retired node be reused by a new node. All methods block. */
public final class Retirement {
    private static final String MARK = "retired";

    private Retirement() {}

    /** Records durably that this node is retired. */
    public static void mark(NodeStorage storage) throws IOException {
        storage.putMeta(MARK, new byte[] {1});
    }

    public static boolean isMarked(NodeStorage storage) {
        return storage.getMeta(MARK) instanceof Read.Found;
    }

    /**
     * Closes the store, and opens an empty one under a new node id. The old store is kept as {@code store.former}
     * unless it is known to be empty. It still has objects if the cluster declared the node lost before its shards had
     * moved to other nodes.
     */
    public static Recovery startOver(StorageConfig config, NodeStorage retired) throws IOException {
        Scan first = retired.scan(0, StoredKey.SLOTS, Optional.empty(), new PageLimits(1, 1));
        retired.close();
        Recovery next = new Opening(config).openAsNewNode(retired.identity());
        if (next instanceof Recovery.Fresh(NodeStorage storage)
                && first instanceof Scan.Page page
                && page.entries().isEmpty()) {
            storage.upkeep().deleteFormer();
        }
        return next;
    }
}
