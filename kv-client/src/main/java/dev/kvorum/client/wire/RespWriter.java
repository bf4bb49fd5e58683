package dev.kvorum.client.wire;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;

/** Collects RESP commands, so that they leave in one write. */
final class RespWriter {

    /** The most bytes that RESP adds around one argument: the type byte, the length and two line ends. */
    private static final int MAX_FRAME_BYTES = 16;

    private static final int MAX_KEPT_BYTES = 1 << 20;

    private byte[] bytes = new byte[1_024];
    private int size;

    void append(byte[][] words) {
        head('*', words.length);
        for (byte[] word : words) {
            head('$', word.length);
            System.arraycopy(word, 0, bytes, size, word.length);
            size += word.length;
            endLine();
        }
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
        int needed = size + length + MAX_FRAME_BYTES;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * needed);
        }
        bytes[size++] = (byte) type;
        digits(length);
        endLine();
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
