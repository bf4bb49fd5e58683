package dev.kvorum.client;

import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and writes the keys of one bucket over HTTP/2. Each request can choose its consistency level. Concurrent writes
 * may leave several values (siblings); a read returns them with a causal context, and a write with that context
 * replaces them. A write without a context replaces the values that the key's home has. Any thread may use a bucket.
 */
public final class Bucket {

    private static final byte[] NO_BODY = {};

    private final ClientLoop loop;
    private final String name;
    private final long timeoutMs;

    Bucket(ClientLoop loop, String name, long timeoutMs) {
        this.loop = loop;
        this.name = name;
        this.timeoutMs = timeoutMs;
    }

    /** The same bucket, with another timeout for each request. */
    public Bucket withTimeout(Duration timeout) {
        return new Bucket(loop, name, Checks.millis("timeout", timeout));
    }

    public Future<Optional<Entry>> get(String key) {
        return get(key, ReadOptions.defaults());
    }

    public Future<Optional<Entry>> get(String key, ReadOptions options) {
        return get(Key.of(key), options);
    }

    /** Reads the key's values and version. The result is empty if the key is absent, deleted or expired. */
    public Future<Optional<Entry>> get(Key key, ReadOptions options) {
        return lookUp(key, options).map(entry -> entry.siblings().isEmpty() ? Optional.empty() : Optional.of(entry));
    }

    /**
     * Reads a key like {@code get}, but returns an entry with a context even if the key has no value. If two clients
     * create the key with that context, both values are kept as siblings, and neither overwrites the other.
     */
    public Future<Entry> lookUp(Key key, ReadOptions options) {
        return call(HttpMethod.GET, key, options.parameters, NO_BODY, Entry::of);
    }

    public Future<Written> put(String key, Value value) {
        return put(key, value, WriteOptions.defaults());
    }

    public Future<Written> put(String key, Value value, WriteOptions options) {
        return put(Key.of(key), value, options);
    }

    public Future<Written> put(Key key, Value value, WriteOptions options) {
        Parameters typed = options.parameters.withHeader("content-type", value.contentType());
        return call(HttpMethod.PUT, key, typed, value.bytes(), Written::of);
    }

    public Future<Written> delete(String key) {
        return delete(key, WriteOptions.defaults());
    }

    public Future<Written> delete(String key, WriteOptions options) {
        return delete(Key.of(key), options);
    }

    /** Deletes the key. Succeeds also if the key has no value. */
    public Future<Written> delete(Key key, WriteOptions options) {
        return call(HttpMethod.DELETE, key, options.parameters, NO_BODY, Written::of);
    }

    private <T> Future<T> call(
            HttpMethod method, Key key, Parameters parameters, byte[] body, Function<Reply.Http, T> decoder) {
        KvorumException refusal = Checks.refusal(key, body.length);
        if (refusal != null) {
            return Future.failedFuture(refusal);
        }
        Request request = parameters.request(method, "/v1/buckets/" + name + "/keys/" + key.segment(), body);
        return loop.call(key.home(), request, timeoutMs, reply -> decoder.apply((Reply.Http) reply));
    }
}
