package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file with the volume's identity: one checksummed sector, which also contains the number of the format in which
 * the whole store is written. A release that changes the format so that older ones would misread it raises the number,
 * and those then refuse the volume.
 */
public final class IdentityFile {

    /**
     * The newest format of the data directory that this release knows. Unlike in format 1, the cluster's metadata in it
     * may describe shards that are moving between nodes.
     */
    public static final int FORMAT = 2;

    /** The format of a new volume, which stays until the cluster uses features that need a later one. */
    private static final int FIRST = 1;

    /** What a volume of the first release has in place of a number. It counts as format 1. */
    private static final int NONE = 0;

    private static final long MAGIC = 0x6b766f72756d6964L;

    private IdentityFile() {}

    /** Writes the identity, and keeps the format that the file has. */
    public static void write(Path file, Identity identity) throws IOException {
        write(file, identity, format(file));
    }

    /** Writes the file as a release with this format would. */
    public static void write(Path file, Identity identity, int format) throws IOException {
        ByteBuffer sector = Sector.begin(MAGIC);
        identity.write(sector);
        DurableFiles.replace(file, Sector.seal(sector.putInt(format)));
    }

    /** The identity; empty when the file is missing or damaged. */
    public static Optional<Identity> read(Path file) throws IOException {
        return DurableFiles.read(file)
                .flatMap(bytes -> Sector.open(ByteBuffer.wrap(bytes), MAGIC))
                .map(Identity::read);
    }

    /**
     * The format of the volume. If the file is missing or damaged, the first format is returned, because
     * {@link #read} reports such a file.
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
