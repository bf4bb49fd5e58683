package dev.kvorum.storage.commit;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * A column family of the node's database. Each has its own memtable and files, and all share one log. All of them exist
 * from the first start on.
 */
public enum Family {
    /** The clients' keys with their values and versions, sorted by slot, bucket and key. */
    DATA,
    /** The notes: hints, horizons and the marks of strays. */
    HINTS,
    /** Log entries, votes and applied state of Raft groups. */
    RAFT,
    /** Metadata about the node and its cluster, and the commit number. */
    META,
    /** The hash tree that replicas compare in the background. */
    TREE,

    /** The heads of renewed objects, under the same keys. This is RocksDB's default family, which every volume has. */
    HEADS;

    /** Whether this release knows a RocksDB column family of that name. */
    public static boolean isKnown(byte[] name) {
        return Arrays.stream(values()).anyMatch(family -> Arrays.equals(family.nameBytes(), name));
    }

    /** The family's name inside RocksDB, as bytes. */
    public byte[] nameBytes() {
        String name = this == HEADS ? "default" : name().toLowerCase(Locale.ROOT);
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
