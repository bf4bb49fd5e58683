package dev.kvorum.server.net;

import dev.kvorum.server.config.SetUpException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.TCPSSLOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Creates every server, client and datagram socket of a node, with its socket options; the build forbids that anywhere
 * else in the server. The caller sets the handlers, listens or connects, and closes. A parameter {@code silence} is the
 * time without incoming data after which a connection is closed, in whole milliseconds.
 */
public final class Endpoints {

    private static final int ACCEPT_BACKLOG = 1_024;
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int GOSSIP_IDLE_S = 5;

    /** HTTP/2's own default. What a client sends to a paused request waits on the heap, outside the memory budget. */
    private static final int HTTP2_WINDOW_BYTES = 65_535;

    private Endpoints() {}

    /**
     * The server of the HTTP door or of the admin door.
     *
     * @param headerBytes the limit for the request line, and for all headers together
     */
    public static HttpServer httpServer(Vertx vertx, int headerBytes) {
        return vertx.createHttpServer(new HttpServerOptions()
                .setTcpNoDelay(true)
                .setReuseAddress(true)
                .setAcceptBacklog(ACCEPT_BACKLOG)
                .setMaxHeaderSize(headerBytes)
                .setMaxInitialLineLength(headerBytes)
                .setInitialSettings(new HttpServerOptions()
                        .getInitialSettings()
                        .setMaxHeaderListSize(headerBytes)
                        .setInitialWindowSize(HTTP2_WINDOW_BYTES))
                .setHttp2ConnectionWindowSize(HTTP2_WINDOW_BYTES)
                .setHandle100ContinueAutomatically(false)
                .setHttp2ClearTextEnabled(true)
                // No door has WebSockets, and every request and answer would pass the handler for their compression.
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false));
    }

    /** The server of the RESP door, on the node's own port or on that of the single endpoint. */
    public static NetServer respServer(Vertx vertx) {
        return vertx.createNetServer(
                new NetServerOptions().setTcpNoDelay(true).setReuseAddress(true).setAcceptBacklog(ACCEPT_BACKLOG));
    }

    /** Accepts replication links on the peer port. */
    public static NetServer peerServer(Vertx vertx, Duration silence) {
        return vertx.createNetServer(link(new NetServerOptions(), silence));
    }

    /** Opens replication links to the peer ports of other nodes. */
    public static NetClient peerClient(Vertx vertx, Duration silence) {
        return vertx.createNetClient(link(dialling(), silence));
    }

    /** Accepts both control links and gossip over TCP on the membership port. */
    public static NetServer membershipServer(Vertx vertx, Duration silence) {
        return vertx.createNetServer(link(new NetServerOptions(), silence));
    }

    /** Opens control links, which carry the authority's traffic, to the membership ports of other nodes. */
    public static NetClient controlClient(Vertx vertx, Duration silence) {
        return vertx.createNetClient(link(dialling(), silence));
    }

    /** Sends gossip over TCP to the membership ports of other nodes, one packet a connection. */
    public static NetClient gossipClient(Vertx vertx) {
        return vertx.createNetClient(dialling().setIdleTimeout(GOSSIP_IDLE_S));
    }

    /** Connects a new process to the doors of its own sandbox. */
    public static NetClient primingClient(Vertx vertx) {
        return vertx.createNetClient();
    }

    /** Sends and receives gossip over UDP on the membership port. */
    public static DatagramSocket gossipDatagrams(Vertx vertx) {
        return vertx.createDatagramSocket();
    }

    /**
     * Opens a port, and turns a failure into an error that names the port's setting.
     *
     * @param setting the configuration key of the port
     * @param listen starts a server on the given host and port
     * @return fails with a {@link SetUpException}, whose message is for the person who set the node up
     */
    public static Future<Void> open(
            String setting, String host, int port, BiFunction<String, Integer, ? extends Future<?>> listen) {
        return listen.apply(host, port)
                .<Void>mapEmpty()
                .recover(failure -> Future.failedFuture(new SetUpException(setting + " " + port + " on " + host
                        + " cannot be opened: " + failure.getMessage() + "; is another node running there?")));
    }

    private static NetClientOptions dialling() {
        return new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MS);
    }

    /**
     * The options of a link between nodes. The read timeout closes the connection to a node that has vanished. Calling
     * close() would not do: it waits until unsent data are written, and such a node never reads them.
     */
    private static <T extends TCPSSLOptions> T link(T options, Duration silence) {
        options.setTcpNoDelay(true).setIdleTimeoutUnit(TimeUnit.MILLISECONDS).setReadIdleTimeout((int)
                silence.toMillis());
        return options;
    }
}
