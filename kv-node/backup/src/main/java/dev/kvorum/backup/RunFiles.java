package dev.kvorum.backup;

import dev.kvorum.storage.transfer.Scratch;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** The unsynced files to which a {@link Backlog} appends its runs. For one thread; all methods block. */
final class RunFiles implements AutoCloseable {

    private static final long FILE_BYTES = 64 << 20;

    private final Scratch scratch;
    private final long marginBytes;
    private final Set<Path> files = new HashSet<>();
    private final CRC32C checksum = new CRC32C();
    private @Nullable Open open;
    private long openBytes;

    private record Open(Path file, OutputStream out) {}

    /** @param marginBytes how much must stay free beside the disk's reserve */
    RunFiles(Scratch scratch, long marginBytes) {
        this.scratch = scratch;
        this.marginBytes = marginBytes;
    }

    Run.InFile append(Run.Sorted run) throws IOException {
        requireRoom(run.sizeBytes());
        if (open == null) {
            Path file = scratch.newFile(0);
            files.add(file);
            var checked = new CheckedOutputStream(new Sliced(file), checksum);
            open = new Open(file, new BufferedOutputStream(checked, Carrier.BUFFER_BYTES));
            openBytes = 0;
        }
        checksum.reset();
        try {
            run.write(open.out);
            open.out.flush();
        } catch (IOException failure) {
            endFile();
            throw failure;
        }
        var written = new Run.InFile(open.file, openBytes, run.sizeBytes(), checksum.getValue());
        openBytes += run.sizeBytes();
        if (openBytes >= FILE_BYTES) {
            endFile();
        }
        return written;
    }

    void requireRoom(long moreBytes) throws IOException {
        if (scratch.spareBytes() - moreBytes < marginBytes) {
            throw new IOException("the disk is almost full");
        }
    }

    /** Later runs go into a new file. So a file lives for about three points, and the kernel need not write it out. */
    void keepOnly(Set<Path> needed) {
        endFile();
        files.removeIf(file -> !needed.contains(file) && isDeleted(file));
    }

    private static boolean isDeleted(Path file) {
        try {
            Files.deleteIfExists(file);
            return true;
        } catch (IOException triedAgainNextTime) {
            return false;
        }
    }

    private void endFile() {
        try {
            if (open != null) {
                open.out.close();
            }
        } catch (IOException unwritten) {
            // Each run was flushed, and its checksum tells if it is lost all the same.
        }
        open = null;
    }

    @Override
    public void close() {
        endFile();
        scratch.close();
    }

    /** A channel would keep a direct buffer as large as the largest write. */
    private static final class Sliced extends FilterOutputStream {

        Sliced(Path file) throws IOException {
            super(Files.newOutputStream(file));
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += Carrier.BUFFER_BYTES) {
                out.write(bytes, offset + done, Math.min(Carrier.BUFFER_BYTES, length - done));
            }
        }
    }
}
