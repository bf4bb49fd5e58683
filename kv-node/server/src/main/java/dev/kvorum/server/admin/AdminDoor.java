package dev.kvorum.server.admin;

import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.BackupView;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.door.RespConnections;
import dev.kvorum.server.keyring.DoorKind;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.AccessReadings;
import dev.kvorum.server.metrics.AuthorityReadings;
import dev.kvorum.server.metrics.MemoryReadings;
import dev.kvorum.server.metrics.Metrics;
import dev.kvorum.server.metrics.Recent;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.web.WebServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The door for health checks, metrics and administration. A node starts it before opening its store, so that a node
 * that is stuck while starting can report why. All methods are called on the control loop.
 */
public final class AdminDoor {

    /** This door has a budget of its own, so that probes and the operator are answered whatever clients take. */
    private static final long OWN_BYTES = 24 << 20;

    private final Vertx vertx;
    private final StatsDocument stats;
    private final WebServer server;
    private final StartUp startUp;
    private long lookTimer;

    /**
     * The interfaces through which the admin API reads the node's state and gives it commands.
     *
     * @param view queried anew for each request, because the node's ids and the ring are unknown while it starts
     * @param backups lists the backup store
     */
    public record Node(
            NodeView view,
            ClusterControl control,
            AuthorityControl authority,
            BackupView backups,
            RespConnections resp) {

        private List<Reading> figures(Metrics metrics, Budget budget) {
            List<Reading> figures = new ArrayList<>(AuthorityReadings.of(authority.authority()));
            figures.addAll(MemoryReadings.of(budget));
            figures.addAll(view.readings());
            figures.addAll(resp.readings());
            figures.addAll(AccessReadings.of(view.access()));
            figures.addAll(metrics.overload().readings());
            return figures;
        }
    }

    public AdminDoor(Vertx vertx, ServerConfig config, Node node, Metrics metrics) {
        NodeView view = node.view();
        NodeDocuments documents = new NodeDocuments(config, view, node.authority(), version());
        this.vertx = vertx;
        this.startUp = new StartUp(view);
        Supplier<List<Reading>> figures =
                () -> node.figures(metrics, config.doors().budget());
        this.stats = new StatsDocument(view, figures, metrics);
        var handlers = new Route.Handlers(
                new Health(view, config.admin().stuckLoopMs(), startUp),
                new StatusRequests(view, documents, stats, () -> metrics.scrape(figures.get())),
                new NodeRequests(node.control(), node.authority(), documents, node.resp()),
                new RepairRequests(view, node.control(), node.authority()),
                new RingRequests(vertx, node.authority()),
                new AuthorityRequests(vertx, node.authority()),
                new UserRequests(vertx, view, node.authority()),
                new BackupRequests(vertx, view, node.authority(), config.doors().keyring(), node.backups()),
                null);
        var token = new AdminToken(config.admin().adminTokenFile());
        var local = new LocalCaller(config.node().advertiseHost());
        Router router = new Router(handlers, new AdminAccess(token, local, config.doors()));
        var door = new WebServer.Door(view.access().adminVisitors(), router::handle);
        this.server =
                new WebServer(vertx, config.doors(), Budget.of(OWN_BYTES, OWN_BYTES), RequestMeter.unseen(), door);
    }

    /** Lets the node report that it is ready once it has warmed up. Unlike the other methods, for any thread. */
    public void onDoorsOpen(BooleanSupplier hasWarmedUp, BooleanSupplier isPriming) {
        startUp.onPortsOpen(hasWarmedUp, isPriming);
    }

    /**
     * Starts to listen for admin requests.
     *
     * @param port 0 to choose any free port
     * @return the port, or the failure to listen, such as an address in use
     */
    public Future<Integer> listen(String host, int port) {
        lookTimer = vertx.setPeriodic(Recent.LOOK_MS, timer -> {
            stats.look();
            startUp.look(Clock.nowMs());
        });
        server.showCertificateOf(DoorKind.ADMIN);
        return server.listen(host, port);
    }

    /**
     * Accepts no more connections, and answers the requests in flight. Closes the connections after {@code graceMs} at
     * the latest.
     */
    public Future<Void> close(long graceMs) {
        vertx.cancelTimer(lookTimer);
        return server.close(graceMs);
    }

    private static String version() {
        String written = AdminDoor.class.getPackage().getImplementationVersion();
        return written == null ? "development" : written;
    }
}
