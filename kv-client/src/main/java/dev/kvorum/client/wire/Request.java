package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.HttpMethod;
import java.util.Map;
import java.util.stream.Stream;

/** A request as it is sent to a node. */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the arrays by identity, but is never called
public sealed interface Request {

    /**
     * What a request does. RESP replies come in the order of their commands, so each purpose has its own connections.
     * Otherwise a read would wait for the fsync of an unrelated write.
     */
    enum Purpose {
        READ,
        WRITE,
        PROBE,
        SCAN
    }

    Purpose purpose();

    /** A RESP command: its name, then its arguments. */
    record Resp(Purpose purpose, byte[]... words) implements Request {

        public static Resp of(Purpose purpose, String... words) {
            return new Resp(
                    purpose, Stream.of(words).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
        }
    }

    /** An HTTP request. The URI is a path with its query. */
    record Http(HttpMethod method, String uri, Map<String, String> headers, byte[] body) implements Request {

        @Override
        public Purpose purpose() {
            return method.equals(HttpMethod.GET) ? Purpose.READ : Purpose.WRITE;
        }
    }
}
