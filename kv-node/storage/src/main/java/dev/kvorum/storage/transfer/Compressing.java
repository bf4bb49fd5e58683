package dev.kvorum.storage.transfer;

import org.rocksdb.CompressionType;

/**
 * Chooses the compression of each imported file: LZ4, which takes much less processor time than ZSTD. On values that do
 * not compress, even that wastes a fifth of an import's time. Keys are spread over the shards by their hash, so after
 * one such file the next few are written as they are. For any thread.
 */
final class Compressing {

    /** After so many bytes without compression, it is tried again. */
    private static final long PAUSE_BYTES = 256 << 20;

    /** In a smaller file, the fixed parts hide what compression saves. */
    private static final long TELLING_BYTES = 256 << 10;

    private final CompressionType tried;
    private long pauseLeftBytes;

    Compressing() {
        this(CompressionType.LZ4_COMPRESSION);
    }

    /** For files that are kept long enough for a dearer compression to pay. */
    Compressing(CompressionType tried) {
        this.tried = tried;
    }

    synchronized CompressionType next() {
        return pauseLeftBytes > 0 ? CompressionType.NO_COMPRESSION : tried;
    }

    /** A file of this size was made of keys and objects of {@code givenBytes}. */
    synchronized void onFile(CompressionType used, long givenBytes, long fileBytes) {
        if (used == CompressionType.NO_COMPRESSION) {
            pauseLeftBytes -= givenBytes;
        } else if (givenBytes >= TELLING_BYTES && fileBytes > givenBytes * 15 / 16) {
            pauseLeftBytes = PAUSE_BYTES;
        }
    }
}
