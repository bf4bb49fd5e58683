package dev.kvorum.operator.fake;

import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Origin;
import dev.kvorum.operator.node.KeysReport;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.LoadReport;
import dev.kvorum.operator.node.NodeAdminException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What empty fake nodes find in a backup store, and how far they have loaded it. A load ends when the test says so. */
public final class FakeLoads {

    public final List<LoadOrder> orders = new ArrayList<>();

    /** The newest backup in the store. */
    public @Nullable String latest;

    /** The names of the buckets in any backup. */
    public List<String> buckets = List.of("default");

    /** Their settings; null for nodes of release 0.4.0, which do not report them. */
    public @Nullable List<BootstrapDocument.Bucket> stored;

    /** The recovery points after the newest backup, each with the names of its buckets. */
    public final NavigableMap<Instant, List<String>> points = new TreeMap<>();

    /** False for nodes of release 0.3.0. */
    public boolean knowsPoints = true;

    public LoadReport.@Nullable Cause failure;

    private final Map<String, LoadReport> reports = new LinkedHashMap<>();
    private final Map<String, BootstrapDocument> documents = new TreeMap<>();

    void take(String node, LoadOrder order) {
        if (!knowsPoints && order instanceof LoadOrder.Search search && search.at() != null) {
            throw new NodeAdminException("at is unknown", 400);
        }
        orders.add(order);
        reports.put(
                node,
                switch (order) {
                    case LoadOrder.Search search -> found(search);
                    case LoadOrder.Load(String name, BootstrapDocument founding) -> {
                        documents.put(node, founding);
                        yield new LoadReport(
                                name,
                                "loading",
                                founding.origin(),
                                stored == null ? null : founding.buckets(),
                                0,
                                0,
                                null);
                    }
                });
    }

    private LoadReport found(LoadOrder.Search search) {
        String at = search.at();
        if (at != null || ("latest".equals(search.backup()) && search.before() == null && !points.isEmpty())) {
            return foundPoint(search.name(), at == null || at.equals("latest") ? Instant.MAX : Instant.parse(at));
        }
        String id = "latest".equals(search.backup()) ? latest : search.backup();
        if (id != null) {
            var origin = new Origin(List.of("former"), id, buckets, null, 0, null);
            return new LoadReport(search.name(), "found", origin, stored, 0, 0, null);
        }
        return search.ifNone().equals("empty")
                ? new LoadReport(search.name(), "none", null, null, 0, 0, null)
                : new LoadReport(
                        search.name(), "searching", null, null, 0, 0, new LoadReport.Cause("no_backup", "none"));
    }

    private LoadReport foundPoint(String name, Instant at) {
        var point = points.floorEntry(at);
        if (point == null || latest == null) {
            var cause = new LoadReport.Cause("no_point", "the nearest point is " + points.ceilingKey(at));
            return new LoadReport(name, "searching", null, null, 0, 0, cause);
        }
        String backup = latest + "_7_" + point.getKey().toEpochMilli();
        var origin = new Origin(List.of("former"), backup, point.getValue(), null, 0, Times.format(point.getKey()));
        return new LoadReport(name, "found", origin, stored, 0, 0, null);
    }

    /** Ends the loads of so many nodes, each at this time of its own clock. */
    public void finish(long... timesMs) {
        for (long timeMs : timesMs) {
            var next = reports.entrySet().stream()
                    .filter(each -> each.getValue().phase().equals("loading"))
                    .findFirst()
                    .orElseThrow();
            next.setValue(new LoadReport(
                    next.getValue().name(),
                    "loaded",
                    next.getValue().origin(),
                    next.getValue().buckets(),
                    100,
                    timeMs,
                    null));
        }
    }

    /** The node that got the first order forgets its work, as at a restart. */
    public void restartFirst() {
        reports.remove(reports.keySet().iterator().next());
    }

    /** A node that knows no keys is too old for backups too. */
    @Nullable
    LoadReport report(String node, @Nullable KeysReport keys) {
        LoadReport report = reports.getOrDefault(node, new LoadReport("", "idle", null, null, 0, 0, null));
        if (failure != null && report.phase().equals("loading")) {
            return new LoadReport(report.name(), report.phase(), report.origin(), report.buckets(), 0, 0, failure);
        }
        return keys == null ? null : report;
    }

    void requireLoaded(String node, BootstrapDocument document) {
        Origin origin = document.origin();
        if (origin != null
                && !(document.from(origin.at(0)).equals(documents.get(node))
                        && Objects.requireNonNull(reports.get(node)).hasLoaded())) {
            throw new AssertionError(node + " has not loaded " + document);
        }
    }
}
