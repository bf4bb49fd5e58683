package dev.kvorum.client;

import java.time.Duration;
import java.util.Locale;

/**
 * How many replicas a write waits for, which values it replaces, and under which condition. Immutable. A write whose
 * condition does not hold fails with {@code PRECONDITION_FAILED}. Only the key's home checks the condition, so during a
 * network partition it is not a guarantee.
 */
public final class WriteOptions {

    final Parameters parameters;

    private WriteOptions(Parameters parameters) {
        this.parameters = parameters;
    }

    /** Waits for as many replicas as the bucket's settings prescribe for writes. */
    public static WriteOptions defaults() {
        return new WriteOptions(Parameters.NONE);
    }

    public static WriteOptions one() {
        return replicas(1);
    }

    public static WriteOptions quorum() {
        return new WriteOptions(Parameters.NONE.withQuery("w", "quorum"));
    }

    public static WriteOptions all() {
        return new WriteOptions(Parameters.NONE.withQuery("w", "all"));
    }

    public static WriteOptions replicas(int count) {
        return new WriteOptions(Parameters.NONE.withCount("w", count));
    }

    /**
     * Replaces only the values known to the earlier request that returned this context. Values that were written
     * concurrently stay beside the new one, as siblings.
     */
    public WriteOptions withContext(String context) {
        return new WriteOptions(parameters.withHeader("kvorum-context", Checks.context(context)));
    }

    /** Makes the written value expire after this time. Use it only with a put, not with a delete. */
    public WriteOptions withTtl(Duration ttl) {
        return new WriteOptions(parameters.withHeader("kvorum-ttl", Checks.millis("ttl", ttl) + "ms"));
    }

    public WriteOptions withDurability(Durability durability) {
        return new WriteOptions(
                parameters.withQuery("durability", durability.name().toLowerCase(Locale.ROOT)));
    }

    /** Waits for replicas in this many zones. */
    public WriteOptions withZones(int count) {
        return new WriteOptions(parameters.withCount("zones", count));
    }

    /** Writes only if the key still has this version. */
    public WriteOptions ifMatch(String etag) {
        return new WriteOptions(parameters.withHeader("if-match", Checks.header("an etag", etag, 255)));
    }

    /** Writes only if the key has a value. */
    public WriteOptions ifPresent() {
        return ifMatch("*");
    }

    /** Writes only if the key has no value. Use it only with a put, not with a delete. */
    public WriteOptions ifAbsent() {
        return new WriteOptions(parameters.withHeader("if-none-match", "*"));
    }
}
