package dev.kvorum.server.config;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single node for development and tests, which needs neither an operator nor a bootstrap document.
 *
 * @param standalone whether the node bootstraps a single-node cluster. Its {@code name} then defaults to
 *     {@code standalone}, and its {@code advertiseHost} to 127.0.0.1. It refuses the volume of any other cluster.
 * @param buckets the names of further quorum buckets of a standalone node, separated by commas. Each start adds those
 *     that are missing, and removes none.
 * @param singleServer whether the bucket {@code default} of a standalone node presents itself as a single Redis server,
 *     as a Redis bucket in a cluster does. Otherwise it has 16 databases too, but serves cluster clients, and a bucket
 *     with a {@code database} number takes that database's place. A volume whose bucket {@code default} is not a
 *     Redis bucket is refused.
 * @param shardedRedis whether the bucket {@code default} of a standalone node is a Redis bucket with {@code crossSlot},
 *     which has the behaviour and the limits of a sharded Redis in a cluster. It implies {@code singleServer}. A volume
 *     that was created without this setting is refused.
 */
public record StandaloneConfig(
        @Setting(byDefault = "false") boolean standalone,
        @Setting(otherwise = "none") @Nullable String buckets,
        @Setting(byDefault = "false") boolean singleServer,
        @Setting(byDefault = "false") boolean shardedRedis) {

    public StandaloneConfig {
        if (buckets != null && !standalone) {
            throw new InvalidConfiguration("buckets (KVORUM_BUCKETS) needs KVORUM_STANDALONE=true; a larger cluster"
                    + " gets its buckets from its KVCluster or the admin API");
        }
        if (singleServer && !standalone) {
            throw new InvalidConfiguration("singleServer (KVORUM_SINGLE_SERVER) needs KVORUM_STANDALONE=true; in a"
                    + " larger cluster, every Redis bucket shows a single server, so remove the setting");
        }
        if (shardedRedis && !standalone) {
            throw new InvalidConfiguration("shardedRedis (KVORUM_SHARDED_REDIS) needs KVORUM_STANDALONE=true; in a"
                    + " larger cluster, remove the setting" + BucketTraits.REDIS_REMEDY);
        }
        var _ = parse(buckets);
    }

    public boolean showsDefaultAsCluster() {
        return standalone && !singleServer && !shardedRedis;
    }

    /** The bucket {@code default}, and the named ones. */
    public List<BucketSettings> allBuckets() {
        BucketSettings first = shardedRedis
                ? BucketSettings.shardedRedis(Bootstrap.DEFAULT_BUCKET)
                : BucketSettings.redis(Bootstrap.DEFAULT_BUCKET);
        return Stream.concat(Stream.of(first), parse(buckets).stream()).toList();
    }

    private static List<BucketSettings> parse(@Nullable String names) {
        try {
            return Stream.of(Objects.requireNonNullElse(names, "").split(",", -1))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty() && !name.equals(Bootstrap.DEFAULT_BUCKET))
                    .distinct()
                    .map(BucketSettings::named)
                    .toList();
        } catch (IllegalArgumentException invalid) {
            throw new InvalidConfiguration(
                    "buckets (KVORUM_BUCKETS): " + invalid.getMessage() + ", and commas between the names");
        }
    }
}
