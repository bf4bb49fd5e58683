package dev.kvorum.storage.files;

import dev.kvorum.storage.files.Starts.Trust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that counts how often a node has started on its volume, in one checksummed sector. The count has a file of
 * its own so that it stays readable when other files are damaged.
 */
public final class StartsFile {

    private static final long MAGIC = 0x6b766f72756d7374L;
    private static final byte BELIEVED = 1;
    private static final byte FORSAKEN = 2;

    private StartsFile() {}

    /** Replaces the stored count of starts and the damage flag; durable on return. */
    public static void write(Path file, Starts starts) throws IOException {
        ByteBuffer sector = Sector.begin(MAGIC);
        starts.owner().write(sector);
        sector.putLong(starts.boot()).put(starts.trust() == Trust.BELIEVED ? BELIEVED : FORSAKEN);
        DurableFiles.replaceSector(file, Sector.seal(sector));
    }

    /** Reads the count of starts and the damage flag; empty when the file is missing or damaged. */
    public static Optional<Starts> read(Path file) throws IOException {
        return DurableFiles.read(file)
                .flatMap(bytes -> Sector.open(ByteBuffer.wrap(bytes), MAGIC))
                .map(in -> new Starts(
                        Identity.read(in), in.getLong(), in.get() == BELIEVED ? Trust.BELIEVED : Trust.FORSAKEN));
    }
}
