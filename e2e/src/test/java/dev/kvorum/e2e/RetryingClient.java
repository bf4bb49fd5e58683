package dev.kvorum.e2e;

import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client that knows all nodes, keeps connections, and tries a failed request once more on another node. */
final class RetryingClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration BACK_OFF = Duration.ofMillis(500);
    private static final Duration SLOW = Duration.ofMillis(250);

    private final Supplier<List<String>> addresses;
    private final @Nullable String bucket;
    private volatile List<String> hosts;
    private final Map<String, ConcurrentLinkedDeque<Connection>> idle = new ConcurrentHashMap<>();
    private final Map<String, NodeHealth> health = new ConcurrentHashMap<>();
    private final LongAdder retries = new LongAdder();
    private final Map<Thread, Long> firstTrySinceNs = new ConcurrentHashMap<>();
    private final AtomicInteger retrying = new AtomicInteger();
    private final Semaphore handshake = new Semaphore(1, true);
    private volatile @Nullable Binding binding;
    private volatile boolean keepsConnections = true;
    private volatile String lastFailure = "";

    /**
     * Creates a client that connects on demand.
     *
     * @param addresses supplies the nodes' addresses; called now and at each {@link #reconnect}, because a restarted
     *     node may have a new one
     */
    RetryingClient(Supplier<List<String>> addresses) {
        this(addresses, null);
    }

    /** A client whose anonymous connections choose this bucket. */
    RetryingClient(Supplier<List<String>> addresses, @Nullable String bucket) {
        this.bucket = bucket;
        this.addresses = addresses;
        this.hosts = List.copyOf(addresses.get());
    }

    /**
     * A node's reply.
     *
     * @param text null for a null reply
     * @param firstFailed whether this is the reply to a retry; the failed first attempt may then still take effect
     */
    record Answer(@Nullable String text, boolean firstFailed) {}

    /** The binding is the one with which the connection has logged in, if any. */
    private record Connection(RedisTalk talk, @Nullable Binding binding) {}

    /**
     * Sends a command to the node with this index. After a failure it waits briefly and retries once on the next
     * healthy node. If no other node is healthy, the retry goes to the one that answered most recently.
     *
     * @throws IOException when both attempts failed; the message has both reasons
     */
    Answer call(int node, String... words) throws IOException {
        List<String> known = hosts;
        String first = known.get(Math.floorMod(node, known.size()));
        firstTrySinceNs.put(Thread.currentThread(), System.nanoTime());
        try {
            return new Answer(once(first, words), false);
        } catch (IOException failed) {
            lastFailure = words[0] + ": " + failed;
            retries.increment();
            retrying.incrementAndGet();
            LockSupport.parkNanos(BACK_OFF.toNanos());
            String second = another(known, node);
            if (second.equals(first) && !(failed instanceof RedisTalk.ErrorReply)) {
                // Connections that were in use at the failure are idle now, and their nodes may have left as well.
                forget(pool(second));
            }
            try {
                return new Answer(once(second, words), true);
            } catch (IOException again) {
                throw new IOException(
                        first + ": " + failed.getMessage() + "; then " + second + ": " + again.getMessage(), again);
            } finally {
                retrying.decrementAndGet();
            }
        } finally {
            firstTrySinceNs.remove(Thread.currentThread());
        }
    }

    /** True if no request is being retried, and none has waited for its reply so long that it may soon time out. */
    boolean isUndisturbed() {
        long nowNs = System.nanoTime();
        return retrying.get() == 0
                && firstTrySinceNs.values().stream().allMatch(sinceNs -> nowNs - sinceNs < SLOW.toNanos());
    }

    private String another(List<String> known, int node) {
        if (known.size() == 1) {
            // The only address is a Kubernetes Service, so retry there: it routes a new connection to any ready node.
            return known.getFirst();
        }
        List<String> others = new ArrayList<>();
        for (int step = 1; step < known.size(); step++) {
            others.add(known.get(Math.floorMod(node + step, known.size())));
        }
        return others.stream()
                .filter(host -> health(host).works())
                .findFirst()
                .orElseGet(() -> Collections.min(
                        others, Comparator.comparingLong(host -> health(host).silentNs())));
    }

    private NodeHealth health(String host) {
        return health.computeIfAbsent(host, NodeHealth::new);
    }

    private ConcurrentLinkedDeque<Connection> pool(String host) {
        return idle.computeIfAbsent(host, known -> new ConcurrentLinkedDeque<>());
    }

    private @Nullable String once(String host, String... words) throws IOException {
        ConcurrentLinkedDeque<Connection> pool = pool(host);
        Connection connection = null;
        try {
            connection = connection(host, pool);
            String reply = connection.talk().call(words);
            pool.push(connection);
            health(host).worked();
            return reply;
        } catch (RedisTalk.ErrorReply refused) {
            pool.push(connection);
            throw refused;
        } catch (IOException broken) {
            health(host).broke();
            if (connection != null) {
                connection.talk().close();
            }
            forget(pool);
            throw broken;
        }
    }

    private Connection connection(String host, ConcurrentLinkedDeque<Connection> pool) throws IOException {
        Binding wanted = binding;
        Connection pooled = reusable(pool, wanted);
        if (pooled != null || wanted == null) {
            return pooled != null ? pooled : new Connection(anonymous(host), null);
        }
        // One at a time, or each slow handshake would let more requests begin one, until this JVM finishes none.
        handshake.acquireUninterruptibly();
        try {
            pooled = reusable(pool, wanted);
            return pooled != null ? pooled : new Connection(wanted.logIn(host, TIMEOUT), wanted);
        } finally {
            handshake.release();
        }
    }

    private RedisTalk anonymous(String host) throws IOException {
        var talk = new RedisTalk(host, TIMEOUT);
        return bucket == null ? talk : talk.prepare("KV.BUCKET", bucket);
    }

    private @Nullable Connection reusable(ConcurrentLinkedDeque<Connection> pool, @Nullable Binding wanted) {
        // With a binding the oldest goes first, so that no connection with a former one stays open unused.
        Supplier<@Nullable Connection> next = wanted == null ? pool::pollFirst : pool::pollLast;
        for (Connection pooled = next.get(); pooled != null; pooled = next.get()) {
            if (keepsConnections && Objects.equals(pooled.binding(), wanted)) {
                return pooled;
            }
            pooled.talk().close();
        }
        return null;
    }

    /** Sends further requests over TLS, on connections that have logged in with this binding. */
    void use(Binding next) {
        binding = next;
    }

    void connectForEachRequest() {
        keepsConnections = false;
    }

    /** Closes a node's idle connections. If one broke because the process ended, the others are dead too. */
    private static void forget(ConcurrentLinkedDeque<Connection> pool) {
        for (Connection old = pool.poll(); old != null; old = pool.poll()) {
            old.talk().close();
        }
    }

    /** Looks up the nodes' addresses again and closes idle connections, because their nodes may be gone. */
    void reconnect() throws IOException {
        hosts = List.copyOf(addresses.get());
        idle.values().forEach(RetryingClient::forget);
    }

    /** Replaces the list of node addresses to which requests go. Open connections are not closed. */
    void follow(List<String> ready) {
        hosts = List.copyOf(ready);
    }

    /** Why the last request that was retried failed at first. */
    String lastFailure() {
        return lastFailure;
    }

    long retries() {
        return retries.sum();
    }

    @Override
    public void close() throws IOException {
        idle.values().forEach(RetryingClient::forget);
    }
}
