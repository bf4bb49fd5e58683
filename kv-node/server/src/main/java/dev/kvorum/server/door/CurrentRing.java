package dev.kvorum.server.door;

import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The ring and the buckets by which a node serves requests once it belongs to a cluster. Immutable; replaced as a whole
 * when the authority has committed a change.
 */
public final class CurrentRing {

    private final AuthorityState state;
    private final Ring ring;
    private final Map<String, Bucket> byName = new HashMap<>();
    private final @Nullable Bucket[] byDatabase = new Bucket[BucketSettings.DATABASES];
    private final BitSet privateBuckets = new BitSet();
    private final long lowestSlowUs;
    private final Bucket defaultBucket;
    private final Durability durability;
    private final boolean showsDefaultAsCluster;

    /**
     * A bucket, or one database of a Redis bucket, with the defaults that the doors apply to its requests.
     *
     * @param number its position among all buckets
     * @param keyNumber what {@link Key#bucket} is for its keys
     * @param levels the read and write quorums and the durability for requests that do not choose their own
     * @param bounds the limits of a program on a node with ample memory
     */
    public record Bucket(int number, int keyNumber, BucketSettings settings, Levels levels, Bounds bounds) {

        /** The key that a client means by these bytes. */
        public Key key(byte[] name) {
            return new Key(keyNumber, name);
        }

        public boolean isRedis() {
            return settings.isRedis();
        }

        /** The number of this database in its Redis bucket; otherwise 0. */
        public int database() {
            return Key.databaseOf(keyNumber);
        }

        /** A database of this Redis bucket, from 0 to 15. */
        public Bucket database(int database) {
            return new Bucket(number, Key.inDatabase(keyNumber, database), settings, levels, bounds);
        }

        /** All databases of a Redis bucket in order, or else only this bucket. */
        public List<Bucket> databases() {
            return isRedis()
                    ? IntStream.range(0, BucketSettings.DATABASES)
                            .mapToObj(this::database)
                            .toList()
                    : List.of(this);
        }

        /** What a scan of all databases goes through. Those of a sharded bucket share one walk over the shards. */
        public List<Bucket> databasesToScan() {
            return settings.isShardedRedis()
                    ? List.of(new Bucket(number, settings.keyNumberOfAll(number), settings, levels, bounds))
                    : databases();
        }

        /** Null if a database is named, and this is no Redis bucket. */
        public @Nullable Bucket withDatabase(int named) {
            if (named == BucketSettings.NO_DATABASE) {
                return this;
            }
            return isRedis() ? database(named) : null;
        }

        public boolean oneSlot() {
            return settings.oneSlot();
        }

        public boolean crossSlot() {
            return settings.crossSlot();
        }

        /** Whether any of its keys can change together, as in a single Redis. */
        public boolean isOneUnit() {
            return oneSlot() || crossSlot();
        }

        public boolean splitTransactions() {
            return settings.splitTransactions();
        }

        public int maxPairBytes() {
            return settings.maxPairBytes();
        }

        public boolean scripts() {
            return settings.scripts();
        }

        public String name() {
            return settings.name();
        }

        public boolean isLed() {
            return settings.isLed();
        }
    }

    public CurrentRing(AuthorityState state, Ring ring) {
        this(state, ring, state.charter().durability(), false);
    }

    private CurrentRing(AuthorityState state, Ring ring, Durability durability, boolean showsDefaultAsCluster) {
        this.showsDefaultAsCluster = showsDefaultAsCluster;
        this.state = state;
        this.ring = ring;
        this.durability = durability;
        List<BucketSettings> buckets = state.buckets();
        for (int number = 0; number < buckets.size(); number++) {
            BucketSettings settings = buckets.get(number);
            privateBuckets.set(number, state.isPrivate(number));
            if (settings.isDeleted()) {
                continue;
            }
            boolean isWide = settings.isLed() && has(Feature.LONG_PROGRAMS);
            Bucket bucket = new Bucket(
                    number,
                    settings.keyNumber(number),
                    settings,
                    levels(settings),
                    isWide ? Bounds.WIDEST : Bounds.NARROW);
            byName.put(settings.name(), bucket);
            if (settings.hasDatabase()) {
                byDatabase[settings.database()] = bucket;
            }
        }
        Bucket found = byName.get(Bootstrap.DEFAULT_BUCKET);
        if (found == null) {
            throw new IllegalArgumentException("buckets is " + byName.keySet() + "; add the bucket \"default\"");
        }
        this.defaultBucket = found;
        this.lowestSlowUs = buckets.stream()
                .mapToLong(bucket -> bucket.config().number(RedisSetting.SLOW_US, -1))
                .filter(us -> us >= 0)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** The lowest {@code slowlog-log-slower-than} of any bucket. */
    public long lowestSlowUs() {
        return lowestSlowUs;
    }

    /** The authority's state, as far as this node has written it to disk. */
    public AuthorityState state() {
        return state;
    }

    /** How many streams may run into a node, and how many out of it. */
    public long streamsAtOnce() {
        return state.setting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE);
    }

    public String clusterId() {
        return ring.clusterId();
    }

    /** The settings of all buckets, with the deleted ones, in the order of the buckets' numbers. */
    public List<BucketSettings> buckets() {
        return state.buckets();
    }

    /** The error for clients that still wait in the bucket of this number, if it is deleted; otherwise null. */
    public @Nullable Failed deletion(int number) {
        BucketSettings bucket = state.buckets().get(number);
        return bucket.isDeleted() ? Failed.deleted(bucket) : null;
    }

    /** Whether anonymous clients are kept out of the bucket of this number. */
    public boolean isPrivate(int number) {
        return privateBuckets.get(number);
    }

    /** The buckets that exist and that this user may know of; null stands for an anonymous client. */
    public List<BucketSettings> bucketsShownTo(@Nullable User user) {
        return IntStream.range(0, buckets().size())
                .filter(number -> user != null || !isPrivate(number))
                .mapToObj(buckets()::get)
                .filter(bucket ->
                        !bucket.isDeleted() && (user == null || user.rights().hasAnyOn(bucket.name())))
                .toList();
    }

    /** The replicas of the shard that holds this slot. */
    public Row rowOf(int slot) {
        return state.shards().get(ring.shardOf(slot)).row();
    }

    public Ring ring() {
        return ring;
    }

    /** The bucket of this name; null if there is none. */
    public @Nullable Bucket bucket(String name) {
        return byName.get(name);
    }

    /** The bucket or database that a client means by this name; null if there is none. */
    public @Nullable Bucket bucket(BucketName name) {
        Bucket bucket = byName.get(name.bucket());
        return bucket == null ? null : bucket.withDatabase(name.database());
    }

    /** The bucket with this database number, or null. Number 0 is {@code default} unless another bucket has it. */
    public @Nullable Bucket database(long number) {
        Bucket named = number >= 0 && number < byDatabase.length ? byDatabase[(int) number] : null;
        return named == null && number == 0 ? defaultBucket : named;
    }

    /**
     * What {@code SELECT} chooses on a connection, by number. Permissions are not checked.
     *
     * @param present the connection's bucket
     * @param first the bucket in which it has begun, which is its user's default bucket or else {@code database(0)}
     */
    public SortedMap<Integer, Bucket> selectable(@Nullable Bucket present, @Nullable Bucket first) {
        SortedMap<Integer, Bucket> all = new TreeMap<>();
        if (present != null && isSingleServer(present)) {
            present.databases().forEach(each -> all.put(each.database(), each));
            return all;
        }
        if (first != null) {
            (isSingleServer(first) ? List.of(first) : first.databases())
                    .forEach(each -> all.put(each.database(), each));
        }
        for (int number = 1; number < byDatabase.length; number++) {
            Bucket numbered = byDatabase[number];
            if (numbered != null) {
                all.put(number, numbered);
            }
        }
        return all;
    }

    /**
     * Whether connections to this bucket are shown a single Redis server, and keep to its databases. The bucket {@code
     * default} of a standalone node has databases, but may have to serve cluster clients and numbered buckets too.
     */
    public boolean isSingleServer(Bucket bucket) {
        return bucket.isRedis() && !(showsDefaultAsCluster && bucket.number() == defaultBucket.number());
    }

    /** Returns a copy in which the bucket {@code default} is no {@linkplain #isSingleServer single server}. */
    public CurrentRing withDefaultAsCluster() {
        return new CurrentRing(state, ring, durability, true);
    }

    /** Whether the cluster's feature level allows the feature. */
    public boolean has(Feature feature) {
        return state.featureLevel() >= feature.level();
    }

    /** Whether the cluster is new, and raises its feature level by itself as soon as all nodes have registered. */
    public boolean awaitsFirstLevel() {
        Collection<NodeEntry> nodes = state.nodes().values();
        boolean isNew = nodes.stream().anyMatch(node -> node.state() == NodeState.EXPECTED)
                || nodes.stream()
                        .allMatch(node -> node.registered() != null
                                && node.registered().boot() == 1
                                && node.former().isEmpty());
        return isNew
                && state.featureLevel() < Feature.KNOWN_LEVEL
                && nodes.stream()
                        .allMatch(node -> node.registered() == null || node.featureLevel() >= Feature.KNOWN_LEVEL);
    }

    public KeyLimit keyLimit() {
        return has(Feature.LARGE_VALUES) ? KeyLimit.WIDE : KeyLimit.NARROW;
    }

    /**
     * The bucket {@code default}, which holds the keys of all requests that name no bucket: those over RESP and to
     * {@code /api/v1}.
     */
    public Bucket defaultBucket() {
        return defaultBucket;
    }

    /**
     * Returns a copy with another default durability, which applies to writes that do not choose their own.
     *
     * @param wanted {@code os} or {@code fsync}; null for the durability with which the cluster was created
     */
    public CurrentRing with(@Nullable String wanted) {
        Durability next = switch (wanted) {
            case "os", "fsync" -> Durability.parse(wanted);
            case null, default -> state.charter().durability();
        };
        return next == durability ? this : new CurrentRing(state, ring, next, showsDefaultAsCluster);
    }

    private Levels levels(BucketSettings settings) {
        int factor = state.charter().factor();
        return new Levels(
                settings.read().of(factor),
                settings.write().of(factor),
                settings.isLed() ? Durability.FSYNC : durability,
                1);
    }

    /** Whether the shard of these slots is read from fewer complete replicas than it should have. */
    public boolean lacksReplica(SlotRange slots) {
        return state().shards()
                        .get(ring().shardOf(slots.first()))
                        .row()
                        .voters()
                        .size()
                < ring().factor();
    }
}
