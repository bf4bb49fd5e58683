package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file with the ids of a node and its data directory, in one checksummed sector. It also contains the number of the
 * format in which the whole directory is written. A release that writes what older ones would misread raises the
 * number, and those then refuse the directory.
 */
public final class IdentityFile {

    /**
     * The newest format of the data directory that this release knows. Unlike in format 1, the cluster's metadata in it
     * may describe shards that are moving between nodes.
     */
    public static final int FORMAT = 2;

    /** The format of a new data directory. It is raised only when the cluster uses features that need a later one. */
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

    /** Writes the identity together with this format number of the data directory. */
    public static void write(Path file, Identity identity, int format) throws IOException {
        ByteBuffer sector = Sector.begin(MAGIC);
        identity.write(sector);
        DurableFiles.replace(file, Sector.seal(sector.putInt(format)));
    }

    /** Reads the node's id and name, and the id of its data directory; empty when the file is missing or damaged. */
    public static Optional<Identity> read(Path file) throws IOException {
        return DurableFiles.read(file)
                .flatMap(bytes -> Sector.open(ByteBuffer.wrap(bytes), MAGIC))
                .map(Identity::read);
    }

    /**
     * The format number of the data directory. If the file is missing or damaged, returns format 1, so that the open
     * goes on and {@link #read} reports the damage.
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
