package dev.kvorum.server.resp.tools;

import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Peers;
import dev.kvorum.server.resp.connection.Acceptor;
import dev.kvorum.server.resp.connection.RespLoop;
import dev.kvorum.server.resp.tools.clients.ClientCommands;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.monitor.Monitors;
import dev.kvorum.server.resp.tools.snapshot.Snapshots;
import dev.kvorum.server.resp.tools.stats.NodeFigures;
import dev.kvorum.server.resp.tools.stats.ReportCommands;
import dev.kvorum.server.resp.tools.stats.SlowCommands;
import dev.kvorum.server.resp.tools.stats.Statistics;
import dev.kvorum.server.resp.tools.tracking.TrackingCommands;
import io.vertx.core.Context;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the RESP doors of all event loops share to answer tools. A node has one. */
public final class Tools {

    public final NodeView node;
    public final ClientCommands clients;
    public final TrackingCommands tracking;
    public final ConfigChanges config;
    public final Statistics statistics;
    public final ReportCommands reports;
    public final SlowCommands slowCommands;
    public final Monitors monitors;
    public final ClusterScripts scripts;
    public final Snapshots snapshots;

    private final List<RespLoop> loops = new CopyOnWriteArrayList<>();
    private final List<Acceptor> acceptors = new CopyOnWriteArrayList<>();

    /** @param context the event loop on which the answers of loops and nodes are put together */
    public Tools(NodeView node, Context context, Peers peers, NodeFigures.Store store) {
        Inquiries inquiries = new Inquiries(context, peers);
        this.node = node;
        this.tracking = new TrackingCommands(node, inquiries, acceptors);
        this.config = new ConfigChanges(node, inquiries, tracking);
        this.clients = new ClientCommands(node, inquiries, acceptors, tracking);
        this.statistics = new Statistics(node, inquiries, new NodeFigures(node, loops, store));
        this.reports = new ReportCommands(node, inquiries, statistics);
        this.slowCommands = new SlowCommands(node.access().slowLog(), inquiries);
        this.monitors = new Monitors(node, inquiries);
        this.scripts = new ClusterScripts(node, inquiries);
        this.snapshots = new Snapshots(node, inquiries);
    }

    /** Adds a loop that has started. May be called from any thread. */
    public void add(Acceptor acceptor) {
        loops.add(acceptor.loop());
        acceptors.add(acceptor);
    }
}
