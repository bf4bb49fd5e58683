package dev.kvorum.client;

import dev.kvorum.client.Parameters.Option;
import dev.kvorum.client.route.Once;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How many replicas a write waits for, which values it replaces, and under which condition. Immutable. A write whose
 * condition does not hold fails with {@code PRECONDITION_FAILED}. In a leader bucket that is a true compare-and-set. In
 * a quorum bucket only the key's home checks the condition, so during a network partition it is not a guarantee.
 */
public final class WriteOptions {

    final Parameters parameters;

    /** The idempotency key for a key of the store, if the application has asked for one. */
    private final @Nullable Function<Key, Once> once;

    private WriteOptions(Parameters parameters, @Nullable Function<Key, Once> once) {
        this.parameters = parameters;
        this.once = once;
    }

    /** Waits for as many replicas as the bucket's settings prescribe for writes. */
    public static WriteOptions defaults() {
        return new WriteOptions(Parameters.NONE, null);
    }

    public static WriteOptions one() {
        return replicas(1);
    }

    public static WriteOptions quorum() {
        return defaults().with(Parameters.NONE.with(Option.W, "quorum"));
    }

    public static WriteOptions all() {
        return defaults().with(Parameters.NONE.with(Option.W, "all"));
    }

    public static WriteOptions replicas(int count) {
        return defaults().with(Parameters.NONE.withCount(Option.W, count));
    }

    /**
     * Replaces only the values known to the earlier request that returned this context. Values that were written
     * concurrently stay beside the new one, as siblings.
     */
    public WriteOptions withContext(String context) {
        return with(parameters.with(Option.CONTEXT, Checks.context(context)));
    }

    /** Makes the written value expire after this time. Use it only with a put, not with a delete. */
    public WriteOptions withTtl(Duration ttl) {
        return with(parameters.with(Option.TTL, Long.toString(Checks.millis("ttl", ttl))));
    }

    public WriteOptions withDurability(Durability durability) {
        return with(parameters.with(Option.DURABILITY, durability.name().toLowerCase(Locale.ROOT)));
    }

    /** Waits for replicas in this many zones. */
    public WriteOptions withZones(int count) {
        return with(parameters.withCount(Option.ZONES, count));
    }

    /** Writes only if the key still has this version. */
    public WriteOptions ifMatch(String etag) {
        return with(parameters.with(Option.IFMATCH, Checks.header("an etag", etag, 255)));
    }

    /** Writes only if the key has a value. */
    public WriteOptions ifPresent() {
        return ifMatch("*");
    }

    /** Writes only if the key has no value. Use it only with a put, not with a delete. */
    public WriteOptions ifAbsent() {
        return with(parameters.with(Option.NX, "*"));
    }

    /**
     * Lets the client repeat the write after an unknown outcome, under an idempotency key that it makes. Writes with a
     * condition are treated so anyway.
     */
    public WriteOptions idempotent() {
        return new WriteOptions(parameters, Key::numbered);
    }

    /**
     * Applies the write at most once, also if another client repeats it under this key: within ten minutes in a leader
     * bucket, and within one in a quorum bucket. A repetition gets the first result.
     */
    public WriteOptions withIdempotencyKey(String id) {
        Once own = Checks.ownId(id);
        return new WriteOptions(parameters, key -> own);
    }

    Once once(Key key) {
        if (once != null) {
            return once.apply(key);
        }
        return parameters.hasOneCondition() ? key.numbered() : Once.NONE;
    }

    private WriteOptions with(Parameters changed) {
        return new WriteOptions(changed, once);
    }
}
