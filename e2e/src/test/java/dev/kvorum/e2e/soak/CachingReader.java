package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheStats;
import redis.clients.jedis.csc.DefaultCache;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Reads {@link CachedCounters} through the client-side cache of Jedis, and checks that none is stale for longer than
 * {@code docs/reference/tracking.md} allows. As that page demands, it drops its cache when its node stops answering.
 */
public final class CachingReader implements Application, AutoCloseable {

    /** The timeout that the connections must have. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The command that begins each step, and by how much a value may be out of date after its reply. */
    enum Heartbeat {
        PING(Duration.ZERO),
        /** The 5 s that a node has to notice a failure, a stall of it that stays below the timeout, and one more. */
        ECHO(TIMEOUT.plusSeconds(6));

        private final Duration staleness;

        Heartbeat(Duration staleness) {
            this.staleness = staleness;
        }
    }

    private static final int STEPS_PER_CONNECTION = 200;

    private final CachedCounters counters;
    private final Heartbeat heartbeat;
    private final Function<Cache, Connection> connector;
    private @Nullable Jedis jedis;

    /** Jedis otherwise caches only for a server that calls itself Redis 7.4 or later. */
    private final Cache cache = new DefaultCache(1_000) {
        @Override
        public boolean compatibilityMode() {
            return true;
        }
    };

    CachingReader(CachedCounters counters, Heartbeat heartbeat, Function<Cache, Connection> connector) {
        this.counters = counters;
        this.heartbeat = heartbeat;
        this.connector = connector;
    }

    /** Succeeds only if the cache has served a value. */
    @Override
    public boolean step(RoamingClient errors, SplittableRandom random) {
        if (random.nextInt(STEPS_PER_CONNECTION) == 0) {
            close();
        }
        long hits = cache.getStats().getHitCount();
        try {
            if (jedis == null) {
                jedis = new Jedis(connector.apply(cache));
            }
            readAll(jedis);
        } catch (JedisConnectionException lost) {
            close();
            throw new RoamingClient.Unavailable("no reply to a caching client", false);
        } catch (JedisDataException refused) {
            close();
            errors.requireSuccess("-" + refused.getMessage());
        }
        return cache.getStats().getHitCount() > hits;
    }

    private void readAll(Jedis connected) {
        Instant due = Instant.now().minus(heartbeat.staleness);
        assertThat(heartbeat == Heartbeat.PING ? connected.ping() : connected.echo("PONG"))
                .isEqualTo("PONG");
        for (String key : CachedCounters.KEYS) {
            counters.assertHasAllBefore(due, key, connected.get(key));
        }
    }

    /** A cache that is only ever emptied as a whole would pass the other checks. */
    @Override
    public void verify(RoamingClient unused) {
        CacheStats stats = cache.getStats();
        assertThat(stats.getInvalidationCount())
                .as("the invalidations in %s", stats)
                .isPositive();
    }

    @Override
    public void close() {
        if (jedis != null) {
            try {
                jedis.close();
            } catch (JedisConnectionException broken) {
                // The socket is closed all the same.
            }
        }
        jedis = null;
        cache.flush();
    }
}
