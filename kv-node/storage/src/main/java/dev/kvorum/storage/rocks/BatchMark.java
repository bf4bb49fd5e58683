package dev.kvorum.storage.rocks;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A record that each RocksDB write batch stores about itself: its number, the count of starts so far, and the volume
 * id. From these records the next open learns where the write-ahead log ends, and whether it was copied from another
 * volume.
 */
public record BatchMark(long number, long boot, String volumeId) {

    private static final int VOLUME_BYTES = 16;
    public static final int BYTES = 2 * Long.BYTES + VOLUME_BYTES;

    /** Decodes a mark. Empty if the bytes have the wrong length. */
    public static Optional<BatchMark> read(byte[] kept) {
        if (kept.length != BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(kept);
        long number = in.getLong();
        long boot = in.getLong();
        return Optional.of(new BatchMark(number, boot, HexFormat.of().formatHex(kept, 2 * Long.BYTES, BYTES)));
    }

    /**
     * Encodes a mark with 0 in place of the batch's number. The other fields stay the same until the node restarts, so
     * each batch reuses these bytes and fills in only its {@link #number}.
     */
    static byte[] template(long boot, String volumeId) {
        return ByteBuffer.allocate(BYTES)
                .putLong(0)
                .putLong(boot)
                .put(HexFormat.of().parseHex(volumeId))
                .array();
    }

    /**
     * Fills in the number of the next batch.
     *
     * @param mark made once by {@link #template} and reused for every batch
     */
    static void number(byte[] mark, long number) {
        ByteBuffer.wrap(mark).putLong(number);
    }
}
