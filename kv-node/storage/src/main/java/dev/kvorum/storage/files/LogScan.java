package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads files in RocksDB's log format: blocks of 32 KiB, each with a sequence of fragments that carry a masked CRC-32C,
 * length and type. RocksDB itself silently stops at the first damaged record. This class finds that place, and lets
 * callers see which write batches a log holds.
 */
public final class LogScan {

    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int TYPE_AT = 6;
    private static final int LENGTH_AT = 4;
    /**
     * RocksDB stores checksums rotated and increased by this number, because the checksum of data that contain their
     * own checksum would be weak.
     */
    private static final int MASK_DELTA = 0xa282ead8;

    private static final int MASK_ROTATION = 15;

    private LogScan() {}

    /** Sees the records of a RocksDB write-ahead log or manifest in order, each in one or more fragments. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Called for each fragment of a RocksDB write-ahead log or manifest. RocksDB splits a record into fragments
         * where it crosses the border of a 32 KiB block.
         *
         * @param type as RocksDB numbers them: a whole record, or its first, middle or last part
         * @param content valid only until the visit ends
         */
        void visit(int type, ByteBuffer content);
    }

    /**
     * Finds the first damage in a RocksDB write-ahead log or manifest. Returns the offset of the first record, or part
     * of one, that fails its checksum or is cut off; empty when there is none.
     */
    public static OptionalLong firstDamage(Path file) throws IOException {
        return read(file, (type, content) -> {});
    }

    /**
     * Shows the records of a RocksDB write-ahead log or manifest to the visitor, fragment by fragment, up to the first
     * damaged fragment. Returns the offset of that one; empty when there is none.
     */
    public static OptionalLong read(Path file, Visitor visitor) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (long at = 0; fill(block.clear(), channel); at += BLOCK_BYTES) {
                int damaged = firstDamage(block.flip(), visitor);
                if (damaged >= 0) {
                    return OptionalLong.of(at + damaged);
                }
            }
            return OptionalLong.empty();
        }
    }

    /**
     * Reads the next block; false at the end of the file. The file is not mapped, because the JVM throws an
     * {@link Error} when a mapped page cannot be read.
     */
    private static boolean fill(ByteBuffer block, FileChannel channel) throws IOException {
        int read = 0;
        while (block.hasRemaining() && read >= 0) {
            read = channel.read(block);
        }
        return block.position() > 0;
    }

    private static int firstDamage(ByteBuffer block, Visitor visitor) {
        int at = 0;
        while (block.limit() - at >= HEADER_BYTES) {
            int length = Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
            if (at + HEADER_BYTES + length > block.limit() || !intact(block, at, length)) {
                return at;
            }
            visitor.visit(Byte.toUnsignedInt(block.get(at + TYPE_AT)), block.slice(at + HEADER_BYTES, length));
            at += HEADER_BYTES + length;
        }
        return block.limit() < BLOCK_BYTES && at < block.limit() ? at : -1;
    }

    private static boolean intact(ByteBuffer block, int at, int length) {
        CRC32C crc = new CRC32C();
        crc.update(block.slice(at + TYPE_AT, 1 + length));
        return block.getInt(at) == Integer.rotateRight((int) crc.getValue(), MASK_ROTATION) + MASK_DELTA;
    }
}
