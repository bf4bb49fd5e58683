package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.HttpMethod;
import java.util.Map;
import java.util.TreeMap;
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
        SCAN,
        /** The answer is a stream, which has a connection to itself so that a slow reader delays no other. */
        WATCH
    }

    Purpose purpose();

    /** The size of the arguments or the body, in whole MiB. Only a request with a large value has any. */
    int sizeMib();

    /** The same write under an idempotency key. */
    Request withId(String id);

    /** A RESP command: its name, then its arguments. */
    record Resp(Purpose purpose, byte[]... words) implements Request {

        public static Resp of(Purpose purpose, String... words) {
            return new Resp(
                    purpose, Stream.of(words).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
        }

        /** The same command for a named bucket. The connection keeps no state, so all buckets can share it. */
        public Resp inBucket(String name) {
            return behind("KV.BUCKET", name);
        }

        @Override
        public int sizeMib() {
            int sizeBytes = 0;
            for (byte[] word : words) {
                sizeBytes += word.length;
            }
            return sizeBytes >> 20;
        }

        @Override
        public Resp withId(String id) {
            return behind("KV.ONCE", id);
        }

        private Resp behind(String prefix, String argument) {
            byte[][] all = new byte[words.length + 2][];
            all[0] = prefix.getBytes(UTF_8);
            all[1] = argument.getBytes(UTF_8);
            System.arraycopy(words, 0, all, 2, words.length);
            return new Resp(purpose, all);
        }
    }

    /** An HTTP request. The URI is a path with its query. */
    record Http(Purpose purpose, HttpMethod method, String uri, Map<String, String> headers, byte[] body)
            implements Request {

        public Http(HttpMethod method, String uri, Map<String, String> headers, byte[] body) {
            this(method.equals(HttpMethod.GET) ? Purpose.READ : Purpose.WRITE, method, uri, headers, body);
        }

        @Override
        public int sizeMib() {
            return body.length >> 20;
        }

        @Override
        public Http withId(String id) {
            Map<String, String> all = new TreeMap<>(headers);
            all.put("idempotency-key", id);
            return new Http(purpose, method, uri, all, body);
        }
    }
}
