package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.stats.Counters;
import dev.kvorum.core.stats.Ledger;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.SharedRounds;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Keeps this node's {@link Ledger} in step with those of the others. In a round, it tells all nodes its own counters,
 * and gets theirs with the stamps of their other entries. A second question fetches the entries that it lacks.
 */
final class ClusterFigures {

    /** The entries of users are named {@code user/<what>/<user>}. */
    static final String OF_USER = "user/";

    /** A sum is reused this long for each other node, so that a node is asked about a hundred times a second. */
    private static final int REUSE_MS = 10;

    private static final int MAX_REUSE_MS = 500;

    /** A retired node still answers its last clients, and an unknown one may be new. So they get this long to end. */
    private static final int GONE_MS = 3_600_000;

    private record Report(Ledger.Entry own, Counters gauges, Map<String, Long> stamps) {}

    private final NodeView node;
    private final Inquiries inquiries;
    private final NodeFigures own;
    private final Consumer<Ledger> changed;
    private final Ledger ledger = new Ledger();
    private final long process = ThreadLocalRandom.current().nextLong();
    private final SharedRounds<Scope, Figures> rounds;
    private Figures latest = Figures.NONE;
    private long reusedUntilMs = Long.MIN_VALUE;
    private boolean hasHeardAll;

    /** @param changed is called when the entries of users may have changed */
    ClusterFigures(NodeView node, Inquiries inquiries, NodeFigures own, Consumer<Ledger> changed) {
        this.node = node;
        this.inquiries = inquiries;
        this.own = own;
        this.changed = changed;
        this.rounds = new SharedRounds<>(inquiries, _ -> round(), _ -> 0);
        inquiries.serve(Topic.COUNTERS, in -> Future.succeededFuture(Inquiries.bytes(out -> answer(in, out))));
    }

    Future<Figures> recent() {
        return Clock.nowMs() < reusedUntilMs ? Future.succeededFuture(latest) : fresh();
    }

    Future<Figures> fresh() {
        return rounds.next(Scope.CLUSTER);
    }

    /** A new process fetches the ledger unasked, or a rolling restart without a scrape would lose it. */
    void catchUp() {
        if (!hasHeardAll && !inquiries.others(Scope.CLUSTER).isEmpty()) {
            var _ = fresh();
        }
    }

    /** Sets an entry of a user, and completes when the nodes that answer have it. */
    Future<?> put(String name, Counters value) {
        Ledger.Entry entry = ledger.put(node.clusterMs(), name, value);
        changed.accept(ledger);
        return ask(inquiries.others(Scope.CLUSTER), List.of(entry), List.of());
    }

    private Future<Figures> round() {
        Figures here = own.read();
        Ledger.Entry entry = record(here);
        List<NodeId> others = inquiries.others(Scope.CLUSTER);
        return ask(others, List.of(entry), List.of())
                .compose(reports -> fetchMissing(reports).map(isWhole -> {
                    if (isWhole && reports.size() == others.size()) {
                        hasHeardAll |= !others.isEmpty();
                        ledger.fold(node.clusterMs(), each -> hasEnded(each, entry, reports));
                    }
                    List<Counters> gauges = new ArrayList<>(here.gauges());
                    reports.values().forEach(report -> gauges.add(report.gauges));
                    Figures sum = new Figures(ledger.total(), gauges);
                    latest = sum;
                    reusedUntilMs = Clock.nowMs() + Math.min(MAX_REUSE_MS, REUSE_MS * others.size());
                    return sum;
                }));
    }

    /** Tells whether the ledger then has all that the reports have named. */
    private Future<Boolean> fetchMissing(Map<NodeId, Report> reports) {
        Map<String, Map.Entry<NodeId, Long>> missing = new TreeMap<>();
        List<String> current =
                reports.values().stream().map(report -> report.own.name()).toList();
        reports.forEach((from, report) -> report.stamps.forEach((name, stamp) -> {
            if (!current.contains(name) && !isObsolete(name) && ledger.lacks(name, stamp)) {
                missing.merge(name, Map.entry(from, stamp), (a, b) -> a.getValue() >= b.getValue() ? a : b);
            }
        }));
        Map<NodeId, List<String>> byNode = new HashMap<>();
        missing.forEach((name, at) ->
                byNode.computeIfAbsent(at.getKey(), _ -> new ArrayList<>()).add(name));
        return Future.all(byNode.entrySet().stream()
                        .map(wanted -> ask(List.of(wanted.getKey()), List.of(), wanted.getValue()))
                        .toList())
                .map(_ -> missing.entrySet().stream()
                        .noneMatch(each ->
                                ledger.lacks(each.getKey(), each.getValue().getValue())));
    }

    private Future<Map<NodeId, Report>> ask(Collection<NodeId> nodes, List<Ledger.Entry> told, List<String> wanted) {
        Consumer<WireWriter> question = out -> {
            write(told, out);
            out.putVar(wanted.size());
            wanted.forEach(out::putText);
        };
        return inquiries.ask(nodes, Topic.COUNTERS, question).map(answers -> {
            Map<NodeId, Report> reports = new HashMap<>();
            answers.forEach((from, in) -> reports.put(from, take(in)));
            return reports;
        });
    }

    private void answer(WireReader question, WireWriter out) {
        merge(question);
        Figures here = own.read();
        record(here).write(out);
        here.gauges().getFirst().write(out);
        Map<String, Long> stamps = ledger.stamps();
        out.putVar(stamps.size());
        stamps.forEach((name, stamp) -> out.putText(name).putVar(stamp));
        List<String> wanted = question.getList(1, WireReader::getText);
        write(wanted.stream().map(ledger::get).filter(Objects::nonNull).toList(), out);
    }

    private Report take(WireReader answer) {
        Report report = new Report(Ledger.Entry.read(answer), Counters.read(answer), new HashMap<>());
        for (int left = answer.getCount(2); left > 0; left--) {
            report.stamps.put(answer.getText(), answer.getVar());
        }
        ledger.merge(report.own);
        merge(answer);
        return report;
    }

    private static void write(List<Ledger.Entry> entries, WireWriter out) {
        out.putVar(entries.size());
        entries.forEach(entry -> entry.write(out));
    }

    private void merge(WireReader in) {
        List<Ledger.Entry> entries = in.getList(1, Ledger.Entry::read);
        entries.forEach(ledger::merge);
        if (entries.stream().anyMatch(entry -> entry.name().startsWith(OF_USER))) {
            ledger.forget(this::isObsolete);
            changed.accept(ledger);
        }
    }

    private Ledger.Entry record(Figures here) {
        Identity identity = Objects.requireNonNull(node.identity(), "no store yet");
        return ledger.put(node.clusterMs(), Ledger.process(identity.id(), process), here.counters());
    }

    private boolean hasEnded(Ledger.Entry entry, Ledger.Entry ownEntry, Map<NodeId, Report> reports) {
        NodeId counter = Objects.requireNonNull(entry.node());
        Report report = reports.get(counter);
        if (report != null || counter.equals(ownEntry.node())) {
            return !entry.name().equals((report == null ? ownEntry : report.own).name());
        }
        CurrentRing founded = node.founded();
        return founded != null
                && (founded.state().isRetired(counter)
                        || !founded.state().nodes().containsKey(counter))
                && node.clusterMs() - entry.stamp() > GONE_MS;
    }

    /** Whether the entry is of a user that was deleted. */
    private boolean isObsolete(String name) {
        Users users = node.users();
        String user = name.substring(name.lastIndexOf('/') + 1);
        return name.startsWith(OF_USER) && users != null && !user.equals(User.ANY_NAME) && users.account(user) == null;
    }
}
