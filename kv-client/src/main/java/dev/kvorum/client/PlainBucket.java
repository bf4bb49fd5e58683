package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Command;
import dev.kvorum.client.route.Once;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes one bucket as Redis clients see it: over RESP, pipelined, and at the consistency levels
 * configured for the bucket. Versions are hidden: a read returns the newest value, and a write replaces the values that
 * the key's home has. Any thread may use it. Arrays are copied, so the caller may reuse them at once.
 */
public final class PlainBucket {

    private final ClientLoop loop;
    private final long timeoutMs;

    /** Null for the user's default bucket. */
    private final @Nullable String name;

    private final @Nullable Once ownId;

    PlainBucket(ClientLoop loop, @Nullable String name, long timeoutMs, @Nullable Once ownId) {
        this.loop = loop;
        this.name = name;
        this.timeoutMs = timeoutMs;
        this.ownId = ownId;
    }

    /** The same bucket, with another timeout for each request. */
    public PlainBucket withTimeout(Duration timeout) {
        return new PlainBucket(loop, name, Checks.millis("timeout", timeout), ownId);
    }

    /** The same bucket, for one write and its repetitions: see {@link WriteOptions#withIdempotencyKey}. */
    public PlainBucket withIdempotencyKey(String id) {
        return new PlainBucket(loop, name, timeoutMs, Checks.ownId(id));
    }

    public Future<Optional<byte[]>> get(Key key) {
        return read("GET", key, PlainBucket::value);
    }

    public Future<Boolean> exists(Key key) {
        return read("EXISTS", key, PlainBucket::isOne);
    }

    /** The time until the value expires; nothing if it never does, or if there is no value. */
    public Future<Optional<Duration>> ttl(Key key) {
        return read(
                "PTTL",
                key,
                reply -> Optional.of(number(reply)).filter(ms -> ms >= 0).map(Duration::ofMillis));
    }

    public Future<Void> put(Key key, byte[] value) {
        return write(Once.NONE, "SET", key, PlainBucket::isOk, value.clone()).mapEmpty();
    }

    public Future<Void> put(Key key, byte[] value, Duration ttl) {
        return write(Once.NONE, "SET", key, PlainBucket::isOk, value.clone(), word("PX"), millis(ttl))
                .mapEmpty();
    }

    /** Writes only if the key has no value, and tells whether it did. */
    public Future<Boolean> putIfAbsent(Key key, byte[] value) {
        return change("SET", key, PlainBucket::isOk, value.clone(), word("NX"));
    }

    public Future<Boolean> putIfAbsent(Key key, byte[] value, Duration ttl) {
        return change("SET", key, PlainBucket::isOk, value.clone(), word("NX"), word("PX"), millis(ttl));
    }

    /** Writes only if the key has a value, and tells whether it did. */
    public Future<Boolean> putIfPresent(Key key, byte[] value) {
        return change("SET", key, PlainBucket::isOk, value.clone(), word("XX"));
    }

    /** Writes the value, and returns the key's previous value. */
    public Future<Optional<byte[]>> getAndPut(Key key, byte[] value) {
        return change("GETSET", key, PlainBucket::value, value.clone());
    }

    /** Deletes, and tells whether there was a value. */
    public Future<Boolean> delete(Key key) {
        return write(Once.NONE, "DEL", key, PlainBucket::isOne);
    }

    /** Deletes the key, and returns its previous value. */
    public Future<Optional<byte[]>> getAndDelete(Key key) {
        return change("GETDEL", key, PlainBucket::value);
    }

    /** Adds to a decimal number and returns the sum. A missing value counts as 0, and the amount may be negative. */
    public Future<Long> increment(Key key, long amount) {
        return change("INCRBY", key, PlainBucket::number, word(Long.toString(amount)));
    }

    /** Appends to the value and returns its new length. */
    public Future<Long> append(Key key, byte[] tail) {
        return change("APPEND", key, PlainBucket::number, tail.clone());
    }

    /** Sets the key's time to live, and tells whether the key has a value. */
    public Future<Boolean> expire(Key key, Duration ttl) {
        return change("PEXPIRE", key, PlainBucket::isOne, millis(ttl));
    }

    /** Removes the expiry of the value, and tells whether it had one. */
    public Future<Boolean> persist(Key key) {
        return change("PERSIST", key, PlainBucket::isOne);
    }

    /**
     * Lists the keys that match a pattern such as {@code user:*}, in pages and in no order. The timeout applies to each
     * page. With a read quorum of each shard, the scan lists every key that exists from its start to its end. A key
     * that was written and deleted concurrently is listed, although {@link #get} may not find it.
     *
     * <p>If a page fails while a node is down, or below feature level 9, the scan goes on with one replica of each
     * shard, which may have missed writes. It then fails with {@code HOMES_CHANGED} if keys move to another node.
     * Leader buckets always need the quorum.
     *
     * @param reader takes a page; the next one is fetched when the future that it returns has succeeded
     */
    public Future<Void> scan(String pattern, Function<List<Key>, Future<Void>> reader) {
        return new Scan(loop, name, timeoutMs, Checks.whole("the pattern", pattern), reader).run();
    }

    private <T> Future<T> read(String command, Key key, Function<Reply, T> decoder) {
        return call(key, 0, new Request.Resp(Request.Purpose.READ, word(command), key.shared()), Once.NONE, decoder);
    }

    /** Sends a write whose effect or result depends on the key's value, so that it must not run twice. */
    private <T> Future<T> change(String command, Key key, Function<Reply, T> decoder, byte[]... arguments) {
        return write(key.numbered(), command, key, decoder, arguments);
    }

    /**
     * Sends a write command for the key. If the command carries a value, pass it as the first of {@code arguments},
     * because only that one is checked against the size limit.
     */
    private <T> Future<T> write(Once once, String command, Key key, Function<Reply, T> decoder, byte[]... arguments) {
        byte[][] words = new byte[arguments.length + 2][];
        words[0] = word(command);
        words[1] = key.shared();
        System.arraycopy(arguments, 0, words, 2, arguments.length);
        int valueBytes = arguments.length == 0 ? 0 : arguments[0].length;
        return call(
                key, valueBytes, new Request.Resp(Request.Purpose.WRITE, words), ownId == null ? once : ownId, decoder);
    }

    private <T> Future<T> call(Key key, int valueBytes, Request.Resp request, Once once, Function<Reply, T> decoder) {
        KvorumException refusal = Checks.refusal(key, valueBytes);
        Command command = new Command(
                key.home(name == null ? "" : name), inBucket(request), name == null ? () -> request : null, once);
        return refusal == null ? loop.call(command, timeoutMs, decoder) : Future.failedFuture(refusal);
    }

    private Request inBucket(Request.Resp request) {
        return name == null ? request : request.inBucket(name);
    }

    private static byte[] word(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static byte[] millis(Duration ttl) {
        return word(Long.toString(Checks.millis("ttl", ttl)));
    }

    private static Optional<byte[]> value(Reply reply) {
        return reply instanceof Reply.Nothing ? Optional.empty() : Optional.of(((Reply.Bytes) reply).bytes());
    }

    private static long number(Reply reply) {
        return ((Reply.Count) reply).number();
    }

    private static boolean isOne(Reply reply) {
        return number(reply) == 1;
    }

    private static boolean isOk(Reply reply) {
        return value(reply).isPresent();
    }
}
