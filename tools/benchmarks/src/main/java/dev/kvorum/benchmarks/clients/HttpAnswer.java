package dev.kvorum.benchmarks.clients;

import java.util.Locale;
import java.util.Optional;

/** An answer of HTTP/1.1 whose body, if it has one, has a {@code Content-Length}. */
record HttpAnswer(int status, String body) {

    private static final String HEAD_END = "\r\n\r\n";
    private static final String LENGTH = "\r\ncontent-length:";
    private static final int STATUS_AT = "HTTP/1.1 ".length();

    /**
     * The answer; empty while it is incomplete.
     *
     * @param received one character for each byte
     */
    static Optional<HttpAnswer> parse(String received) {
        int headEnd = received.indexOf(HEAD_END);
        if (headEnd < 0) {
            return Optional.empty();
        }
        int bodyAt = headEnd + HEAD_END.length();
        if (received.length() < bodyAt + bodyBytes(received.substring(0, bodyAt))) {
            return Optional.empty();
        }
        int status = Integer.parseInt(received, STATUS_AT, STATUS_AT + 3, 10);
        return Optional.of(new HttpAnswer(status, received.substring(bodyAt)));
    }

    private static int bodyBytes(String head) {
        int at = head.toLowerCase(Locale.ROOT).indexOf(LENGTH);
        int from = at + LENGTH.length();
        return at < 0
                ? 0
                : Integer.parseInt(
                        head.substring(from, head.indexOf('\r', from)).strip());
    }
}
