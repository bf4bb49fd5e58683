package dev.kvorum.operator.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.Sample;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The history of each cluster, by the uid of its KVCluster. Any thread may call. */
public final class Histories {

    private static final List<String> COLUMNS = List.of(
            "fromMs",
            "untilMs",
            "nodes",
            "silent",
            "replicas",
            "activity",
            "wanted",
            "reason",
            "ops",
            "cpu",
            "storage",
            "p99",
            "opsTarget",
            "cpuTarget",
            "storageTarget",
            "p99Target");

    private final Map<String, History> byUid = new ConcurrentHashMap<>();
    private volatile long nowMs;

    /** Tells the time on the clock of the samples, and forgets the clusters that have had none for a day. */
    public void tick(long nowMs) {
        this.nowMs = nowMs;
        byUid.values().removeIf(history -> history.isExpired(nowMs));
    }

    /** Adds a sample to which the {@code needed} pods should have answered, and the decision that followed it. */
    public void add(String uid, Sample sample, List<String> needed, Decision decision, Autoscaling spec) {
        byUid.compute(uid, (_, known) -> {
            History history = Objects.requireNonNullElseGet(known, History::new);
            history.add(Point.of(sample, needed, decision, spec));
            return history;
        });
    }

    /**
     * A table with one row for each point, oldest first; empty if the cluster was never sampled. Times count from now
     * and are negative, so the reader's clock need not agree with the operator's.
     */
    public Optional<JsonNode> document(String uid) {
        return Optional.ofNullable(byUid.get(uid)).map(history -> {
            List<Point> points = history.points();
            long atMs = nowMs;
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("gapMs", History.GAP_MS);
            COLUMNS.forEach(document.putArray("columns")::add);
            ArrayNode rows = document.putArray("rows");
            points.forEach(point -> fill(rows.addArray(), point, atMs));
            return document;
        });
    }

    private static void fill(ArrayNode row, Point point, long nowMs) {
        Point.State state = point.state();
        row.add(point.fromMs() - nowMs)
                .add(point.untilMs() - nowMs)
                .add(state.nodes())
                .add(state.silent())
                .add(state.replicas())
                .add(state.activity().name().toLowerCase(Locale.ROOT))
                .add(state.wanted())
                .add(state.reason() == null ? null : state.reason().word())
                .add(rounded(point.load().ops()))
                .add(rounded(point.load().cpuPercent()))
                .add(rounded(point.load().storagePercent()))
                .add(rounded(point.load().p99Ms()))
                .add(state.targets().opsPerNode())
                .add(state.targets().cpuUtilization())
                .add(state.targets().storageUtilization())
                .add(state.targets().p99Milliseconds());
    }

    private static @Nullable Double rounded(float figure) {
        return Float.isFinite(figure) ? Math.round(figure * 10.0) / 10.0 : null;
    }
}
