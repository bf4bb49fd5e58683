package dev.kvorum.server.node;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.server.admin.AdminDoor;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.http.HttpDoor;
import dev.kvorum.server.metrics.Metrics;
import dev.kvorum.server.metrics.SlotMeter;
import dev.kvorum.server.net.Endpoints;
import dev.kvorum.server.net.Sockets;
import dev.kvorum.server.resp.RespDoor;
import dev.kvorum.server.resp.RespDoors;
import dev.kvorum.server.resp.tools.Tools;
import dev.kvorum.server.resp.tools.stats.NodeFigures;
import dev.kvorum.server.snapshot.HeldSnapshots;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.value.ReplyCopies;
import dev.kvorum.server.value.StaleStrings;
import dev.kvorum.server.value.Uploads;
import dev.kvorum.server.volume.ClosedMark;
import io.netty.channel.epoll.Epoll;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node together with its doors for HTTP clients, Redis clients and administrators. The admin port opens first, so
 * that a node that is still starting can say what it waits for. The client ports open after the store.
 */
public final class NodeServer {

    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);
    private static final int WORKERS = 4;
    private static final int SLOW_TURN_S = 2;
    private static final int CLOSE_MS = 500;
    private static final int REREAD_MS = 1_000;

    /**
     * For how long a stopping node answers HTTP requests with {@code Connection: close} before it closes the client
     * connections itself.
     */
    private static final int LEAVE_MS = 250;

    private final ServerConfig config;
    private final Vertx vertx;
    private final NodeProcess process;
    private final Contexts contexts;
    private final Metrics metrics = new Metrics();
    private final AdminDoor adminDoor;
    private final Tools tools;
    private final List<HttpDoor> httpDoors = new ArrayList<>();
    private final List<RespDoor> respDoors = new ArrayList<>();
    private final RespDoors listening = new RespDoors();
    private Future<Void> rereading = Future.succeededFuture();
    private @Nullable Future<Void> stopping;
    private @Nullable Future<Void> dismissing;

    /**
     * Creates the event loops and the node, without opening ports or the store.
     *
     * @param halt ends the process at once; called when its state can no longer be trusted
     */
    public NodeServer(ServerConfig config, Runnable halt) {
        this.config = config;
        int loops = config.node().loopCount();
        Sockets sockets = Sockets.transport();
        this.vertx = Vertx.builder()
                .with(options(loops))
                .withTransport(sockets)
                .withMetrics(new MicrometerMetricsFactory(metrics.registry()))
                .build();
        this.contexts = Contexts.create(vertx, sockets, loops);
        this.process = new NodeProcess(vertx, config, contexts, halt);
        process.ownCluster().countRequestsBy(metrics::recentByShard);
        var store = new NodeFigures.Store(
                () -> process.loops().stream()
                        .mapToLong(loop -> loop.count(Event.KEY_EXPIRED))
                        .sum(),
                () -> process.loops().stream().mapToLong(Loop::cacheBytes).sum());
        this.tools = new Tools(
                process, contexts.data().getLast(), process.ownCluster().peers(), store);
        tools.snapshots.holdIn(
                new HeldSnapshots(contexts.data().getLast(), process, process.cuts(), process::isNearlyFull)::answer);
        this.adminDoor = new AdminDoor(
                vertx,
                config,
                new AdminDoor.Node(process, process, process.ownCluster(), process.jobs, listening),
                metrics);
        if (!Epoll.isAvailable()) {
            LOG.info("no native transport on this machine: {}", String.valueOf(Epoll.unavailabilityCause()));
        }
    }

    private static VertxOptions options(int loops) {
        // Let Vert.x measure only its thread pools. The node counts client and peer traffic itself.
        var metrics = new MicrometerMetricsOptions().setEnabled(true);
        // Vert.x keeps its registries in a static map, where the nodes of one JVM would share the first.
        metrics.setRegistryName(UUID.randomUUID().toString());
        for (MetricsDomain domain : MetricsDomain.values()) {
            if (domain != MetricsDomain.NAMED_POOLS) {
                metrics.addDisabledMetricsCategory(domain);
            }
        }
        return new VertxOptions()
                .setMetricsOptions(metrics)
                // Vert.x would otherwise need the temporary directory for a cache of files.
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false))
                .setEventLoopPoolSize(loops + 1)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setMaxEventLoopExecuteTime(SLOW_TURN_S)
                .setMaxEventLoopExecuteTimeUnit(TimeUnit.SECONDS);
    }

    /** The part of the node that carries out requests: its store, lanes and membership. */
    public NodeProcess process() {
        return process;
    }

    ServerConfig config() {
        return config;
    }

    public Metrics metrics() {
        return metrics;
    }

    /** Opens the store and all ports. The future fails if one of them cannot be opened. */
    public Future<Void> start() {
        if (config.doors().keyring().hasDirectory()) {
            contexts.control().runOnContext(here -> keepRereadingKeys());
        }
        String host = config.node().bindHost();
        return Contexts.on(
                        contexts.control(),
                        () -> Endpoints.open("adminPort", host, config.ports().adminPort(), adminDoor::listen))
                .compose(visible -> process.listen())
                .compose(listening -> config.alone().standalone()
                        ? new StandaloneStart(vertx, config, process).open()
                        : process.openStore())
                .compose(opened -> openClientDoors())
                .onSuccess(open -> process.outliers.dismissClientsBy(this::closeConnections))
                .compose(open -> new EndpointOpening(vertx, process, this::openEndpoint).begin(config.endpoint()))
                .onSuccess(open -> adminDoor.onDoorsOpen(this::hasWarmedUp, process.priming::withholdsClients))
                .onSuccess(open -> process.ownCluster().retired().onSuccess(retired -> dismissClients()));
    }

    private boolean hasWarmedUp() {
        return process.loops().stream().allMatch(Loop::hasWarmedUp);
    }

    private void keepRereadingKeys() {
        var mark = new ClosedMark(config.node().dataDir());
        vertx.setPeriodic(REREAD_MS, due -> {
            if (rereading.isComplete()) {
                rereading = Workers.run(vertx, () -> {
                    config.doors().keyring().reread();
                    mark.follow(config.doors().policy());
                });
            }
        });
    }

    private Future<Void> openClientDoors() {
        Future<Void> opened = Future.succeededFuture();
        for (Loop loop : process.loops()) {
            opened = opened.compose(ready -> openClientDoors(loop));
        }
        return opened;
    }

    private Future<Void> openClientDoors(Loop loop) {
        SlotMeter slots = metrics.slotMeter();

        Requests store = (request, sink) -> slots.asked(loop.submitAndLocate(request, sink));
        var uploads = new Uploads(new StaleStrings(store, process), process.scratch());
        var copies = new ReplyCopies(loop.context(), uploads, process, config.doors(), process.scratch());
        var requests = new GatedRequests(config.doors().now().gate(), copies);
        HttpDoor http = new HttpDoor(vertx, config.doors(), requests, process, metrics.meter("http"));
        RespDoor resp = new RespDoor(vertx, config.doors(), requests, tools, metrics.meter("resp"));
        metrics.overload().watch(requests.gate(), resp::inputBytes);
        httpDoors.add(http);
        respDoors.add(resp);
        String host = config.node().bindHost();
        return Contexts.on(
                loop.context(),
                () -> Endpoints.open("httpPort", host, config.ports().httpPort(), http::listen)
                        .compose(open -> Endpoints.open(
                                "respPort",
                                host,
                                config.ports().respPort(),
                                (bound, same) -> resp.listen(bound, same, config)))
                        .onSuccess(open -> listening.add(resp)));
    }

    private Future<Void> openEndpoint(int port) {
        Future<Void> opened = Future.succeededFuture();
        for (int loop = 0; loop < respDoors.size(); loop++) {
            RespDoor door = respDoors.get(loop);
            Context context = process.loops().get(loop).context();
            opened = opened.compose(ready -> Contexts.on(
                    context,
                    () -> Endpoints.open(
                            "endpointPort",
                            config.node().bindHost(),
                            port,
                            (host, same) -> door.listenAsEndpoint(host, same, config))));
        }
        return opened;
    }

    /**
     * Stops the node in an orderly way. Other replicas become the homes of its shards, it answers the requests in
     * flight, and then it closes its ports and the store. Further calls return the same future.
     */
    public synchronized Future<Void> stop() {
        Future<Void> begun = stopping;
        if (begun == null) {
            begun = stopOnce();
            stopping = begun;
        }
        return begun;
    }

    /**
     * Runs the steps of an orderly stop. It waits twice for requests in flight, because clients can send new ones,
     * which the node forwards, until the client ports are closed.
     */
    private Future<Void> stopOnce() {
        long untilMs = Clock.nowMs() + config.node().stopReplyGraceMs();
        Future<Void> handedOver = process.drain();
        return dismissClients()
                .eventually(() -> handedOver)
                .eventually(process::drain)
                .eventually(() -> process.repliesCopied(untilMs))
                .eventually(process::stop)
                .eventually(() -> adminDoor.close(CLOSE_MS))
                .eventually(() -> vertx.close().andThen(closed -> metrics.close()));
    }

    /**
     * Asks HTTP clients to reconnect, so that they reach other nodes, and shortly afterwards closes the HTTP and RESP
     * ports. Further calls return the same future.
     */
    private synchronized Future<Void> dismissClients() {
        if (dismissing == null) {
            httpDoors.forEach(HttpDoor::leave);
            Promise<Void> told = Promise.promise();
            vertx.setTimer(LEAVE_MS, later -> told.complete());
            dismissing = told.future().compose(later -> closeClientDoors());
        }
        return dismissing;
    }

    /** Closes the present client connections between requests. The ports stay open. */
    private void closeConnections() {
        for (int loop = 0; loop < respDoors.size(); loop++) {
            HttpDoor http = httpDoors.get(loop);
            RespDoor resp = respDoors.get(loop);
            process.loops().get(loop).context().runOnContext(here -> {
                http.closeConnections();
                resp.closeConnections();
            });
        }
    }

    private Future<Void> closeClientDoors() {
        int graceMs = config.node().stopGraceMs();
        List<Future<Void>> closed = new ArrayList<>();
        httpDoors.forEach(door -> closed.add(door.close(graceMs)));
        respDoors.forEach(door -> closed.add(door.close(graceMs, config.node().stopReplyGraceMs())));
        return Future.join(closed).mapEmpty();
    }
}
