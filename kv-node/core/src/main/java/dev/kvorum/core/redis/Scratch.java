package dev.kvorum.core.redis;

/**
 * A temporary file of one node. Reads and writes may block, may come from any thread, and throw {@link
 * java.io.UncheckedIOException} if the disk is full or fails. A restart loses the file.
 */
public interface Scratch {

    /** Where some bytes lie. */
    record Extent(long offset, int length) {}

    Extent append(byte[] bytes);

    /** Replaces bytes that were appended. */
    void overwrite(long offset, byte[] bytes);

    byte[] read(Extent extent);

    /** Frees the space. Never blocks, and may be called again. */
    void close();
}
