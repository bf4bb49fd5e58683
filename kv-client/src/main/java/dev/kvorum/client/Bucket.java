package dev.kvorum.client;

import dev.kvorum.client.Parameters.Option;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Command;
import dev.kvorum.client.route.Once;
import dev.kvorum.client.route.Subscription;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads and writes the keys of one bucket, with their versions. Any thread may use it.
 *
 * <p>In a quorum bucket, each request can choose its consistency level. Concurrent writes may leave several values
 * (siblings); a read returns them with a causal context, and a write with that context replaces them. A write without a
 * context replaces the values that the key's home has. A leader bucket is linearizable, and has no siblings.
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

    /** The same bucket without versions, but with counters, appends and changes of expiry. */
    public PlainBucket plain() {
        return new PlainBucket(loop, name, timeoutMs, null);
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
        return call(HttpMethod.GET, key, options.parameters, NO_BODY, Once.NONE, Entry::of);
    }

    public Future<Written> put(String key, Value value) {
        return put(key, value, WriteOptions.defaults());
    }

    public Future<Written> put(String key, Value value, WriteOptions options) {
        return put(Key.of(key), value, options);
    }

    public Future<Written> put(Key key, Value value, WriteOptions options) {
        Parameters typed = options.parameters.with(Option.TYPE, value.contentType());
        return call(HttpMethod.PUT, key, typed, value.shared(), options.once(key), Written::ofPut);
    }

    public Future<Written> delete(String key) {
        return delete(key, WriteOptions.defaults());
    }

    public Future<Written> delete(String key, WriteOptions options) {
        return delete(Key.of(key), options);
    }

    /** Deletes the key. Succeeds also if the key has no value. */
    public Future<Written> delete(Key key, WriteOptions options) {
        return call(HttpMethod.DELETE, key, options.parameters, NO_BODY, options.once(key), Written::ofDelete);
    }

    /**
     * Applies all steps at one instant, or none. Several keys need a leader bucket. An unmet condition fails it with
     * {@code PRECONDITION_FAILED}.
     *
     * @return for each step, in their order, what it has read or written
     */
    public Future<List<KeyState>> commit(Transaction transaction) {
        KvorumException refusal = transaction.refusal();
        return refusal == null
                ? loop.call(transaction.command(name, path("batch")), timeoutMs, transaction::results)
                : Future.failedFuture(refusal);
    }

    /**
     * Reports the keys' current values, and then their changes. Only for leader buckets.
     *
     * @param listener runs on the caller's Vert.x context, or else on the client's event loop, where it must not block
     */
    public Watch watch(WatchOptions options, Consumer<WatchEvent> listener) {
        var source = new Subscription.Source(path("watch?values=base64&" + options.query), options.cursor, timeoutMs);
        return new Watch(loop.subscribe(source, event -> Watch.decode(event).ifPresent(listener)));
    }

    private <T> Future<T> call(
            HttpMethod method, Key key, Parameters parameters, byte[] body, Once once, Function<Reply, T> decoder) {
        KvorumException refusal = Checks.refusal(key, body.length);
        if (refusal != null) {
            return Future.failedFuture(refusal);
        }
        Supplier<Request> overHttp = () -> parameters.overHttp(method, path("keys/" + key.segment()), body);
        Request request = parameters.fitsResp(method)
                ? parameters.overResp(method, key, body).inBucket(name)
                : overHttp.get();
        return loop.call(new Command(key.home(name), request, overHttp, once), timeoutMs, decoder);
    }

    private String path(String rest) {
        return "/v1/buckets/" + name + '/' + rest;
    }
}
