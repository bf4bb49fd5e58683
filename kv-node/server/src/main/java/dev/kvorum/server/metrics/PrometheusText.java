package dev.kvorum.server.metrics;

import static java.util.stream.Collectors.groupingBy;

import dev.kvorum.server.door.Reading;
import dev.kvorum.server.metrics.RequestMeter.End;
import dev.kvorum.server.metrics.RequestMeter.Verb;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Hands the node's own figures to the Prometheus client, which checks their names and writes the text. */
final class PrometheusText implements AutoCloseable {

    private static final String PREFIX = "kvorum_";
    private static final Pattern NUMBER = Pattern.compile("(?<= |,le=\")-?\\d+\\.\\d+(E-?\\d+)?(?=\n|\"})");
    private static final Pattern PROTOCOL = Pattern.compile("\\{(.+),(protocol=\"\\w+\")");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<String, MetricSnapshot.Builder<?>> metrics = new HashMap<>();

    PrometheusText() {
        MultiCollector collector = () -> new MetricSnapshots(metrics.values().stream()
                .<MetricSnapshot>map(MetricSnapshot.Builder::build)
                .toList());
        registry.getPrometheusRegistry().register(collector);
    }

    synchronized String of(List<RequestMeter> meters, List<Reading> readings) {
        metrics.clear();
        meters.stream()
                .collect(groupingBy(RequestMeter::protocol))
                .forEach((protocol, loops) -> addDoor(Labels.of("protocol", protocol), loops));
        for (Reading reading : readings) {
            Labels labels = reading.label() == null ? Labels.EMPTY : Labels.of(reading.label(), reading.labelValue());
            add(reading.name(), reading.help(), labels, reading.value());
        }
        return respelled(registry.scrape());
    }

    /**
     * Reformats the Prometheus library's output, because users' queries and scripts match on the exact text. Numbers
     * become plain decimals: {@code 1} for {@code 1.0}, and {@code 0.00005} for {@code 5.0E-5}. The protocol label,
     * which the library sorts among the others, is moved to the front.
     */
    private static String respelled(String text) {
        String plain = NUMBER.matcher(text)
                .replaceAll(number ->
                        new BigDecimal(number.group()).stripTrailingZeros().toPlainString());
        return PROTOCOL.matcher(plain).replaceAll("{$2,$1");
    }

    private void addDoor(Labels door, List<RequestMeter> loops) {
        for (Verb verb : Verb.values()) {
            Labels operation = door.add("operation", verb.word());
            addDurations(operation, verb, loops);
            for (End end : End.values()) {
                String help = "Data requests by protocol, operation and outcome.";
                long count = sum(loops, loop -> loop.count(verb, end));
                add("requests_total", help, operation.add("outcome", end.word()), count);
            }
        }
        String refused = "Requests that the HTTP or RESP listener refused without running them.";
        add("requests_refused_total", refused, door, sum(loops, RequestMeter::refusals));
        String tooLarge = "Requests and commands that were refused for passing a limit on their size or work.";
        add("requests_too_large_total", tooLarge, door, sum(loops, RequestMeter::tooLarge));
        String bytes = "Bytes of values that clients wrote and read.";
        add("value_bytes_total", bytes, door.add("direction", "written"), sum(loops, RequestMeter::bytesWritten));
        add("value_bytes_total", bytes, door.add("direction", "read"), sum(loops, RequestMeter::bytesRead));
        add("connections", "Open client connections.", door, sum(loops, RequestMeter::connections));
    }

    private void addDurations(Labels labels, Verb verb, List<RequestMeter> loops) {
        var buckets = ClassicHistogramBuckets.builder();
        long[] boundsNs = RequestMeter.BOUNDS_NS;
        for (int i = 0; i <= boundsNs.length; i++) {
            int bucket = i;
            double bound = i == boundsNs.length ? Double.POSITIVE_INFINITY : boundsNs[i] / 1e9;
            buckets.bucket(bound, sum(loops, loop -> loop.bucket(verb, bucket)));
        }
        double seconds = sum(loops, loop -> loop.sumNs(verb)) / 1e9;
        String help = "Time from reading a request to answering it.";
        var histogram =
                (HistogramSnapshot.Builder) metric("request_duration_seconds", help, HistogramSnapshot.builder());
        histogram.dataPoint(new HistogramDataPointSnapshot(buckets.build(), seconds, labels, Exemplars.EMPTY, 0));
    }

    private void add(String name, String help, Labels labels, long value) {
        if (name.endsWith("_total")) {
            var counter = (CounterSnapshot.Builder) metric(name, help, CounterSnapshot.builder());
            counter.dataPoint(new CounterDataPointSnapshot((double) value, labels, null, 0));
        } else {
            var gauge = (GaugeSnapshot.Builder) metric(name, help, GaugeSnapshot.builder());
            gauge.dataPoint(new GaugeDataPointSnapshot((double) value, labels, null));
        }
    }

    /**
     * Returns the builder for a metric, created on first use. The name is sanitized because the Prometheus client wants
     * a counter's name without {@code _total}, and appends that itself.
     */
    private MetricSnapshot.Builder<?> metric(String name, String help, MetricSnapshot.Builder<?> empty) {
        return metrics.computeIfAbsent(
                name,
                first -> empty.name(PrometheusNaming.sanitizeMetricName(PREFIX + name))
                        .help(help));
    }

    private static long sum(List<RequestMeter> loops, ToLongFunction<RequestMeter> figure) {
        return loops.stream().mapToLong(figure).sum();
    }

    @Override
    public void close() {
        registry.close();
    }
}
