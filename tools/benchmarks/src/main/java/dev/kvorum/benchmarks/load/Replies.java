package dev.kvorum.benchmarks.load;

import java.nio.charset.StandardCharsets;

/**
 * Splits a stream of RESP into replies, each of which is a value, a miss or an error. An array of strings or numbers
 * is one value. The bytes of an incomplete reply are kept until the rest arrives.
 */
final class Replies {

    /** Is told of each reply, in the order of the stream. */
    interface Listener {
        void onValue();

        void onMiss();

        void onError(String message);
    }

    private byte[] bytes = new byte[64 << 10];
    private int end;
    private int elementsLeft;

    void feed(byte[] piece, Listener listener) {
        if (bytes.length - end < piece.length) {
            bytes = java.util.Arrays.copyOf(bytes, Math.max(bytes.length * 2, end + piece.length));
        }
        System.arraycopy(piece, 0, bytes, end, piece.length);
        end += piece.length;
        int at = 0;
        for (int next = reply(at, listener); next >= 0; next = reply(at, listener)) {
            at = next;
        }
        System.arraycopy(bytes, at, bytes, 0, end - at);
        end -= at;
    }

    /** The position after the reply that begins at {@code from}; −1 if the reply is not complete yet. */
    private int reply(int from, Listener listener) {
        int lineEnd = lineEnd(from);
        if (lineEnd < 0) {
            return -1;
        }
        switch (bytes[from]) {
            case '+', ':', '#' -> value(listener);
            case '*' -> {
                elementsLeft = number(from + 1, lineEnd);
                if (elementsLeft <= 0) {
                    listener.onMiss();
                }
            }
            case '_' -> listener.onMiss();
            case '-' -> listener.onError(new String(bytes, from, lineEnd - from, StandardCharsets.UTF_8));
            case '$' -> {
                return bulk(number(from + 1, lineEnd), lineEnd + 2, listener);
            }
            default -> throw new IllegalStateException("a reply that starts with " + (char) bytes[from]);
        }
        return lineEnd + 2;
    }

    private int bulk(int length, int from, Listener listener) {
        if (length < 0) {
            listener.onMiss();
            return from;
        }
        int valueEnd = from + length + 2;
        if (valueEnd > end) {
            return -1;
        }
        value(listener);
        return valueEnd;
    }

    private void value(Listener listener) {
        elementsLeft = Math.max(0, elementsLeft - 1);
        if (elementsLeft == 0) {
            listener.onValue();
        }
    }

    private int lineEnd(int from) {
        for (int at = from; at + 1 < end; at++) {
            if (bytes[at] == '\r' && bytes[at + 1] == '\n') {
                return at;
            }
        }
        return -1;
    }

    private int number(int from, int to) {
        if (bytes[from] == '-') {
            return -1;
        }
        int number = 0;
        for (int at = from; at < to; at++) {
            number = number * 10 + bytes[at] - '0';
        }
        return number;
    }
}
