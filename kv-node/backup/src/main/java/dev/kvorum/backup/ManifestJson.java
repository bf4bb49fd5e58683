package dev.kvorum.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.ring.SlotRange;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The stored form of a manifest, and of the note of one range. Every later release must read it. */
final class ManifestJson {

    @FunctionalInterface
    interface Element<T> {
        void write(T value, JsonGenerator out) throws IOException;
    }

    private ManifestJson() {}

    static byte[] write(Manifest manifest) {
        return SealedJson.write(out -> {
            writeHeading(manifest.heading(), out);
            writeBuckets(manifest.buckets(), manifest.heading().featureLevel(), out);
            writeList("ranges", manifest.ranges(), ManifestJson::writeRange, out);
            out.writeStringField("clusterName", manifest.clusterName());
        });
    }

    static byte[] write(StoredRange range) {
        return SealedJson.write(out -> writeRange(range, out));
    }

    static Manifest read(SealedJson in) throws IOException {
        Heading heading = readHeading(in);
        return new Manifest(
                heading,
                in.list("buckets", bucket -> readBucket(bucket, heading.featureLevel())),
                in.list("ranges", ManifestJson::readRange),
                in.lastText("clusterName"));
    }

    private static void writeHeading(Heading heading, JsonGenerator out) throws IOException {
        out.writeNumberField("featureLevel", heading.featureLevel());
        out.writeStringField("clusterId", heading.ref().clusterId());
        out.writeStringField("id", heading.ref().id());
        out.writeStringField("name", heading.name());
        out.writeNumberField("sequence", heading.sequence());
        out.writeNumberField("beganMs", heading.beganMs());
        out.writeStringField("parent", heading.parent());
        writeList("ancestors", heading.ancestors(), (id, to) -> to.writeStringField("clusterId", id), out);
        out.writeBooleanField("partial", heading.partial());
    }

    private static Heading readHeading(SealedJson in) throws IOException {
        int featureLevel = in.known("featureLevel", Feature.KNOWN_LEVEL);
        return new Heading(
                new BackupRef(in.text("clusterId"), in.text("id")),
                in.text("name"),
                in.number("sequence"),
                in.number("beganMs"),
                in.at("parent").getValueAsString(),
                in.list("ancestors", each -> each.text("clusterId")),
                featureLevel,
                in.at("partial").getBooleanValue());
    }

    static void writeBuckets(List<BucketSettings> buckets, int featureLevel, JsonGenerator out) throws IOException {
        writeList("buckets", buckets, (bucket, to) -> writeBucket(bucket, featureLevel, to), out);
    }

    private static void writeBucket(BucketSettings bucket, int featureLevel, JsonGenerator out) throws IOException {
        out.writeStringField("name", bucket.name());
        out.writeStringField("mode", bucket.mode().toString());
        out.writeStringField("conflict", bucket.conflict().toString());
        out.writeStringField("read", bucket.read().toString());
        out.writeStringField("write", bucket.write().toString());
        out.writeBooleanField("sloppy", bucket.sloppy());
        out.writeNumberField("database", bucket.database());
        out.writeBooleanField("oneSlot", bucket.oneSlot());
        out.writeBooleanField("splitTransactions", bucket.splitTransactions());
        out.writeNumberField("maxPairBytes", bucket.maxPairBytes());
        out.writeBooleanField("scripts", bucket.scripts());
        out.writeBooleanField("redis", bucket.isRedis());
        out.writeBooleanField("crossSlot", bucket.crossSlot());
        if (bucket.crossSlot()) {
            boolean isByKey = bucket.traits().crossSlot() == CrossSlot.ORDER_BY_KEY;
            out.writeStringField("pipelineOrder", isByKey ? "key" : "connection");
        }
        if (featureLevel >= Feature.PRIVATE_BUCKETS.level()) {
            out.writeBooleanField("private", bucket.markedPrivate());
        }
        if (featureLevel >= Feature.STORED_CONFIG.level()) {
            writeSettings("config", bucket.config().declared(), out);
            writeSettings("configSet", bucket.config().set(), out);
        }
        CacheLimit limit = bucket.cacheLimit();
        if (limit != null) {
            out.writeStringField("evictionPolicy", limit.policy().toString());
            out.writeNumberField("maxBytes", limit.maxBytes());
        }
    }

    private static void writeSettings(String field, SortedMap<RedisSetting, String> values, JsonGenerator out)
            throws IOException {
        writeList(
                field,
                List.copyOf(values.entrySet()),
                (each, to) -> {
                    to.writeStringField("name", each.getKey().word());
                    to.writeStringField("value", each.getValue());
                },
                out);
    }

    private static SortedMap<RedisSetting, String> readSettings(String field, SealedJson in) throws IOException {
        SortedMap<RedisSetting, String> values = new TreeMap<>();
        in.list(field, each -> Map.entry(RedisSetting.parse(each.text("name")), each.text("value")))
                .forEach(each -> values.put(each.getKey(), each.getValue()));
        return values;
    }

    static BucketSettings readBucket(SealedJson in, int featureLevel) throws IOException {
        var bucket = new BucketSettings(
                in.text("name"),
                BucketSettings.Mode.parse(in.text("mode")),
                BucketSettings.Conflict.parse(in.text("conflict")),
                Level.parse(in.text("read")),
                Level.parse(in.text("write")),
                in.at("sloppy").getBooleanValue(),
                in.at("database").getIntValue(),
                readTraits(in, featureLevel));
        boolean isMarked = featureLevel >= Feature.PRIVATE_BUCKETS.level()
                && in.at("private").getBooleanValue();
        RedisConfig config = featureLevel >= Feature.STORED_CONFIG.level()
                ? new RedisConfig(readSettings("config", in), readSettings("configSet", in))
                : RedisConfig.NONE;
        CacheLimit limit = readCacheLimit(in);
        BucketSettings limited =
                limit == null ? bucket : bucket.with(bucket.traits().limitedTo(limit));
        return (isMarked ? limited.asPrivate() : limited).with(config);
    }

    private static BucketTraits readTraits(SealedJson in, int featureLevel) throws IOException {
        boolean oneSlot = in.at("oneSlot").getBooleanValue();
        boolean splitTransactions = in.at("splitTransactions").getBooleanValue();
        int maxPairBytes = in.at("maxPairBytes").getIntValue();
        boolean scripts = in.at("scripts").getBooleanValue();
        boolean redis =
                featureLevel >= Feature.DATABASES.level() && in.at("redis").getBooleanValue();
        CrossSlot order =
                featureLevel >= Feature.CROSS_SLOT.level() && in.at("crossSlot").getBooleanValue()
                        ? CrossSlot.ofOrder(in.text("pipelineOrder"))
                        : CrossSlot.OFF;
        return new BucketTraits(oneSlot, splitTransactions, maxPairBytes, scripts, redis, null, order);
    }

    private static @Nullable CacheLimit readCacheLimit(SealedJson in) throws IOException {
        String policy = in.lastText("evictionPolicy");
        return policy.isEmpty() ? null : new CacheLimit(in.number("maxBytes"), EvictionPolicy.parse(policy));
    }

    private static void writeRange(StoredRange range, JsonGenerator out) throws IOException {
        writeSlots(range.slots(), out);
        out.writeStringField("attempt", HexFormat.of().toHexDigits(range.attempt()));
        out.writeNumberField("keys", range.contents().keys());
        out.writeStringField("xor", HexFormat.of().toHexDigits(range.contents().hash()));
        out.writeNumberField("bytes", range.contents().bytes());
        out.writeNumberField("highestHlc", range.contents().highestHlc());
        out.writeStringField("keyId", range.keyId());
        writeList("files", range.files(), ManifestJson::writeFile, out);
        if (!range.earlier().isEmpty() || range.horizonMs() != 0) {
            writeList("earlier", range.earlier(), ManifestJson::writeRange, out);
        }
        if (range.horizonMs() != 0) {
            out.writeNumberField("horizonMs", range.horizonMs());
        }
    }

    static StoredRange readRange(SealedJson in) throws IOException {
        return readAttempt(in)
                .withEarlier(in.lastList("earlier", ManifestJson::readRange))
                .withHorizon(in.lastNumber("horizonMs"));
    }

    private static StoredRange readAttempt(SealedJson in) throws IOException {
        return new StoredRange(
                readSlots(in),
                HexFormat.fromHexDigitsToLong(in.text("attempt")),
                new Contents(
                        in.number("keys"),
                        HexFormat.fromHexDigitsToLong(in.text("xor")),
                        in.number("bytes"),
                        in.number("highestHlc")),
                in.text("keyId"),
                in.list("files", ManifestJson::readFile));
    }

    static StoredFile readFile(SealedJson in) throws IOException {
        return new StoredFile(readSlots(in), in.number("size"), in.text("sha256"));
    }

    static void writeFile(StoredFile file, JsonGenerator out) throws IOException {
        writeSlots(file.slots(), out);
        out.writeNumberField("size", file.sizeBytes());
        out.writeStringField("sha256", file.sha256());
    }

    private static void writeSlots(SlotRange slots, JsonGenerator out) throws IOException {
        out.writeNumberField("first", slots.first());
        out.writeNumberField("last", slots.end() - 1);
    }

    private static SlotRange readSlots(SealedJson in) throws IOException {
        return new SlotRange(in.at("first").getIntValue(), in.at("last").getIntValue() + 1);
    }

    static <T> void writeList(String field, List<T> values, Element<T> element, JsonGenerator out) throws IOException {
        out.writeArrayFieldStart(field);
        for (T value : values) {
            out.writeStartObject();
            element.write(value, out);
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
