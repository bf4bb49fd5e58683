package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses RESP2 replies from bytes that arrive in pieces of any size. */
final class RespReader {

    /** The largest value, with room for the other fields of its reply and for the beginning of the next. */
    private static final int MAX_REPLY_BYTES = 66 << 20;

    private static final int MAX_KEPT_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 4;
    private static final Reply NOTHING = new Reply.Nothing();

    private byte[] bytes = new byte[4_096];
    private int at;
    private int end;

    void append(Buffer piece) {
        int kept = end - at;
        int size = kept + piece.length();
        require(size <= MAX_REPLY_BYTES, "a reply is longer than 66 MiB");
        boolean isOversized = kept == 0 && bytes.length > MAX_KEPT_BYTES;
        boolean fits = size <= bytes.length && !isOversized;
        byte[] target = fits ? bytes : new byte[Math.min(2 * size, MAX_REPLY_BYTES)];
        if (at > 0 || !fits) {
            System.arraycopy(bytes, at, target, 0, kept);
        }
        piece.getBytes(0, piece.length(), target, kept);
        bytes = target;
        at = 0;
        end = size;
    }

    /** After {@link #next} has returned null, the bytes of the reply that is still arriving. */
    int incompleteBytes() {
        return end - at;
    }

    /**
     * The next reply, or null if it has not arrived completely.
     *
     * @throws IllegalArgumentException if the bytes are not RESP
     */
    @Nullable
    Reply next() {
        int start = at;
        Reply reply = read(0);
        if (reply == null) {
            at = start;
        }
        return reply;
    }

    private @Nullable Reply read(int depth) {
        int from = at + 1;
        int to = from;
        while (to + 1 < end && (bytes[to] != '\r' || bytes[to + 1] != '\n')) {
            to++;
        }
        if (to + 1 >= end) {
            return null;
        }
        at = to + 2;
        return switch (bytes[from - 1]) {
            case '+' -> new Reply.Bytes(Arrays.copyOfRange(bytes, from, to));
            case '-' -> new Reply.Failed(Failures.ofLine(new String(bytes, from, to - from, UTF_8)));
            case ':' -> new Reply.Count(Long.parseLong(new String(bytes, from, to - from, UTF_8)));
            case '$' -> bytes[from] == '-' ? NOTHING : bulk(length(from, to));
            case '*' -> bytes[from] == '-' ? NOTHING : array(length(from, to), depth);
            default -> throw new IllegalArgumentException("the answer is not RESP; is this a node's RESP port?");
        };
    }

    private int length(int from, int to) {
        require(to > from && to - from <= 8, "a length does not have 1 to 8 digits");
        int length = 0;
        for (int i = from; i < to; i++) {
            require(bytes[i] >= '0' && bytes[i] <= '9', "a length is no number");
            length = 10 * length + bytes[i] - '0';
        }
        return length;
    }

    private @Nullable Reply bulk(int length) {
        if (end - at < length + 2) {
            return null;
        }
        int from = at;
        at += length + 2;
        require(bytes[at - 2] == '\r' && bytes[at - 1] == '\n', "a string does not end where its length says");
        return new Reply.Bytes(Arrays.copyOfRange(bytes, from, from + length));
    }

    private @Nullable Reply array(int length, int depth) {
        require(depth < MAX_DEPTH, "arrays are nested too deeply");
        List<Reply> elements = new ArrayList<>();
        while (elements.size() < length) {
            Reply element = read(depth + 1);
            if (element == null) {
                return null;
            }
            elements.add(element);
        }
        return new Reply.Many(elements);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
