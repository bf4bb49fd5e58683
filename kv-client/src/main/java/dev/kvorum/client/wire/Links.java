package dev.kvorum.client.wire;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** All connections of a client. Each is opened when a request needs it, and replaced after it was closed. */
public final class Links implements Network {

    /**
     * How long a scan's connection may be silent. It is long, because a node may have to read all its keys to fill one
     * page if few of them match the pattern.
     */
    private static final int SCAN_SILENCE_MS = 600_000;

    private final Map<Use, Link> links = new HashMap<>();
    private final ClusterPin pin = new ClusterPin();
    private final Context context;
    private final NetClient resp;
    private final HttpClientAgent http;
    private final int httpPort;
    private final int connections;
    private final long silenceMs;
    private final SplittableRandom random = new SplittableRandom();

    private record Use(Address node, boolean overHttp, Request.Purpose purpose, int number) {}

    public Links(Context context, int httpPort, int connections, long silenceMs) {
        this.context = context;
        this.httpPort = httpPort;
        this.connections = connections;
        this.silenceMs = silenceMs;
        int connectMs = Math.clamp(silenceMs, 1, Integer.MAX_VALUE);
        this.resp = context.owner().createNetClient(new NetClientOptions().setConnectTimeout(connectMs));
        HttpClientOptions http2 = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setConnectTimeout(connectMs);
        this.http = context.owner().createHttpClient(http2);
    }

    @Override
    public void send(Address node, Exchange exchange) {
        Request request = exchange.request();
        int number = switch (request.purpose()) {
            case READ, WRITE -> random.nextInt(connections);
            case PROBE, SCAN -> 0;
        };
        Use use = new Use(node, request instanceof Request.Http, request.purpose(), number);
        Link link = links.get(use);
        (link == null || link.isClosed() ? open(use) : link).send(exchange);
    }

    private Link open(Use use) {
        long mostMs = use.purpose() == Request.Purpose.SCAN ? SCAN_SILENCE_MS : silenceMs;
        var greeting = new Greeting(pin, use.purpose(), use.overHttp() ? Greeting.OVER_HTTP : Greeting.OVER_RESP);
        Link link = use.overHttp()
                ? new HttpLink(context, new Address(use.node().host(), httpPort), mostMs, http, greeting)
                : new RespLink(context, use.node(), mostMs, resp, greeting);
        links.put(use, link);
        // Connect only after the caller has queued its request, or an immediate failure would leave it unanswered.
        context.runOnContext(later -> {
            if (!link.isClosed()) {
                link.connect();
            }
        });
        return link;
    }

    /** Closes the connections that have been silent or unused for too long. */
    public void tick(int tickMs) {
        List.copyOf(links.values()).forEach(link -> link.tick(tickMs));
        links.values().removeIf(Link::isClosed);
    }

    public Future<Void> close() {
        List.copyOf(links.values()).forEach(link -> link.close("the client was closed"));
        return Future.join(resp.close(), http.close()).mapEmpty();
    }
}
