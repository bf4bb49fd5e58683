package dev.kvorum.client;

import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Target;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Links;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.regex.Pattern;

/**
 * A client of one cluster, which sends each request to its key's home, the replica that coordinates the key's writes.
 * Any thread may use it. Its futures complete on the caller's Vert.x context, or else on the client's event loop, and
 * fail with a {@link dev.kvorum.client.error.KvorumException}. Concurrent requests take effect in any order.
 */
public final class KvorumClient implements AutoCloseable {

    private static final Pattern BUCKET_NAME = Pattern.compile("[a-z0-9-]{1,63}");

    private final ClientLoop loop;
    private final long timeoutMs;

    private KvorumClient(ClientLoop loop, long timeoutMs) {
        this.loop = loop;
        this.timeoutMs = timeoutMs;
    }

    public static KvorumClient connect(Vertx vertx, String uri) {
        return connect(vertx, uri, ClientOptions.defaults());
    }

    /**
     * Creates a client, which connects in the background. Requests wait for the connection, within their timeout.
     *
     * @param uri {@code kvorum://HOST[:PORT],…} with the Redis-protocol (RESP) address of one or more nodes, or of
     *     their Kubernetes Service
     */
    public static KvorumClient connect(Vertx vertx, String uri, ClientOptions options) {
        long silenceMs = options.silence().toMillis();
        ClientLoop loop = new ClientLoop(
                vertx,
                Address.allOf(uri),
                options.openRequests(),
                context -> new Links(context, options.httpPort(), options.connections(), silenceMs));
        return new KvorumClient(loop, options.timeout().toMillis());
    }

    /**
     * Gives access to the bucket of this name over HTTP, with versions, siblings and a consistency level for each
     * request. If the cluster has no such bucket, the requests fail.
     */
    public Bucket bucket(String name) {
        if (!BUCKET_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the bucket is \"" + name + "\"; use 1 to 63 of a-z, 0-9 and -");
        }
        return new Bucket(loop, name, timeoutMs);
    }

    /** Gives access to the default bucket as Redis clients see it: one value per key, and no versions. */
    public PlainBucket plain() {
        return new PlainBucket(loop, timeoutMs);
    }

    /** Succeeds when a node has answered. An application can check its settings with this when it starts. */
    public Future<Void> ping() {
        return loop.call(Target.ANY, Request.Resp.of(Request.Purpose.PROBE, "PING"), timeoutMs, reply -> reply)
                .mapEmpty();
    }

    /** Refuses new requests, lets the open ones end within their timeouts, and then closes the connections. */
    public Future<Void> shutdown() {
        return loop.shutdown();
    }

    /** Begins the {@link #shutdown} and waits for its end. On an event loop, which must not block, it only begins. */
    @Override
    public void close() {
        loop.close();
    }
}
