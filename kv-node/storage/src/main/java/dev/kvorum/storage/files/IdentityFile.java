package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file with the ids of a node and its volume, in one checksummed sector. It also contains the number of the format
 * in which the whole volume is written. A release that writes what older ones would misread raises the number, and
 * those then refuse the volume.
 */
public final class IdentityFile {

    /** The format in which the authority's state may describe shards that are moving between nodes. */
    public static final int RING_CHANGES = 2;

    /** The format that may also hold staged writes and ingested files. */
    public static final int STREAMS = 3;

    /** The format of a cluster that may have users or closed doors, which an older release would open. */
    public static final int SECURITY = 4;

    /** The format that may hold leader buckets with their promises and journals, and objects with receipts. */
    public static final int LEADERS = 5;

    /** The format that may hold collections with their pages, and buckets with traits such as one slot. */
    public static final int REDIS = 6;

    /** The format that may hold the authority's record of backups, or a cluster that is founded from one. */
    public static final int BACKUPS = 7;

    /** The format that may hold deleted buckets. */
    public static final int BUCKET_DELETION = 8;

    /** The format that may hold journals in several notes, longer keys, larger values, and buckets with eviction. */
    public static final int LARGE_DATA = 9;

    /** The format that may hold strings in chunks. */
    public static final int CHUNKED_STRINGS = 10;

    /** The format that may hold consumer groups, expiries of hash fields, and sets of Redis databases. */
    public static final int EXTENDED_COMMANDS = 11;

    /** The format that may hold buckets with crossSlot, and their intents and decisions in the journals. */
    public static final int CROSS_SLOT = 12;

    /** The format whose journals may hold large replies, which an older release would take for decisions. */
    public static final int LARGE_REPLIES = 13;

    /** The format that may hold Redis buckets with crossSlot, keys in their databases, and marks in journals. */
    public static final int SHARDED_DATABASES = 14;

    /** The format that may hold the heads of renewed objects, and renewals in journals. */
    public static final int RENEWALS = 15;

    /** The authority's state may have a change log, and journals and votes may name its intervals. */
    public static final int CHANGE_LOG = 16;

    /** The format of feature level 23, whose authority may have private buckets. */
    public static final int PRIVATE_BUCKETS = 17;

    /** The newest format of the volume that this release knows. */
    public static final int FORMAT = PRIVATE_BUCKETS;

    /** The format of a new volume. It is raised only when the cluster uses features that need a later one. */
    private static final int FIRST = 1;

    /**
     * The format number that is read from files of the first release, which wrote none and left zeros in its place. It
     * counts as format 1.
     */
    private static final int NONE = 0;

    private static final long MAGIC = 0x6b766f72756d6964L;

    private IdentityFile() {}

    /** Writes the identity, and keeps the format that the file has. */
    public static void write(Path file, Identity identity) throws IOException {
        write(file, identity, format(file));
    }

    /** Writes the identity together with this format number of the volume. */
    public static void write(Path file, Identity identity, int format) throws IOException {
        ByteBuffer sector = Sector.begin(MAGIC);
        identity.write(sector);
        DurableFiles.replaceSector(file, Sector.seal(sector.putInt(format)));
    }

    /** Reads the node's id and name, and the volume id; empty when the file is missing or damaged. */
    public static Optional<Identity> read(Path file) throws IOException {
        return DurableFiles.read(file)
                .flatMap(bytes -> Sector.open(ByteBuffer.wrap(bytes), MAGIC))
                .map(Identity::read);
    }

    /**
     * The format number of the volume. If the file is missing or damaged, returns format 1, so that the open goes on
     * and {@link #read} reports the damage.
     */
    public static int format(Path file) throws IOException {
        return DurableFiles.read(file)
                .flatMap(bytes -> Sector.open(ByteBuffer.wrap(bytes), MAGIC))
                .map(IdentityFile::readFormat)
                .orElse(FIRST);
    }

    private static int readFormat(ByteBuffer sector) {
        Identity.read(sector);
        int format = sector.getInt();
        return format == NONE ? FIRST : format;
    }
}
