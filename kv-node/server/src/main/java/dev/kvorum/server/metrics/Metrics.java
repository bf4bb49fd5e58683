package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.Capacity;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.metrics.RequestMeter.End;
import dev.kvorum.server.metrics.RequestMeter.Verb;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All metrics of a process. Created once at startup; the HTTP and RESP doors of each event loop then get a request
 * meter of their own from it. The JVM's metrics are registered here, and Vert.x and other libraries add theirs to
 * {@link #registry}.
 */
public final class Metrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final PrometheusText own = new PrometheusText();
    private final JvmGcMetrics gc = new JvmGcMetrics();
    private final List<RequestMeter> meters = new CopyOnWriteArrayList<>();
    private final List<SlotMeter> slotMeters = new CopyOnWriteArrayList<>();
    private final OverloadReadings overload = new OverloadReadings();

    /** Of the last minute; {@link Recent} renews it. */
    volatile Capacity.Load load = new Capacity.Load(0, 0);

    /** Null while the node has no ring; {@link Recent} renews it. */
    volatile Recent.@Nullable ShardTotals minuteAgo;

    public Metrics() {
        gc.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    public PrometheusMeterRegistry registry() {
        return registry;
    }

    public OverloadReadings overload() {
        return overload;
    }

    /** A new meter for the requests of one protocol on one event loop. */
    public RequestMeter meter(String protocol) {
        RequestMeter meter = new RequestMeter(protocol, () -> load);
        meters.add(meter);
        return meter;
    }

    /** A new meter that counts the requests of one event loop by slot. */
    public SlotMeter slotMeter() {
        SlotMeter meter = new SlotMeter();
        slotMeters.add(meter);
        return meter;
    }

    /** Creates a tracker for the request rates and latencies of the last minute. It counts from now. */
    public Recent recent() {
        return new Recent(this, System.nanoTime());
    }

    Totals totals(long atNs) {
        return Totals.of(meters, atNs);
    }

    /** The requests of about the last minute for each shard; empty while the node has no ring. For any thread. */
    public List<Long> recentByShard() {
        Recent.ShardTotals before = minuteAgo;
        if (before == null) {
            return List.of();
        }
        long[] now = byShard(before.layout());
        return IntStream.range(0, now.length)
                .mapToObj(shard -> now[shard] - before.requests()[shard])
                .toList();
    }

    /** Requests since the start, for each shard. */
    long[] byShard(ShardLayout layout) {
        long[] requests = new long[layout.shards()];
        slotMeters.forEach(meter -> meter.addTo(requests, layout));
        return requests;
    }

    /** The samples of keys that all loops have taken since the last call. */
    Map<Key, Long> takeKeySamples() {
        Map<Key, Long> samples = new HashMap<>();
        slotMeters.forEach(meter -> meter.keys.moveTo(samples));
        return samples;
    }

    /** The text of {@code GET /metrics}: requests and the node's readings, then the JVM and libraries. */
    public String scrape(List<Reading> readings) {
        return own.of(List.copyOf(meters), readings) + registry.scrape();
    }

    /**
     * The request counts and p99 latencies of the HTTP and RESP doors since the start, for {@code GET /admin/v1/stats}.
     */
    public List<Reading> requestReadings() {
        List<Reading> readings = new ArrayList<>();
        for (Verb verb : Verb.values()) {
            for (End end : End.values()) {
                long count = meters.stream()
                        .mapToLong(meter -> meter.count(verb, end))
                        .sum();
                String name = "requests_" + verb.word() + '_' + end.word() + "_total";
                readings.add(Reading.of(name, "Requests since the start.", count));
            }
            String name = "request_" + verb.word() + "_p99_us";
            readings.add(Reading.of(name, "The 99th percentile of request latency since the start.", p99Us(verb)));
        }
        return readings;
    }

    /** The upper bound of the histogram's bucket that contains the 99th percentile; 0 without requests. */
    private long p99Us(Verb verb) {
        long[] counts = new long[RequestMeter.BOUNDS_NS.length + 1];
        long total = 0;
        for (int i = 0; i < counts.length; i++) {
            int bucket = i;
            counts[i] = meters.stream()
                    .mapToLong(meter -> meter.bucket(verb, bucket))
                    .sum();
            total += counts[i];
        }
        long upToHere = 0;
        for (int i = 0; i < counts.length; i++) {
            upToHere += counts[i];
            if (total > 0 && upToHere * 100 >= total * 99) {
                int bound = Math.min(i, RequestMeter.BOUNDS_NS.length - 1);
                return RequestMeter.BOUNDS_NS[bound] / 1_000;
            }
        }
        return 0;
    }

    @Override
    public void close() {
        gc.close();
        own.close();
        registry.close();
    }
}
