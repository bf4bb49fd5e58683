package dev.kvorum.server.json;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import java.util.List;
import java.util.SortedMap;

/** The ring and the buckets as JSON. */
public final class RingJson {

    private RingJson() {}

    public static byte[] ring(Ring ring) {
        JsonText json = new JsonText().beginObject();
        head(ring, json);
        json.name("nodes");
        nodes(ring.nodes(), json);
        json.name("table").beginArray();
        for (ShardEntry entry : ring.entries()) {
            json.beginObject();
            shard(ring, entry.shard(), json);
            json.field("epoch", entry.epoch());
            json.name("replicas").beginArray();
            for (NodeId replica : entry.replicas()) {
                json.value(replica.toString());
            }
            json.endArray().endObject();
        }
        return json.endArray().endObject().toBytes();
    }

    /**
     * Appends the number of a shard. Once the cluster has split its shards, clients can no longer compute a shard's
     * slots from its number, so its first slot is appended too.
     */
    public static void shard(Ring ring, int shard, JsonText json) {
        json.field("shard", shard);
        if (ring.layout().splits() > 0) {
            json.field("firstSlot", ring.firstSlot(shard));
        }
    }

    static void head(Ring ring, JsonText json) {
        json.field("clusterId", ring.clusterId());
        json.field("epoch", ring.epoch());
        json.field("hash", ring.hashText());
        json.field("shards", ring.shards());
        json.field("factor", ring.factor());
    }

    /** Appends the array of the buckets that are not deleted. */
    public static void buckets(List<BucketSettings> buckets, JsonText json) {
        json.beginArray();
        for (BucketSettings bucket : buckets) {
            if (bucket.isDeleted()) {
                continue;
            }
            json.beginObject();
            json.field("name", bucket.name());
            json.field("mode", bucket.mode().toString());
            json.field("conflict", bucket.conflict().toString());
            json.field("read", bucket.read().toString());
            json.field("write", bucket.write().toString());
            json.name("sloppy").value(bucket.sloppy());
            if (bucket.hasDatabase()) {
                json.field("database", bucket.database());
            }
            traits(bucket.traits(), json);
            settings("config", bucket.config().declared(), json);
            settings("configSet", bucket.config().set(), json);
            if (bucket.markedPrivate()) {
                json.name("private").value(true);
            }
            json.endObject();
        }
        json.endArray();
    }

    private static void settings(String name, SortedMap<RedisSetting, String> values, JsonText json) {
        if (!values.isEmpty()) {
            json.name(name).beginObject();
            values.forEach((setting, value) -> {
                if (setting.isNumber()) {
                    json.field(setting.word(), Long.parseLong(value));
                } else {
                    json.field(setting.word(), value);
                }
            });
            json.endObject();
        }
    }

    /** Leaves out the defaults, because older nodes refuse a bootstrap document with fields that they do not know. */
    private static void traits(BucketTraits traits, JsonText json) {
        if (traits.oneSlot()) {
            json.name("oneSlot").value(true);
        }
        if (traits.splitTransactions()) {
            json.name("splitTransactions").value(true);
        }
        if (traits.maxPairBytes() != BucketTraits.PAIR_STANDARD_BYTES) {
            json.field("maxPairBytes", traits.maxPairBytes());
        }
        if (traits.scripts()) {
            json.name("scripts").value(true);
        }
        if (traits.redis()) {
            json.name("redis").value(true);
        }
        if (traits.crossSlot() != CrossSlot.OFF) {
            json.name("crossSlot").value(true);
        }
        if (traits.crossSlot() == CrossSlot.ORDER_BY_KEY) {
            json.field("pipelineOrder", "key");
        }
        CacheLimit limit = traits.cacheLimit();
        if (limit != null) {
            json.field("maxBytes", limit.maxBytes());
            json.field("evictionPolicy", limit.policy().toString());
        }
    }

    /** Appends the array of nodes. */
    public static void nodes(List<RingNode> nodes, JsonText json) {
        json.beginArray();
        nodes.forEach(node -> node(node, json));
        json.endArray();
    }

    private static void node(RingNode node, JsonText json) {
        json.beginObject();
        json.field("id", node.id().toString());
        json.field("name", node.name());
        json.field("zone", node.zone());
        json.field("weight", node.weight());
        json.field("host", node.host());
        json.name("ports").beginObject();
        json.field("http", node.ports().http());
        json.field("resp", node.ports().resp());
        json.field("peer", node.ports().peer());
        json.field("membership", node.ports().membership());
        json.field("admin", node.ports().admin());
        json.endObject().endObject();
    }
}
