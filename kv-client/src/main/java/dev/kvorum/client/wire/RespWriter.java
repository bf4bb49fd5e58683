package dev.kvorum.client.wire;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;

/** Collects RESP commands, so that they leave in one write. A long word leaves in slices, and is never copied whole. */
final class RespWriter {

    /** The most bytes that RESP adds around one argument: the type byte, the length and two line ends. */
    private static final int MAX_FRAME_BYTES = 16;

    private static final int MAX_KEPT_BYTES = 1 << 20;

    private static final int SLICE_BYTES = 256 << 10;
    private static final byte[][] NO_WORDS = {};

    private byte[] bytes = new byte[1_024];
    private int size;
    private byte[][] words = NO_WORDS;
    private int wordAt;
    private int copiedBytes;

    /** Begins a command. The one before it must be complete. */
    void append(byte[][] command) {
        head('*', command.length);
        words = command;
        wordAt = 0;
        resume();
    }

    /** Whether the last command needs {@link #resume}. */
    boolean isWithinCommand() {
        return words.length > 0;
    }

    /** Appends the rest of the last command, or the next slice of a long word. */
    void resume() {
        for (; wordAt < words.length; wordAt++) {
            byte[] word = words[wordAt];
            if (copiedBytes == 0) {
                head('$', word.length);
            }
            int count = Math.min(word.length - copiedBytes, SLICE_BYTES);
            reserve(count);
            System.arraycopy(word, copiedBytes, bytes, size, count);
            size += count;
            copiedBytes += count;
            if (copiedBytes < word.length) {
                return;
            }
            copiedBytes = 0;
            endLine();
        }
        words = NO_WORDS;
    }

    int sizeBytes() {
        return size;
    }

    /** The commands that were appended since the last call. */
    Buffer take() {
        Buffer taken = Buffer.buffer(size).appendBytes(bytes, 0, size);
        bytes = bytes.length > MAX_KEPT_BYTES ? new byte[1_024] : bytes;
        size = 0;
        return taken;
    }

    private void head(char type, int length) {
        reserve(0);
        bytes[size++] = (byte) type;
        digits(length);
        endLine();
    }

    private void reserve(int length) {
        int needed = size + length + MAX_FRAME_BYTES;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * needed);
        }
    }

    private void digits(int number) {
        if (number >= 10) {
            digits(number / 10);
        }
        bytes[size++] = (byte) ('0' + number % 10);
    }

    private void endLine() {
        bytes[size++] = '\r';
        bytes[size++] = '\n';
    }
}
