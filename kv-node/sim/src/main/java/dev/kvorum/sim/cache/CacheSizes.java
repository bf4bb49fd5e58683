package dev.kvorum.sim.cache;

import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What must hold for the sizes of the caches once faults and writes have ended (E2, E3). */
public final class CacheSizes {
    private static final long LIMIT_US = 120_000_000;
    private static final long STEP_US = 200_000;

    private record Value(Key key, Sibling sibling) {}

    private final World world;
    private final Decided newest;
    private final ToLongFunction<Key> excusedUntilUs;

    /** @param excusedUntilUs above 0 after an accepted loss, which may leave pages without a key */
    public CacheSizes(World world, Decided newest, ToLongFunction<Key> excusedUntilUs) {
        this.excusedUntilUs = excusedUntilUs;
        this.world = world;
        this.newest = newest;
    }

    public void await() {
        if (!newest.rows().stream().allMatch(world::hasMajority)) {
            return;
        }
        Patience patience = new Patience(world.schedule(), LIMIT_US, () -> {});
        List<BucketSettings> buckets = world.document().buckets();
        for (int number = 0; number < buckets.size(); number++) {
            int bucket = number;
            CacheLimit limit = buckets.get(bucket).cacheLimit();
            if (limit != null) {
                String name = buckets.get(bucket).name();
                patience.until(
                        "the homes have counted " + name + " exactly (E2)",
                        STEP_US,
                        () -> world.answering().stream().allMatch(node -> isCounted(node, bucket)));
                patience.until(name + " is within its limit (E3)", STEP_US, () -> fits(bucket, limit));
            }
        }
    }

    private boolean isCounted(Node node, int bucket) {
        long counted = node.machines().stream()
                .flatMap(lane -> lane.cacheUsage().stream())
                .filter(usage -> usage.bucket() == bucket)
                .mapToLong(CacheUsage::bytes)
                .sum();
        List<Value> values =
                atHome(node, bucket).filter(value -> !value.key.isHidden()).toList();
        long keyBytes = values.stream()
                .map(Value::key)
                .distinct()
                .mapToLong(key -> key.bytes().length)
                .sum();
        return counted
                == keyBytes
                        + values.stream()
                                .mapToLong(value -> bytesOf(value.sibling))
                                .sum();
    }

    private static long bytesOf(Sibling value) {
        return value.value().length + (value.kind().isString() ? 0 : PagedTree.bytesInPages(value.value()));
    }

    /** Adds up what is stored, pages included, so that it does not depend on how the nodes count. */
    private boolean fits(int bucket, CacheLimit limit) {
        // After restarts only a sweep finds the pages of deleted keys, and that needs all replicas.
        boolean judgesPages = newest.rows().stream()
                .allMatch(row -> world.answering(row).size() == row.replicas().size());
        List<Value> values = world.answering().stream()
                .flatMap(node -> atHome(node, bucket))
                .filter(value -> !value.key.isHidden()
                        || (judgesPages
                                && excusedUntilUs.applyAsLong(value.key) == 0
                                && PageId.named(value.key.bytes()) != null))
                .toList();
        boolean keepsPermanent = limit.policy() == EvictionPolicy.VOLATILE_LRU;
        // Permanent keys may exceed the share of one node, while another uses all of its own.
        List<Key> permanent = values.stream()
                .filter(value -> keepsPermanent && value.sibling.expiresAtMs() == 0)
                .map(Value::key)
                .toList();
        long bytes = values.stream()
                .filter(value -> !permanent.contains(value.key))
                .mapToLong(value -> value.sibling.value().length)
                .sum();
        return bytes <= limit.maxBytes() + limit.maxBytes() / 50;
    }

    private Stream<Value> atHome(Node node, int bucket) {
        return node.disk().contents().keySet().stream()
                .filter(key -> key.baseBucket() == bucket && isHome(node, key))
                .flatMap(key -> node.disk().newest(key).siblings().stream().map(sibling -> new Value(key, sibling)))
                .filter(value -> value.sibling.kind() != Kind.TOMBSTONE);
    }

    private boolean isHome(Node node, Key key) {
        int shard = node.ring().shardOf(key.slot());
        return node.machines().stream()
                .anyMatch(lane -> Objects.equals(lane.outlook().home(shard), node.id()));
    }
}
