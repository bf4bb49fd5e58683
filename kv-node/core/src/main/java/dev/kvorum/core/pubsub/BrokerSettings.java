package dev.kvorum.core.pubsub;

import dev.kvorum.core.pubsub.BrokerMessage.Setting;
import dev.kvorum.core.pubsub.BrokerMessage.SparseLimit;
import dev.kvorum.core.redis.hyperloglog.HyperLogLogCommands;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.RedisSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Each bucket's {@code notify-keyspace-events} and {@code hll-sparse-max-bytes}. Below feature level 23, brokers spread
 * them among each other. Such a value counts until the authority has one.
 */
final class BrokerSettings {

    private final TreeMap<Integer, EventFlags> storedFlags = new TreeMap<>();
    private final TreeMap<Integer, Integer> storedSparseBytes = new TreeMap<>();
    private final TreeMap<Integer, Setting> settings = new TreeMap<>();
    private final TreeMap<Integer, SparseLimit> sparseLimits = new TreeMap<>();
    private boolean hasEvents;

    boolean hasEvents() {
        return hasEvents;
    }

    EventFlags flags(int bucket) {
        EventFlags stored = storedFlags.get(bucket);
        return stored != null ? stored : setting(bucket).flags();
    }

    int maxSparseBytes(int bucket) {
        Integer stored = storedSparseBytes.get(bucket);
        return stored != null ? stored : sparseLimit(bucket).bytes();
    }

    Setting setting(int bucket) {
        return settings.getOrDefault(bucket, new Setting(bucket, 0, EventFlags.NONE));
    }

    SparseLimit sparseLimit(int bucket) {
        return sparseLimits.getOrDefault(bucket, new SparseLimit(bucket, 0, HyperLogLogCommands.MAX_SPARSE_BYTES));
    }

    void onBuckets(List<BucketSettings> buckets) {
        storedFlags.clear();
        storedSparseBytes.clear();
        for (int number = 0; number < buckets.size(); number++) {
            String letters = buckets.get(number).config().get(RedisSetting.EVENTS);
            EventFlags flags = letters == null ? null : EventFlags.parse(letters);
            if (flags != null) {
                storedFlags.put(number, flags);
            }
            String bytes = buckets.get(number).config().get(RedisSetting.SPARSE_BYTES);
            if (bytes != null) {
                storedSparseBytes.put(number, Integer.parseInt(bytes));
            }
        }
        settings.keySet().removeAll(storedFlags.keySet());
        sparseLimits.keySet().removeAll(storedSparseBytes.keySet());
        noteEvents();
    }

    /** Returns whether it is news. */
    boolean adopt(Setting setting) {
        boolean isNews = !storedFlags.containsKey(setting.bucket()) && setting.replaces(setting(setting.bucket()));
        if (isNews) {
            settings.put(setting.bucket(), setting);
            noteEvents();
        }
        return isNews;
    }

    boolean adopt(SparseLimit limit) {
        boolean isNews = !storedSparseBytes.containsKey(limit.bucket()) && limit.replaces(sparseLimit(limit.bucket()));
        if (isNews) {
            sparseLimits.put(limit.bucket(), limit);
        }
        return isNews;
    }

    private void noteEvents() {
        hasEvents = storedFlags.values().stream().anyMatch(flags -> flags.bits() != 0)
                || settings.values().stream().anyMatch(each -> each.flags().bits() != 0);
    }

    List<BrokerMessage> toSpread() {
        List<BrokerMessage> all = new ArrayList<>(settings.values());
        all.addAll(sparseLimits.values());
        return all;
    }

    SortedMap<Integer, SortedMap<RedisSetting, String>> unstored() {
        SortedMap<Integer, SortedMap<RedisSetting, String>> all = new TreeMap<>();
        settings.forEach((bucket, each) -> all.computeIfAbsent(bucket, _ -> new TreeMap<>())
                .put(RedisSetting.EVENTS, each.flags().text()));
        sparseLimits.forEach((bucket, each) -> all.computeIfAbsent(bucket, _ -> new TreeMap<>())
                .put(RedisSetting.SPARSE_BYTES, Integer.toString(each.bytes())));
        return all;
    }
}
