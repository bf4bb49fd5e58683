package dev.kvorum.client.wire;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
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

    /** A watch without events hears from its node only once a second. */
    private static final int WATCH_SILENCE_LEAST_MS = 3_000;

    private final Map<Use, Link> links = new HashMap<>();
    private final List<Former> formers = new ArrayList<>();
    private final List<Link> renewed = new ArrayList<>();
    private final ClusterPin pin =
            new ClusterPin(() -> all().forEach(link -> link.close("the client has moved to another cluster")));
    private final Context context;
    private final int httpPort;
    private final int connections;
    private final long silenceMs;
    private final SplittableRandom random = new SplittableRandom();
    private Dialer dialer;
    private int watches;

    private record Use(Address node, boolean overHttp, Request.Purpose purpose, int number) {}

    /** The connections of an earlier {@link Access}, which stay open for the answers in flight. */
    private record Former(Dialer dialer, List<Link> links) {}

    public Links(Context context, int httpPort, int connections, long silenceMs) {
        this.context = context;
        this.httpPort = httpPort;
        this.connections = connections;
        this.silenceMs = silenceMs;
        this.dialer = Dialer.of(context.owner(), Access.OPEN, silenceMs);
    }

    /**
     * Moves all unsent and later requests to new connections. The present ones must not stay, because a node closes
     * them when their password ends, which would leave the writes in flight unknown.
     *
     * @return false if this access is in use already
     */
    public boolean use(Access access) {
        if (access.equals(dialer.access())) {
            return false;
        }
        Map<Use, Link> replaced = Map.copyOf(links);
        renewed.addAll(links.values());
        formers.add(new Former(dialer, List.copyOf(renewed)));
        renewed.clear();
        links.clear();
        dialer = Dialer.of(context.owner(), access, silenceMs);
        replaced.forEach((use, link) -> link.withdrawWaiting().forEach(exchange -> send(use.node(), exchange)));
        return true;
    }

    @Override
    public void send(Address node, Exchange exchange) {
        Request request = exchange.request();
        int number = switch (request.purpose()) {
            case READ -> random.nextInt(connections);
            // A large value takes seconds, for which small writes must not wait.
            case WRITE -> request.sizeMib() > 0 ? connections : random.nextInt(connections);
            case PROBE, SCAN -> 0;
            case WATCH -> watches++;
        };
        Use use = new Use(node, request instanceof Request.Http, request.purpose(), number);
        Link link = links.get(use);
        (link == null || link.isClosed() ? open(use) : link).send(exchange);
    }

    @Override
    public void renew(Address node) {
        for (Use use : List.copyOf(links.keySet())) {
            boolean carriesLoad = use.purpose() == Request.Purpose.READ || use.purpose() == Request.Purpose.WRITE;
            Link link = carriesLoad && use.node().equals(node) ? links.remove(use) : null;
            if (link != null) {
                renewed.add(link);
            }
        }
    }

    private Link open(Use use) {
        long mostMs = switch (use.purpose()) {
            case READ, WRITE, PROBE -> silenceMs;
            case SCAN -> SCAN_SILENCE_MS;
            case WATCH -> Math.max(silenceMs, WATCH_SILENCE_LEAST_MS);
        };
        Greeting greeting = use.overHttp()
                ? Greeting.overHttp(pin, use.purpose())
                : Greeting.overResp(pin, use.purpose(), dialer.access());
        Link link = use.overHttp()
                ? new HttpLink(context, new Address(use.node().host(), httpPort), mostMs, dialer, greeting)
                : new RespLink(context, use.node(), mostMs, dialer.resp(), greeting);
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
        all().forEach(link -> link.tick(tickMs));
        links.values().removeIf(Link::isClosed);
        renewed.stream().filter(Link::isIdle).toList().forEach(link -> link.close("the connection was replaced"));
        renewed.removeIf(Link::isClosed);
        for (Former former : List.copyOf(formers)) {
            if (former.links.stream().allMatch(Link::isIdle)) {
                formers.remove(former);
                former.links.forEach(link -> link.close("the connection was replaced"));
                former.dialer.close();
            }
        }
    }

    public Future<Void> close() {
        all().forEach(link -> link.close("the client was closed"));
        formers.forEach(former -> former.dialer.close());
        return dialer.close();
    }

    private List<Link> all() {
        List<Link> all = new ArrayList<>(links.values());
        all.addAll(renewed);
        formers.forEach(former -> all.addAll(former.links));
        return all;
    }
}
