package dev.kvorum.core.redis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.CRC32C;

/**
 * A temporary file of one node. Reads and writes may block, may come from any thread, and throw {@link
 * java.io.UncheckedIOException} if the disk is full or fails. A restart loses the file.
 */
public interface Scratch {

    /** Where some bytes lie. Their checksum stays in memory, so it also reveals a write that the disk has lost. */
    record Extent(long offset, int length, int checksum) {

        public static Extent of(long offset, byte[] bytes) {
            var checksum = new CRC32C();
            checksum.update(bytes);
            return new Extent(offset, bytes.length, (int) checksum.getValue());
        }

        /** Returns the bytes that were read from here, or throws {@link Damaged}. */
        public byte[] verified(byte[] bytes) {
            if (!equals(of(offset, bytes))) {
                throw new Damaged();
            }
            return bytes;
        }
    }

    /** A file has returned other bytes than were written. */
    final class Damaged extends UncheckedIOException {
        private static final long serialVersionUID = 1;

        Damaged() {
            super(new IOException("a temporary file is damaged: its checksum is wrong"));
        }
    }

    Extent append(byte[] bytes);

    /** Replaces bytes that were appended. */
    void overwrite(long offset, byte[] bytes);

    /** Returns only {@linkplain Extent#verified verified} bytes. */
    byte[] read(Extent extent);

    /** Frees the space. Never blocks, and may be called again. */
    void close();
}
