package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.server.keyring.KeysDirectory;
import dev.kvorum.testkit.Http;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the reference page of metrics lists what a serving node exposes. */
class MetricsPageIT extends OnRealNodes {

    private static final Path PAGE = Path.of("../../docs/reference/metrics.md");
    private static final Pattern HELP = Pattern.compile("# HELP (\\S+) (.*)");
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (.*)");
    private static final Pattern SAMPLE = Pattern.compile("([a-z_]+?)(_bucket|_sum|_count)?(\\{(.*)})? .*");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

    private static final String OWN_HEAD = """
            # Metrics of a node

            This page is generated from `GET /metrics` on port 9600. The [glossary](../glossary.md) explains the terms.
            Labels never contain keys. The operator has [its own metrics](operator-settings.md#metrics).

            | name | type | meaning |
            |---|---|---|
            """;

    private static final String LIBRARIES_HEAD = """

            ## JVM, process and thread pools

            These come from Micrometer and Vert.x, and their `# HELP` lines explain them. `jvm_gc_…` joins them after
            the first collection.

            | name | type |
            |---|---|
            """;

    @Test
    void thePageSaysWhatANodeExposes() throws Exception {
        String page;
        KeysDirectory keys = new KeysDirectory(directory.resolve("keys")).write(1, 1);
        start(keys.variables("boringssl"));
        var limit = new CacheLimit(1 << 20, EvictionPolicy.ALLKEYS_LRU);
        nodes.buckets.add(BucketSettings.named("cache").with(BucketTraits.STANDARD.limitedTo(limit)));
        nodes.buckets.add(BucketSettings.led("one").with(new BucketTraits(true, false, 10_240, false)));
        nodes.foundAll();
        // Has the single shard sampled now, and not only in some seconds.
        assertThat(admin.send(0, "GET", ":9600/admin/v1/sizes", "").body()).contains("\"bytes\"");
        page = page(metrics(scrape(nodes.host(0))));
        if (Boolean.getBoolean("kvorum.write")) {
            Files.writeString(PAGE, page);
        }
        assertThat(PAGE)
                .as("write it with: mvn -pl kv-node/server -am test -Dtest=MetricsPageIT -Dkvorum.write=true")
                .hasContent(page);
    }

    private static List<String> scrape(String host) {
        return Http.once("GET", "http://" + host + ":9600/metrics", "")
                .body()
                .lines()
                .toList();
    }

    private static SortedMap<String, Metric> metrics(List<String> lines) {
        SortedMap<String, Metric> metrics = new TreeMap<>();
        for (String line : lines) {
            Matcher help = HELP.matcher(line);
            Matcher type = TYPE.matcher(line);
            Matcher sample = SAMPLE.matcher(line);
            if (help.matches()) {
                metrics.computeIfAbsent(help.group(1), any -> new Metric()).help = help.group(2);
            } else if (type.matches()) {
                metrics.computeIfAbsent(type.group(1), any -> new Metric()).type = type.group(2);
            } else if (sample.matches() && sample.group(4) != null) {
                Metric metric = metrics.get(sample.group(1));
                if (metric != null && metric.labels.isEmpty()) {
                    metric.labels = labels(sample.group(4));
                }
            }
        }
        return metrics;
    }

    /**
     * Renders the Markdown of {@code docs/reference/metrics.md}. The garbage collector's metrics are left out, because
     * they appear only after its first run.
     */
    private static String page(SortedMap<String, Metric> metrics) {
        metrics.keySet().removeIf(name -> name.startsWith("jvm_gc_"));
        StringBuilder own = new StringBuilder(OWN_HEAD);
        StringBuilder libraries = new StringBuilder(LIBRARIES_HEAD);
        metrics.forEach((name, metric) -> {
            String labels = metric.labels.isEmpty() ? "" : "{" + metric.labels + "}";
            String row = "| `%s%s` | %s |".formatted(name, labels, metric.type);
            if (name.startsWith("kvorum_")) {
                own.append("%s %s |\n".formatted(row, metric.help.replace("|", "\\|")));
            } else {
                libraries.append(row).append('\n');
            }
        });
        return own.append(libraries).toString();
    }

    private static String labels(String text) {
        return String.join(
                ",",
                LABEL.matcher(text)
                        .results()
                        .map(label -> label.group(1))
                        .filter(label -> !label.equals("le"))
                        .toList());
    }

    private static final class Metric {
        private String type = "";
        private String help = "";
        private String labels = "";
    }
}
