package dev.kvorum.client;

import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Target;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.ClusterUri;
import dev.kvorum.client.wire.Links;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A client of one cluster, which sends each request to its key's home, the replica that coordinates the key's writes.
 * Any thread may use it. Its futures complete on the caller's Vert.x context, or else on the client's event loop, and
 * fail with a {@link dev.kvorum.client.error.KvorumException}. Concurrent requests take effect in any order.
 */
public final class KvorumClient implements AutoCloseable {

    private static final Pattern BUCKET_NAME = Pattern.compile("[a-z0-9-]{1,63}(:([0-9]|1[0-5]))?");
    private static final int BINDING_PAUSE_MS = 1_000;

    private final ClientLoop loop;
    private final long timeoutMs;
    private final CurrentAccess access;

    private KvorumClient(Vertx vertx, List<Address> seeds, ClientOptions options, CurrentAccess access) {
        long silenceMs = options.silence().toMillis();
        this.loop = new ClientLoop(
                vertx,
                seeds,
                options.openRequests(),
                context -> new Links(context, options.httpPort(), options.connections(), silenceMs),
                access::get);
        this.timeoutMs = options.timeout().toMillis();
        this.access = access;
    }

    public static KvorumClient connect(Vertx vertx, String uri) {
        return connect(vertx, uri, ClientOptions.defaults());
    }

    public static KvorumClient connect(Vertx vertx, String uri, ClientOptions options) {
        return connect(vertx, uri, options, ClientSecurity.none());
    }

    /**
     * Creates a client, which connects in the background. Requests wait for the connection, within their timeout.
     *
     * @param uri {@code kvorums://[[USER]:PASSWORD@]HOST[:PORT],…} with the Redis-protocol (RESP) address of one or
     *     more nodes, or of their Kubernetes Service; {@code kvorum://} does without TLS
     */
    public static KvorumClient connect(Vertx vertx, String uri, ClientOptions options, ClientSecurity security) {
        ClusterUri parsed = ClusterUri.parse(uri);
        return new KvorumClient(vertx, parsed.seeds(), options, new CurrentAccess(vertx, parsed.access(), security));
    }

    public static KvorumClient bind(Vertx vertx, Path directory) {
        return bind(vertx, directory, ClientOptions.defaults(), ClientSecurity.none());
    }

    /**
     * Creates a client from the directory in which a KVUser's Secret is mounted. It reads the files now, on the calling
     * thread, and then every second, so that it follows a new password or CA.
     */
    public static KvorumClient bind(Vertx vertx, Path directory, ClientOptions options, ClientSecurity security) {
        Binding binding = new Binding(directory);
        List<Address> seeds = List.of(binding.seed());
        CurrentAccess access = new CurrentAccess(vertx, binding.access(security.parts()), security);
        KvorumClient client = new KvorumClient(vertx, seeds, options, access);
        client.loop.repeat(BINDING_PAUSE_MS, () -> access.reread(binding));
        return client;
    }

    /**
     * Replaces the parts that {@code security} sets, and keeps the others. Requests that were sent end on their
     * connections, and all others go over new ones.
     *
     * @throws IllegalArgumentException if a part is unusable; then nothing changes
     */
    public void update(ClientSecurity security) {
        access.update(security);
    }

    /**
     * Gives access to the bucket of this name, with versions, siblings and a consistency level for each request.
     * {@code name:3} is database 3 of a Redis bucket. If the cluster has no such bucket, the requests fail.
     */
    public Bucket bucket(String name) {
        if (!BUCKET_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the bucket is \"" + name + "\"; use 1 to 63 of a-z, 0-9 and -, and for a database :0 to :15");
        }
        return new Bucket(loop, name, timeoutMs);
    }

    /**
     * Gives access to the user's default bucket as Redis clients see it: one value per key, and no versions. Without
     * credentials, that is the bucket with {@code database: 0}, or else {@code default}.
     */
    public PlainBucket plain() {
        return new PlainBucket(loop, null, timeoutMs, null);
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
