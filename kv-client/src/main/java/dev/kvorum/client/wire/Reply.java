package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.client.error.KvorumException;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Objects;

/** How one attempt has ended: with the answer of a node, or with a failure. */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the arrays by identity, but is never called
public sealed interface Reply {

    /** A simple or a bulk string of RESP. */
    record Bytes(byte[] bytes) implements Reply {

        public String text() {
            return new String(bytes, UTF_8);
        }
    }

    /** The null of RESP. */
    record Nothing() implements Reply {}

    /** An integer of RESP. */
    record Count(long number) implements Reply {}

    /** An array of RESP. */
    record Many(List<Reply> elements) implements Reply {}

    /** An HTTP answer that reports success, or that the key has no value. */
    record Http(int status, MultiMap headers, byte[] body) implements Reply {

        /** Returns the value of a required header, and throws if the answer lacks it. */
        public String header(String name) {
            return Objects.requireNonNull(headers.get(name), () -> "header " + name + " is missing");
        }

        /** 0 unless the answer is from a leader bucket. */
        public long revision() {
            return Long.parseLong(Objects.requireNonNullElse(headers.get("kvorum-revision"), "0"));
        }
    }

    /** An HTTP answer of server-sent events. The receiver must close it. */
    record Events(EventStream stream) implements Reply {}

    /** An error from the node, or the failure of the connection. */
    record Failed(KvorumException failure) implements Reply {}
}
