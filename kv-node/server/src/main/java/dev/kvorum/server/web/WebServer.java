package dev.kvorum.server.web;

import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Visitors;
import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.keyring.DoorKind;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.net.Acceptance;
import dev.kvorum.server.net.Endpoints;
import dev.kvorum.server.net.KeepAlive;
import dev.kvorum.server.net.NewConnections;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.net.Tls;
import dev.kvorum.server.thread.TurnBudget;
import dev.kvorum.server.web.WebPeer.Place;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server on one event loop: HTTP/1.1 with keep-alive and pipelining, and HTTP/2, plain or TLS. It enforces the
 * timeouts and connection limits in {@link DoorSettings}. Runs on the loop's thread; only {@link #leave} and {@link
 * #close} may be called from others.
 */
public final class WebServer {

    private static final long SWEEP_MS = 1_000;

    private final Vertx vertx;
    private final DoorSettings config;
    private final Budget budget;
    private final RequestMeter meter;
    private final Door door;
    private final WebPeers peers = new WebPeers();
    private @Nullable HttpServer server;
    private LoopStalls stalls = new LoopStalls();
    private DoorKind kind = DoorKind.HTTP;
    private long sweepTimer;
    private volatile boolean leaving;

    /**
     * What the server serves.
     *
     * @param handler answers a request, or throws {@link Refused} before any answer has begun
     * @param refusals answers a refused request
     */
    public record Door(
            Visitors visitors,
            BiConsumer<HttpServerRequest, ConnectionAuth> handler,
            BiConsumer<HttpServerRequest, Problem> refusals) {

        public Door(Visitors visitors, BiConsumer<HttpServerRequest, ConnectionAuth> handler) {
            this(visitors, handler, Answers::problem);
        }
    }

    /**
     * Creates the server, without listening yet.
     *
     * @param budget is charged with the connections, their requests and their answers
     */
    public WebServer(Vertx vertx, DoorSettings config, Budget budget, RequestMeter meter, Door door) {
        this.vertx = vertx;
        this.config = config;
        this.budget = budget;
        this.meter = meter;
        this.door = door;
    }

    /** Lets TLS clients see the certificate of this door, in place of the HTTP door's. Call it before listening. */
    public void showCertificateOf(DoorKind door) {
        kind = door;
    }

    /**
     * Opens the server. Must be called on the context of the loop.
     *
     * @param port 0 for any that is free
     * @return the port, or the failure to listen, such as an address in use
     */
    public Future<Integer> listen(String host, int port) {
        sweepTimer = vertx.setPeriodic(Math.min(SWEEP_MS, config.now().halfRequestTimeoutMs()), timer -> sweep());
        stalls = Presences.stallsOf(vertx.getOrCreateContext());
        NewConnections.watch(port, this::onOpened);
        HttpServer opened = Endpoints.httpServer(vertx, config.now().httpHeaderBytes())
                .connectionHandler(this::onConnection)
                .requestHandler(request -> new Guard(request).run(() -> onRequest(request)))
                .invalidRequestHandler(request -> new Guard(request).run(() -> onMalformed(request)));
        server = opened;
        return opened.listen(port, host).map(listening -> {
            // If port 0 was asked for, the real port is known only now, so register for its connections too.
            NewConnections.watch(listening.actualPort(), this::onOpened);
            return listening.actualPort();
        });
    }

    /**
     * Adds {@code Connection: close} to all further HTTP/1.1 answers, so that clients reconnect and reach other nodes
     * before this one stops.
     */
    public void leave() {
        leaving = true;
    }

    /** Asks each client with its next answer to reconnect. To close an idle connection could cross a request. */
    public void renewAllConnections() {
        peers.all().forEach(peer -> peer.renewal().demand());
    }

    /** Asks each busy client to reconnect once, at a random moment within this time. */
    public void renewConnectionsWithin(int ms) {
        peers.all().forEach(peer -> peer.renewal().scheduleWithin(ms));
    }

    /**
     * Accepts no more connections, and answers the requests in flight. Closes the connections after {@code graceMs} at
     * the latest.
     */
    public Future<Void> close(long graceMs) {
        vertx.cancelTimer(sweepTimer);
        HttpServer opened = server;
        return opened == null ? Future.succeededFuture() : opened.shutdown(graceMs, TimeUnit.MILLISECONDS);
    }

    private void onOpened(Channel channel) {
        if (peers.size() >= 2L * config.now().connections()) {
            // Connections above the limit normally get a 503. At twice the limit, close them without an answer.
            var _ = channel.close();
            return;
        }
        boolean isTooLate = Acceptance.isTooLate(channel, config.now().requestTimeoutMs());
        WebMemory memory = isTooLate ? null : WebMemory.open(channel, budget);
        if (memory == null) {
            meter.refused();
            var _ = channel.close();
            return;
        }
        UpgradeOffers.on(channel);
        boolean fits = peers.size() < config.now().connections() && budget.takesConnections();
        peers.add(WebPeer.on(channel, fits ? Place.HELD : Place.REFUSED, memory, door.visitors(), stalls));
        KeepAlive.enable(channel, config.now().tcpKeepAliveSeconds());
        Tls.offer(channel, kind, config, budget);
        meter.connections(peers.size());
        channel.closeFuture().addListener(gone -> meter.connections(peers.size()));
    }

    /** Called when Vert.x knows the protocol: after the head of the first request, or the preface of HTTP/2. */
    private void onConnection(HttpConnection connection) {
        WebPeer peer = peers.of(connection);
        if (peer == null) {
            return;
        }
        ChannelPipeline pipeline = peer.channel().pipeline();
        Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
        if (http2 != null) {
            peer.becomesHttp2();
            peer.renewal().watch(http2, pipeline.context(http2));
            var writability = new Http2Writability(http2.encoder().flowController());
            pipeline.addBefore(pipeline.context(http2).name(), "http2-writability", writability);
        }
    }

    private void onRequest(HttpServerRequest request) {
        WebPeer peer = peers.of(request.connection());
        if (peer == null) {
            request.connection().close();
            return;
        }
        if (peer.isClosing()) {
            return;
        }
        peer.requestBegins(request);
        TurnBudget turn = TurnBudget.current();
        // A request with a body waits when that has been read, and is charged to the memory budget.
        if (turn.hasTime() || !request.method().equals(HttpMethod.GET)) {
            onTurn(request, peer);
            return;
        }
        request.pause();
        new Guard(request).later(() -> {
            boolean staysPaused = peer.delay().isOn();
            if (!request.response().closed()) {
                onTurn(request, peer);
            }
            if (!staysPaused) {
                request.resume();
            }
        });
    }

    private void onTurn(HttpServerRequest request, WebPeer peer) {
        if (peer.delay().isOn()) {
            peer.delay().add(request);
        } else {
            serve(request, peer);
        }
    }

    private void serve(HttpServerRequest request, WebPeer peer) {
        boolean isHttp11 = request.version() == HttpVersion.HTTP_1_1;
        if (isHttp11 && peer.renewal().takeIfDue()) {
            peer.closeAfter(request.response());
        } else if (isHttp11 && leaving) {
            request.response().putHeader("Connection", "close");
        }
        try {
            if (peer.place() == Place.REFUSED) {
                request.response().putHeader("Connection", "close");
                request.response().endHandler(sent -> request.connection().close());
                throw new Refused(Problem.of(503, ErrorCode.OVERLOADED.word(), whyRefused() + "; try another node"));
            }
            HeaderRules.check(request, config.now());
            peer.memory().onRequest(request);
            door.handler().accept(request, peer.visitor());
        } catch (Refused refused) {
            refuse(request, peer, refused);
        }
    }

    private String whyRefused() {
        return peers.size() > config.now().connections()
                ? config.now().connections() + " connections are open"
                : "this node had no room for another connection";
    }

    /** Counts and answers a refused request, and discards the rest of its body. */
    private void refuse(HttpServerRequest request, WebPeer peer, Refused refused) {
        meter.refused();
        if (!request.isEnded()) {
            BodyReader.throwAway(request);
        }
        if (refused.isFailedLogin()) {
            peer.delay().begin();
            vertx.setTimer(
                    ConnectionAuth.FAILURE_DELAY_MS,
                    new Guard(request).handler(timer -> answerFailedLogin(request, peer, refused.problem())));
        } else {
            door.refusals().accept(request, refused.problem());
        }
    }

    private void answerFailedLogin(HttpServerRequest request, WebPeer peer, Problem problem) {
        boolean isLast = peer.visitor().hasFailedTooOften();
        if (isLast && request.version() != HttpVersion.HTTP_2) {
            request.response().putHeader("Connection", "close");
        }
        Answers.problem(request, problem);
        if (isLast) {
            request.connection().close();
        } else {
            peer.delay().end(next -> new Guard(next).run(() -> serve(next, peer)));
        }
    }

    /**
     * Answers a request that is not HTTP or whose head is too long. The connection is closed, because nobody can tell
     * where its next request would begin.
     */
    private void onMalformed(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        String kind = cause == null ? "" : cause.getClass().getSimpleName();
        int most = config.now().httpHeaderBytes();
        Problem problem = switch (kind) {
            case "TooLongHttpLineException" ->
                Problem.of(414, ErrorCode.BAD_REQUEST.word(), "the request line has more than " + most + " bytes");
            case "TooLongHttpHeaderException" ->
                Problem.of(431, ErrorCode.BAD_REQUEST.word(), "the headers have more than " + most + " bytes");
            default ->
                Problem.badRequest("the request is not valid HTTP: " + (cause == null ? "" : cause.getMessage()));
        };
        request.response().putHeader("Connection", "close");
        meter.refused();
        Answers.problem(request, problem);
    }

    private void sweep() {
        door.visitors().sweep();
        DoorConfig limits = config.now();
        for (WebPeer peer : peers.all()) {
            peer.memory().sweep(SWEEP_MS, limits.halfRequestTimeoutMs());
            if (peer.isHalfFor(limits.halfRequestTimeoutMs())) {
                meter.refused();
                peer.end("the request is not complete after " + limits.halfRequestTimeoutMs() + " ms");
            } else if (peer.isIdleFor(limits.httpIdleTimeoutMs())) {
                peer.close();
            }
        }
    }
}
