package dev.kvorum.server.json;

import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketSettings.Conflict;
import dev.kvorum.core.ring.BucketSettings.Mode;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.RingNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of the bootstrap document. Every field but {@code origin} and a bucket's later ones is
 * required, exactly once, and no other is allowed.
 */
public final class BootstrapJson {

    /** A smaller number has probably lost its unit, and would empty the bucket. */
    private static final int LEAST_MAX_BYTES = 1 << 20;

    private BootstrapJson() {}

    /**
     * Parses a bootstrap document.
     *
     * @throws InvalidJson naming the field that is unknown, missing, of the wrong type or out of range
     */
    public static Bootstrap read(byte[] json) {
        Bootstrap document = document(JsonFields.of(JsonDocument.tree(json)));
        Bootstrap.Origin origin = document.origin();
        if (origin != null && origin.restoredAtMs() == 0) {
            throw new InvalidJson("origin.restoredAtMs is 0; use the present time, the same for all nodes");
        }
        return document;
    }

    static Bootstrap document(JsonFields fields) {
        try {
            Bootstrap document = new Bootstrap(
                    fields.text("clusterId"),
                    fields.number("generation"),
                    fields.integer("shards"),
                    fields.integer("factor"),
                    fields.parsed("read", Level::parse),
                    fields.parsed("write", Level::parse),
                    fields.parsed("durability", Durability::parse),
                    fields.objects("nodes", BootstrapJson::node),
                    fields.texts("voters", NodeId::parse),
                    fields.objects("buckets", BootstrapJson::bucket),
                    fields.has("origin") ? origin(fields.object("origin")) : null);
            fields.end();
            return document;
        } catch (IllegalArgumentException invalid) {
            throw new InvalidJson(String.valueOf(invalid.getMessage()));
        }
    }

    private static Bootstrap.Origin origin(JsonFields fields) {
        var origin = new Bootstrap.Origin(
                fields.texts("lineage", id -> id),
                fields.text("backup"),
                fields.texts("buckets", name -> name),
                fields.has("privateBuckets") ? fields.texts("privateBuckets", name -> name) : List.of(),
                fields.number("restoredAtMs"));
        PointRef point = RestoreSource.of(origin).point();
        if (fields.has("point")) {
            long shownMs = fields.parsed("point", PointsJson::parse);
            if (point == null || point.timeMs() != shownMs) {
                throw new InvalidJson("origin.point does not fit origin.backup; to choose a point, search with at");
            }
        }
        fields.end();
        return origin;
    }

    /** Adds the field {@code origin}, unless it is null. */
    public static void origin(Bootstrap.@Nullable Origin origin, JsonText json) {
        if (origin != null) {
            json.name("origin").beginObject().name("lineage").beginArray();
            origin.lineage().forEach(json::value);
            json.endArray().field("backup", origin.backup()).name("buckets").beginArray();
            origin.buckets().forEach(json::value);
            if (!origin.privateBuckets().isEmpty()) {
                json.endArray().name("privateBuckets").beginArray();
                origin.privateBuckets().forEach(json::value);
            }
            json.endArray().field("restoredAtMs", origin.restoredAtMs());
            PointsJson.point(RestoreSource.of(origin).point(), json);
            json.endObject();
        }
    }

    private static RingNode node(JsonFields fields) {
        RingNode node = new RingNode(
                fields.parsed("id", NodeId::parse),
                fields.text("name"),
                fields.text("zone"),
                fields.integer("weight"),
                fields.text("host"),
                ports(fields.object("ports")));
        fields.end();
        return node;
    }

    private static Ports ports(JsonFields fields) {
        Ports ports = new Ports(
                fields.integer("http"),
                fields.integer("resp"),
                fields.integer("peer"),
                fields.integer("membership"),
                fields.integer("admin"));
        fields.end();
        return ports;
    }

    private static BucketSettings bucket(JsonFields fields) {
        BucketSettings bucket = bucketFields(fields);
        fields.end();
        return bucket;
    }

    /** Reads the fields of a bucket. A Redis bucket needs only its name, and has one slot without {@code crossSlot}. */
    static BucketSettings bucketFields(JsonFields fields) {
        String name = BucketSettings.requireName(fields.text("name"));
        boolean isRedis = fields.has("redis") && fields.bool("redis");
        Predicate<String> isImplied = field -> isRedis && !fields.has(field);
        var bucket = new BucketSettings(
                        name,
                        isImplied.test("mode") ? Mode.LEADER : fields.parsed("mode", Mode::parse),
                        isImplied.test("conflict") ? Conflict.SIBLINGS : fields.parsed("conflict", Conflict::parse),
                        isImplied.test("read") ? Level.QUORUM : fields.parsed("read", Level::parse),
                        isImplied.test("write") ? Level.QUORUM : fields.parsed("write", Level::parse),
                        !isImplied.test("sloppy") && fields.bool("sloppy"))
                .with(traits(fields, isRedis ? BucketTraits.REDIS : BucketTraits.STANDARD))
                .with(new RedisConfig(settings(fields, "config"), settings(fields, "configSet")));
        BucketSettings open = fields.has("database") ? bucket.withDatabase(fields.integer("database")) : bucket;
        return fields.has("private") && fields.bool("private") ? open.asPrivate() : open;
    }

    private static SortedMap<RedisSetting, String> settings(JsonFields fields, String name) {
        SortedMap<RedisSetting, String> values = new TreeMap<>();
        if (fields.has(name)) {
            fields.object(name)
                    .scalars()
                    .forEach((word, value) -> values.compute(RedisSetting.parse(word), (_, _) -> value));
        }
        return values;
    }

    private static BucketTraits traits(JsonFields fields, BucketTraits defaults) {
        CrossSlot crossSlot = crossSlot(fields);
        return new BucketTraits(
                fields.has("oneSlot") ? fields.bool("oneSlot") : defaults.oneSlot() && crossSlot == CrossSlot.OFF,
                fields.has("splitTransactions") && fields.bool("splitTransactions"),
                fields.has("maxPairBytes") ? fields.integer("maxPairBytes") : defaults.maxPairBytes(),
                fields.has("scripts") ? fields.bool("scripts") : defaults.scripts(),
                defaults.redis(),
                cacheLimit(fields),
                crossSlot);
    }

    private static CrossSlot crossSlot(JsonFields fields) {
        boolean isOn = fields.has("crossSlot") && fields.bool("crossSlot");
        if (!fields.has("pipelineOrder")) {
            return isOn ? CrossSlot.ORDER_BY_CONNECTION : CrossSlot.OFF;
        }
        if (!isOn) {
            throw new IllegalArgumentException("pipelineOrder needs crossSlot; set that to true, or leave it out");
        }
        return fields.parsed("pipelineOrder", CrossSlot::ofOrder);
    }

    private static @Nullable CacheLimit cacheLimit(JsonFields fields) {
        if (!fields.has("maxBytes") && !fields.has("evictionPolicy")) {
            return null;
        }
        long maxBytes = fields.number("maxBytes");
        if (maxBytes < LEAST_MAX_BYTES) {
            throw new IllegalArgumentException(
                    "maxBytes is " + maxBytes + "; use at least " + LEAST_MAX_BYTES + ", or leave it out");
        }
        return new CacheLimit(
                maxBytes,
                fields.has("evictionPolicy")
                        ? fields.parsed("evictionPolicy", EvictionPolicy::parse)
                        : EvictionPolicy.ALLKEYS_LRU);
    }

    /** Writes a bootstrap document as the JSON that {@link #read} parses. */
    public static byte[] write(Bootstrap document) {
        JsonText json = new JsonText().beginObject();
        json.field("clusterId", document.clusterId());
        json.field("generation", document.generation());
        json.field("shards", document.shards());
        json.field("factor", document.factor());
        json.field("read", document.read().toString());
        json.field("write", document.write().toString());
        json.field("durability", document.durability().toString());
        json.name("nodes");
        RingJson.nodes(document.nodes(), json);
        json.name("voters").beginArray();
        List<NodeId> voters = document.voters();
        voters.forEach(voter -> json.value(voter.toString()));
        json.endArray();
        json.name("buckets");
        RingJson.buckets(document.buckets(), json);
        origin(document.origin(), json);
        return json.endObject().toBytes();
    }

    /** Reads an invitation. Throws {@link InvalidJson} as {@link #read} does. */
    public static Invitation readInvitation(byte[] json) {
        return CommandJson.read(
                json,
                fields -> new Invitation(
                        document(fields.object("founding")),
                        fields.number("generation"),
                        fields.objects("nodes", BootstrapJson::node)));
    }

    public static byte[] writeInvitation(Invitation invitation) {
        JsonText json = new JsonText().beginObject();
        json.name("founding").raw(new String(write(invitation.document()), StandardCharsets.UTF_8));
        RingJson.nodes(
                invitation.nodes(),
                json.field("generation", invitation.generation()).name("nodes"));
        return json.endObject().toBytes();
    }
}
