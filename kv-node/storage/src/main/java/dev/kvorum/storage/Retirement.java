package dev.kvorum.storage;

import java.io.IOException;
import java.util.Optional;

/** Lets the volume of a retired node serve a new node. All methods block. */
public final class Retirement {
    private static final String MARK = "retired";

    private Retirement() {}

    /** Records durably that the cluster has retired the node of this volume. */
    public static void mark(NodeStorage storage) throws IOException {
        storage.putMeta(MARK, new byte[] {1});
    }

    public static boolean isMarked(NodeStorage storage) {
        return storage.getMeta(MARK) instanceof Read.Found;
    }

    /**
     * Closes the store, and opens an empty one under a new node id. If the node was declared lost before it could hand
     * its objects over, the old store stays as {@code store.former}.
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
