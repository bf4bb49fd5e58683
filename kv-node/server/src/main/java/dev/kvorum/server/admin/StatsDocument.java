package dev.kvorum.server.admin;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.User;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.metrics.Metrics;
import dev.kvorum.server.metrics.Recent;
import dev.kvorum.server.metrics.RequestMeter.Verb;
import dev.kvorum.server.value.ValueText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON of {@code GET /admin/v1/stats}. A summary of request rates, latencies, queues and disk use comes
 * first, followed by all other metrics of the node.
 */
final class StatsDocument {

    private final NodeView node;
    private final Supplier<List<Reading>> figures;
    private final Metrics metrics;
    private final Recent recent;
    private final long startedNs = System.nanoTime();

    /**
     * Creates the document, and starts to measure request rates.
     *
     * @param figures supplies the metrics of the node's storage, queues and replication
     * @param metrics supplies the counters of client requests
     */
    StatsDocument(NodeView node, Supplier<List<Reading>> figures, Metrics metrics) {
        this.node = node;
        this.figures = figures;
        this.metrics = metrics;
        this.recent = metrics.recent();
    }

    /**
     * Takes a snapshot of the request counters, from which rates are computed. Must be called every {@link
     * Recent#LOOK_MS}.
     */
    void look() {
        CurrentRing founded = node.founded();
        recent.look(System.nanoTime(), founded == null ? null : founded.ring().layout());
    }

    /** The document for this user, who is null for the holder of the admin token. */
    byte[] toBytes(@Nullable User reader) {
        long nowNs = System.nanoTime();
        List<Reading> readings = new ArrayList<>(metrics.requestReadings());
        readings.addAll(figures.get());
        Map<String, List<Reading>> byName = new LinkedHashMap<>();
        readings.forEach(reading ->
                byName.computeIfAbsent(reading.name(), any -> new ArrayList<>()).add(reading));
        JsonText json = new JsonText().beginObject();
        json.field("uptimeMs", (nowNs - startedNs) / 1_000_000);
        json.name("cpuSeconds").raw(cpuSeconds());
        operations(nowNs, json);
        json.name("unservedPerSecond10s");
        tenths(recent.unservedTenthsPerSecond(nowNs), json);
        json.name("bytesPerSecond").beginObject();
        json.field("read", recent.readPerSecond(nowNs));
        json.field("written", recent.writtenPerSecond(nowNs)).endObject();
        json.name("queueBytes");
        figures(byName.getOrDefault("queue_bytes", List.of()), json);
        disk(byName, json);
        topShards(nowNs, json);
        topKeys(reader, json);
        homeRequests(json);
        json.name("readings").beginObject();
        byName.forEach((name, same) -> reading(name, same, json));
        return json.endObject().endObject().toBytes();
    }

    private static String cpuSeconds() {
        long ms = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
        return BigDecimal.valueOf(ms, 3).toPlainString();
    }

    private void operations(long nowNs, JsonText json) {
        json.name("operations").beginObject();
        for (Verb verb : Verb.values()) {
            json.name(verb.word()).beginObject();
            for (int seconds : new int[] {1, 10, 60}) {
                json.name("perSecond" + seconds + "s");
                tenths(recent.tenthsPerSecond(verb, seconds, nowNs), json);
            }
            json.field("p50Us", recent.perMilleUs(verb, 500, nowNs));
            json.field("p99Us", recent.perMilleUs(verb, 990, nowNs));
            json.endObject();
        }
        json.endObject();
    }

    private static void disk(Map<String, List<Reading>> byName, JsonText json) {
        long volume = figure(byName, "storage_volume_bytes");
        long free = figure(byName, "storage_free_bytes");
        json.name("disk").beginObject();
        json.field("volumeBytes", volume);
        json.field("usedBytes", volume - free);
        json.field("freeBytes", free);
        json.field("liveDataBytes", figure(byName, "storage_live_data_bytes"));
        json.field("tableBytes", figure(byName, "storage_table_bytes"));
        json.field("reserveBytes", figure(byName, "storage_reserve_bytes"));
        json.endObject();
    }

    private void topShards(long nowNs, JsonText json) {
        json.name("topShards").beginArray();
        for (Recent.ShardRate rate : recent.topShards(nowNs)) {
            json.beginObject().field("shard", rate.shard()).name("perSecond");
            tenths(rate.tenthsPerSecond(), json);
            json.endObject();
        }
        json.endArray();
    }

    private void topKeys(@Nullable User reader, JsonText json) {
        CurrentRing founded = node.founded();
        json.name("topKeys").beginArray();
        for (Recent.KeyRate rate : recent.topKeys()) {
            Key key = rate.key();
            if (founded != null
                    && key.baseBucket() < founded.buckets().size()
                    && founded.deletion(key.baseBucket()) == null) {
                String bucket = founded.buckets().get(key.baseBucket()).name();
                json.beginObject().field("bucket", key.database() == 0 ? bucket : bucket + ':' + key.database());
                if (maySee(reader, bucket, key)) {
                    ValueText.key(key.bytes(), json);
                }
                json.field("shard", founded.ring().shardOf(key.slot()));
                json.field("perSecond", rate.perSecond()).endObject();
            }
        }
        json.endArray();
    }

    /** A key can be a secret, such as the id of a session. Who may change users could read it anyway. */
    private static boolean maySee(@Nullable User reader, String bucket, Key key) {
        return reader == null
                || reader.rights().admin().includes(AdminRole.FULL)
                || reader.rights().allows(Access.READ, bucket, key.bytes());
    }

    /** Left out while homes cannot move, so that the operator does not try. */
    private void homeRequests(JsonText json) {
        CurrentRing founded = node.founded();
        if (founded == null || !founded.has(Feature.LEADERS)) {
            return;
        }
        json.name("homeRequests").beginObject();
        for (int shard = 0; shard < founded.ring().shards(); shard++) {
            long requests = node.homeRequests(shard);
            if (requests > 0) {
                json.field(Integer.toString(shard), requests);
            }
        }
        json.endObject();
    }

    private static long figure(Map<String, List<Reading>> byName, String name) {
        return byName.getOrDefault(name, List.of()).stream()
                .mapToLong(Reading::value)
                .sum();
    }

    private static void tenths(long tenths, JsonText json) {
        json.raw(BigDecimal.valueOf(tenths, 1).toPlainString());
    }

    private static void reading(String name, List<Reading> same, JsonText json) {
        if (same.size() == 1 && same.getFirst().label() == null) {
            json.field(name, same.getFirst().value());
            return;
        }
        json.name(name);
        figures(same, json);
    }

    /** Appends the values of one metric as a JSON object, with one field for each value of the metric's label. */
    private static void figures(List<Reading> same, JsonText json) {
        json.beginObject();
        for (Reading reading : same) {
            json.field(String.valueOf(reading.labelValue()), reading.value());
        }
        json.endObject();
    }
}
