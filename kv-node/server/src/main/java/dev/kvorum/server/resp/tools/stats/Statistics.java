package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.core.stats.Counters;
import dev.kvorum.core.stats.Ledger;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The figures of the node or the cluster as one user sees them. All users share the counters, so {@code CONFIG
 * RESETSTAT} only notes where they stand, and that is subtracted for its user.
 */
public final class Statistics {

    private static final String RESET = ClusterFigures.OF_USER + "reset/";
    private static final String SLOW_LOG = ClusterFigures.OF_USER + "slowlog/";
    private static final int TICK_MS = 1_000;

    private final NodeView node;
    private final Inquiries inquiries;
    private final NodeFigures own;
    private final ClusterFigures cluster;
    private final Map<String, Counters> nodeResets = new HashMap<>();
    private Map<String, Counters> clusterResets = Map.of();

    public Statistics(NodeView node, Inquiries inquiries, NodeFigures own) {
        this.node = node;
        this.inquiries = inquiries;
        this.own = own;
        this.cluster = new ClusterFigures(node, inquiries, own, this::onChanged);
        inquiries.execute(() -> inquiries.after(TICK_MS, this::onTick));
    }

    /** Carries out {@code CONFIG RESETSTAT}. Called on the connection's event loop. */
    public void reset(RespConnection connection) {
        String user = connection.admission().userName();
        if (scopeOf(connection) == Scope.NODE) {
            inquiries.answer(
                    connection,
                    () -> Future.succeededFuture(nodeResets.put(user, own.read().counters())),
                    _ -> Reply.OK);
        } else {
            inquiries.answer(
                    connection,
                    () -> cluster.fresh().compose(now -> cluster.put(RESET + user, now.counters())),
                    _ -> Reply.OK);
        }
    }

    /** Changes the user's limits of the slow log below feature level 23. Called on the connection's event loop. */
    public void limitSlowLog(RespConnection connection, UnaryOperator<SlowLog.Limits> change) {
        if (node.identity() == null) {
            throw new Refusal("LOADING starting this node has not opened its store yet");
        }
        String user = connection.admission().userName();
        inquiries.answer(
                connection,
                () -> cluster.fresh().compose(_ -> {
                    SlowLog.Limits next = change.apply(node.access().slowLog().limits(user));
                    return cluster.put(SLOW_LOG + user, new Counters().add("", next.slowUs(), next.entries()));
                }),
                _ -> Reply.OK);
    }

    /** Replies with something made of the figures. Called on the connection's event loop. */
    void show(RespConnection connection, Function<Figures, Reply> shape) {
        String user = connection.admission().userName();
        Scope scope = scopeOf(connection);
        inquiries.answer(connection, () -> gather(scope, user), shape);
    }

    Future<Figures> gather(Scope scope, String user) {
        return scope == Scope.NODE
                ? Future.succeededFuture(since(own.read(), nodeResets, user))
                : cluster.recent().map(sum -> since(sum, clusterResets, user));
    }

    /** A node without a store has no id under which it could count for the cluster. */
    Scope scopeOf(RespConnection connection) {
        return node.identity() == null || connection.loop().config().countsOnlyNode()
                ? Scope.NODE
                : Scope.of(connection);
    }

    private static Figures since(Figures figures, Map<String, Counters> resets, String user) {
        Counters reset = resets.get(user);
        return reset == null ? figures : new Figures(figures.counters().since(reset), figures.gauges());
    }

    private void onChanged(Ledger ledger) {
        Map<String, Counters> resets = new HashMap<>();
        ledger.all(RESET).forEach(entry -> resets.put(entry.name().substring(RESET.length()), entry.counters()));
        clusterResets = resets;
        Map<String, SlowLog.Limits> limits = new HashMap<>();
        for (Ledger.Entry entry : ledger.all(SLOW_LOG)) {
            limits.put(
                    entry.name().substring(SLOW_LOG.length()),
                    new SlowLog.Limits(
                            entry.counters().get("", 0), (int) entry.counters().get("", 1)));
        }
        node.access().slowLog().limitBy(limits);
    }

    private void onTick() {
        inquiries.after(TICK_MS, this::onTick);
        own.onTick();
        cluster.catchUp();
    }
}
