package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.KvorumClient;
import dev.kvorum.e2e.leader.Accounts;
import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.e2e.soak.CachingReader.Heartbeat;
import dev.kvorum.e2e.soak.Versions.Promise;
import dev.kvorum.testkit.LoadDriver;
import dev.kvorum.testkit.Pause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.csc.Cache;

/** Runs the applications in the buckets of {@code soak.yaml}. Requests may fail, but no answer may be wrong. */
public final class SoakLoad implements AutoCloseable {

    /** The nodes' {@code requestTimeoutMs}. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(400);

    /** The nodes and the clients share two cores, of which enough must stay free to judge availability. */
    private static final int PAUSE_MS = 1_000;

    /** With long pauses, a fault's latency hardly lowers the rate, which would make the cluster shrink too early. */
    private static final int RUSH_PAUSE_MS = 1_200;

    private static final int RUSH_CLIENTS = 14;
    private static final int RUSH_KEYS = 32;

    /** Clients move on now and then, or the nodes that have just started would have none. */
    private static final int STEPS_PER_CONNECTION = 200;

    private record Client(String kind, String bucket, Application application) {}

    private final Function<String, RoamingClient> connections;
    private final Throughput throughput;
    private final List<Client> clients = new ArrayList<>();
    private final List<RoamingClient> opened = new ArrayList<>();
    private final Map<String, Long> done = new ConcurrentSkipListMap<>();
    private final Map<String, Long> failed = new ConcurrentSkipListMap<>();
    private final Archive archive = new Archive();
    private final Ledger ledger = new Ledger();
    private final List<CachingReader> cachingReaders = new ArrayList<>();
    private final LoadDriver driver;
    private volatile boolean isRush;

    /** @param connections makes a client of a bucket */
    public SoakLoad(Function<String, RoamingClient> connections, Throughput throughput, long seed) {
        this.connections = connections;
        this.throughput = throughput;
        this.driver = LoadDriver.onVirtualThreads(seed);
    }

    /** Starts all applications. {@code caching} connects Jedis to a Redis bucket, with a cache. */
    public void start(KvorumClient java, BiFunction<String, Cache, Connection> caching) {
        var watched = new WatchedKeys(java.bucket("locks"));
        watched.awaitBeginning();
        prepare("default", client -> {
            archive.fill(client);
            return archive;
        });
        start("archive reads", "default", PAUSE_MS, archive);
        for (int i = 0; i < RUSH_CLIENTS; i++) {
            run(new Client("reads in a rush", "default", archive.inBatchesOf(RUSH_KEYS)), RUSH_PAUSE_MS, () -> isRush);
        }
        for (String bucket : List.of("default", "lww", "locks", "spread")) {
            start("keys", bucket, PAUSE_MS, new OverwrittenKeys("key:", 300, new Values(9_000), Promise.LATEST));
        }
        start("keys", "sloppy", PAUSE_MS, new OverwrittenKeys("key:", 300, new Values(9_000), Promise.EVENTUAL));
        start("keys", "single", 3 * PAUSE_MS, new OverwrittenKeys("key:", 30, new Values(500_000), Promise.LATEST));
        for (String prefix : List.of("page:", "image:")) {
            var keys = new OverwrittenKeys(prefix, 1_000, new Values(60_000), Promise.LATEST_OR_EVICTED);
            start("cached " + prefix.replace(':', 's'), "cache", PAUSE_MS / 2, keys);
        }
        for (String bucket : List.of("default", "locks")) {
            start("sessions", bucket, PAUSE_MS / 2, new Sessions());
            start("counter", bucket, PAUSE_MS, new OwnCounter(false, "counter"));
        }
        start("counter", "single", PAUSE_MS, new OwnCounter(true, "left", "right"));
        start("counter", "spread", PAUSE_MS, new OwnCounter(true, "left", "right"));
        startQueue("list jobs", "single", JobQueue.inAList());
        startQueue("pipelined jobs", "redis:3", JobQueue.inHashesAndAList());
        startQueue("stream jobs", "single", prepare("single", JobQueue::inAStream));
        start("histories", "single", 3 * PAUSE_MS, new Histories());
        startTransfers();
        start("ledger entries", "redis", PAUSE_MS, ledger);
        startCaches("redis", caching, Heartbeat.PING, Heartbeat.ECHO);
        startCaches("single", caching, Heartbeat.ECHO);
        start("watched writes", "locks", PAUSE_MS, watched);
    }

    /**
     * Starts the clients by which a node's {@link Availability} is judged. Those of two nodes write 450 KB a second to
     * the single-shard Redis. If its leader stores nothing, they fill its journal of 3 MiB before they are judged.
     */
    public void startOn(
            String node, Function<String, RoamingClient> ofNode, Availability availability, Timeline timeline) {
        Duration interval = Duration.ofSeconds(1).dividedBy(Availability.REQUESTS_PER_SECOND);
        for (String bucket : Availability.BUCKETS) {
            int bytes = bucket.equals("single") ? 60_000 : 8_000;
            var keys = new OverwrittenKeys(node + ":", 100, new Values(bytes, bytes), Promise.LATEST);
            var client = new Client("keys through " + node + " in " + bucket, bucket, keys.inTurn());
            RoamingClient connection = ofNode.apply(bucket);
            clients.add(client);
            opened.add(connection);
            driver.repeatAtRandom(1, 1, random -> {
                long begunNs = System.nanoTime();
                double begun = timeline.now();
                availability.onEnded(node, bucket, begun, step(client, connection, random));
                Pause.of(interval.minusNanos(System.nanoTime() - begunNs));
            });
        }
    }

    /** A rush adds more requests than all other clients send. */
    public void beginRush() {
        isRush = true;
    }

    public void endRush() {
        isRush = false;
    }

    /** Waits until each kind of client has succeeded more often than its open steps can explain. */
    public void awaitProgress() {
        Map<String, Long> before = Map.copyOf(done);
        Awaitility.await("progress")
                .atMost(PATIENCE)
                .failFast(this::assertRight)
                .untilAsserted(() -> assertThat(clients)
                        .filteredOn(client ->
                                done.getOrDefault(client.kind, 0L) <= before.getOrDefault(client.kind, 0L) + 2)
                        .extracting(Client::kind)
                        .as("the clients without progress; failed have %s", failed)
                        .isEmpty());
    }

    /** Fails if any answer so far was wrong or missing. */
    public void assertRight() {
        List<Throwable> failures = driver.failures();
        if (!failures.isEmpty()) {
            var wrong = new AssertionError(failures.size() + " answers were wrong or missing", failures.getFirst());
            failures.stream().skip(1).forEach(wrong::addSuppressed);
            throw wrong;
        }
    }

    /** Checks that a cluster holds all that was acknowledged. Call it after {@link #close}. */
    public void verify(Function<String, RoamingClient> cluster) {
        for (Client client : clients) {
            try (RoamingClient connection = cluster.apply(client.bucket)) {
                connection.untilAnswered(PATIENCE, () -> client.application.verify(connection));
            } catch (AssertionError wrong) {
                throw new AssertionError(client.kind + ": " + wrong.getMessage(), wrong);
            }
        }
    }

    /** Checks a copy of the sharded Redis that was restored to this point, and says what it holds. */
    public String verifyCopy(RoamingClient copy, RecoveryPoints.Point point) {
        long[] entries = new long[1];
        copy.untilAnswered(PATIENCE, () -> {
            Accounts.audit(copy);
            entries[0] = ledger.verifyCopy(copy, point);
        });
        return "the accounts have their sum, and the ledger has " + entries[0] + " entries";
    }

    /** The operations that have succeeded, by kind. */
    public Map<String, Long> done() {
        return done;
    }

    /** The operations that have failed, by error. */
    public Map<String, Long> failed() {
        return failed;
    }

    private void startQueue(String kind, String bucket, JobQueue queue) {
        IntStream.range(0, 2).forEach(i -> start(kind + " finished", bucket, 1, queue.consumer("consumer-" + i)));
        start(kind + " added", bucket, PAUSE_MS, queue.producer());
    }

    private void startCaches(String bucket, BiFunction<String, Cache, Connection> caching, Heartbeat... heartbeats) {
        var counters = new CachedCounters();
        start("writes of cached keys", bucket, 2 * PAUSE_MS, counters);
        for (Heartbeat heartbeat : heartbeats) {
            var reader = new CachingReader(counters, heartbeat, cache -> caching.apply(bucket, cache));
            cachingReaders.add(reader);
            // Each PING makes the leaders of all shards confirm their terms.
            int pauseMs = heartbeat == Heartbeat.PING ? 3 * PAUSE_MS : PAUSE_MS;
            start("cached reads after " + heartbeat, bucket, pauseMs, reader);
        }
    }

    private void startTransfers() {
        prepare("redis", client -> {
            Accounts.open(client);
            return client;
        });
        start("transfers by MULTI", "redis", 2 * PAUSE_MS, onAccounts(Accounts::transferByMulti));
        start("transfers by WATCH", "redis", 2 * PAUSE_MS, onAccounts(Accounts::transferByWatch));
        start("transfers by script", "redis", 2 * PAUSE_MS, onAccounts(Accounts::transferByScript));
        start("audits", "redis", 4 * PAUSE_MS, onAccounts(Accounts::auditInAnyWay));
    }

    private static Application onAccounts(BiPredicate<RoamingClient, SplittableRandom> step) {
        return new Application() {
            @Override
            public boolean step(RoamingClient client, SplittableRandom random) {
                return step.test(client, random);
            }

            @Override
            public void verify(RoamingClient client) {
                Accounts.audit(client);
            }
        };
    }

    private <T> T prepare(String bucket, Function<RoamingClient, T> preparation) {
        List<T> result = new ArrayList<>();
        try (RoamingClient client = connections.apply(bucket)) {
            client.untilAnswered(PATIENCE, () -> result.add(preparation.apply(client)));
        }
        return result.getFirst();
    }

    private void start(String kind, String bucket, int pauseMs, Application application) {
        clients.add(new Client(kind + " in " + bucket, bucket, application));
        run(clients.getLast(), pauseMs, () -> true);
    }

    private void run(Client client, int pauseMs, BooleanSupplier isActive) {
        RoamingClient connection = connections.apply(client.bucket);
        opened.add(connection);
        driver.repeatAtRandom(1, pauseMs, random -> {
            if (isActive.getAsBoolean()) {
                step(client, connection, random);
            } else {
                connection.close();
                Pause.of(Duration.ofSeconds(1));
            }
        });
    }

    /** Returns the error, if a request has failed. */
    private @Nullable String step(Client client, RoamingClient connection, SplittableRandom random) {
        String error = null;
        long begunNs = System.nanoTime();
        try {
            if (client.application.step(connection, random)) {
                done.merge(client.kind, 1L, Long::sum);
                throughput.onDone();
                if (!client.application.waits()) {
                    throughput.onLatency(System.nanoTime() - begunNs);
                }
            }
        } catch (RoamingClient.Unavailable failure) {
            error = String.valueOf(failure.getMessage());
            failed.merge(error, 1L, Long::sum);
            throughput.onFailed();
            Pause.of(AFTER_FAILURE);
        } catch (AssertionError wrong) {
            throw new AssertionError(Instant.now() + ", " + client.kind, wrong);
        }
        if (random.nextInt(STEPS_PER_CONNECTION) == 0) {
            connection.close();
        }
        return error;
    }

    /** Waits for the steps that have begun. */
    @Override
    public void close() {
        driver.stop();
        opened.forEach(RoamingClient::close);
        cachingReaders.forEach(CachingReader::close);
    }
}
