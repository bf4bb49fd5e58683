package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.stats.Counters;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.metrics.CommandMeter;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.scan.VisibleKeys;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The commands that show statistics. Called on the connection's event loop. */
public final class ReportCommands {

    public static final Needs LATENCY =
            Needs.of(Need.LOGIN).with(Need.LOGIN, "histogram", "latest", "history", "reset");

    private static final Set<String> ONLY_WHEN_ASKED = Set.of("commandstats", "latencystats");

    /** Some clients ask for these before each write, or as a health check. They need no other node. */
    private static final Set<String> LOCAL = Set.of("replication", "cluster", "keyspace");

    private final NodeView node;
    private final Inquiries inquiries;
    private final Statistics statistics;
    private final KeyCounts keys;

    public ReportCommands(NodeView node, Inquiries inquiries, Statistics statistics) {
        this.node = node;
        this.inquiries = inquiries;
        this.statistics = statistics;
        this.keys = new KeyCounts(node, inquiries);
    }

    public void info(RespConnection connection, Arguments arguments) {
        if (arguments.count() == 1 && arguments.bytes(0)[0] == 'i') {
            connection.client().onReadyCheck();
        }
        Set<String> wanted = words(arguments, 1);
        boolean isAll = wanted.contains("all") || wanted.contains("everything");
        boolean isDefault = wanted.isEmpty() || wanted.contains("default");
        List<String> sections = ServerReport.SECTIONS.stream()
                .filter(name -> isAll || wanted.contains(name) || (isDefault && !ONLY_WHEN_ASKED.contains(name)))
                .toList();
        boolean needsFigures = !LOCAL.containsAll(sections);
        boolean needsKeys =
                sections.contains("keyspace") && !connection.session().isQueueing();
        Scope scope = statistics.scopeOf(connection);
        Scope keyScope = Scope.of(connection);
        String user = connection.admission().userName();
        if (!needsFigures && !needsKeys) {
            connection
                    .session()
                    .reply(Reply.verbatim(
                            new ServerReport(node, connection, Figures.NONE).of(sections, new TreeMap<>())));
            return;
        }
        SortedMap<Integer, VisibleKeys> databases = needsKeys ? keys.databases(connection) : new TreeMap<>();
        inquiries.answer(
                connection,
                () -> {
                    var counting = keys.count(keyScope, databases);
                    return (needsFigures ? statistics.gather(scope, user) : Future.succeededFuture(Figures.NONE))
                            .compose(figures -> counting.map(counts -> Map.entry(figures, counts)));
                },
                both -> Reply.verbatim(
                        new ServerReport(node, connection, both.getKey()).of(sections, both.getValue())));
    }

    /** No spikes are recorded, as in Redis while {@code latency-monitor-threshold} is 0. */
    public void latency(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.word(1);
        if (subcommand.equals("histogram")) {
            Set<String> wanted = words(arguments, 2);
            statistics.show(connection, figures -> histograms(figures.counters(), wanted));
        } else if (subcommand.equals("reset")) {
            connection.reply(Reply.number(0));
        } else if (arguments.count() == (subcommand.equals("latest") ? 2 : 3)) {
            connection.reply(Reply.array(List.of()));
        } else {
            throw LATENCY.refusal(arguments);
        }
    }

    public void lastSave(RespConnection connection, Arguments arguments) {
        statistics.show(connection, figures -> Reply.number(ServerReport.lastSaveSeconds(node, figures)));
    }

    /** Carries out the subcommands of {@code MEMORY} that have no key. Any other goes to {@code usage}. */
    public void memory(RespConnection connection, Arguments arguments, Command.Handler usage) {
        switch (arguments.count() > 2 || connection.session().isQueueing() ? "" : arguments.word(1)) {
            case "stats" -> statistics.show(connection, ReportCommands::memoryStats);
            case "malloc-stats" -> connection.reply(Reply.verbatim("Stats not supported for the current allocator"));
            default -> usage.run(connection, arguments);
        }
    }

    /** The data in memory are the object caches, which lie outside the heap. */
    private static Reply memoryStats(Figures figures) {
        long heapBytes = figures.sum("used_memory");
        long peakBytes = figures.sum("used_memory_peak");
        long cachedBytes = figures.sum("cached_bytes");
        long residentBytes = figures.sum("used_memory_rss");
        long knownBytes = heapBytes + cachedBytes;
        return Reply.of(new Answer.Pairs(List.of(
                Answer.bulk("peak.allocated"), Answer.integer(peakBytes),
                Answer.bulk("total.allocated"), Answer.integer(heapBytes),
                Answer.bulk("dataset.bytes"), Answer.integer(cachedBytes),
                Answer.bulk("dataset.percentage"), new Answer.Real(100.0 * cachedBytes / knownBytes),
                Answer.bulk("peak.percentage"), new Answer.Real(100.0 * heapBytes / peakBytes),
                Answer.bulk("fragmentation"), new Answer.Real((double) residentBytes / knownBytes),
                Answer.bulk("fragmentation.bytes"), Answer.integer(residentBytes - knownBytes))));
    }

    private static Reply histograms(Counters counters, Set<String> wanted) {
        SortedMap<String, Reply> shown = new TreeMap<>();
        for (String row : counters.names(CommandMeter.COMMAND)) {
            String name = row.substring(CommandMeter.COMMAND.length());
            Latencies latencies = new Latencies(counters, row);
            if (latencies.calls() > 0
                    && (wanted.isEmpty() || wanted.contains(name) || wanted.contains(name.split("\\|", -1)[0]))) {
                shown.put(name, latencies.reply());
            }
        }
        return Reply.map(List.copyOf(shown.keySet()), List.copyOf(shown.values()));
    }

    private static Set<String> words(Arguments arguments, int from) {
        Set<String> words = new HashSet<>();
        for (int at = from; at < arguments.count(); at++) {
            words.add(arguments.word(at));
        }
        return words;
    }
}
