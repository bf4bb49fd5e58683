package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Sender;
import dev.kvorum.benchmarks.load.Workload;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/**
 * Sends a closed-loop load through the cluster client of Jedis. Jedis blocks, so many outstanding requests need either
 * a thread each, or pipelines. A pipeline returns when all its requests are answered, so each of them is recorded with
 * the latency of the whole pipeline.
 */
final class JedisSender implements Sender {

    private final RedisClusterClient jedis;
    private final Workload workload;
    private final Recorder recorder;
    private final SplittableRandom random;

    /** How many requests one thread sends in one pipeline; 1 without pipelines. */
    private final int depth;

    /**
     * Runs the sending threads. Jedis's pipelines also use this pool to wait for several nodes at once; otherwise each
     * pipeline would start threads of its own.
     */
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean stopped;

    JedisSender(List<SocketAddress> servers, Workload workload, Recorder recorder, SplittableRandom random, int depth) {
        this.jedis = connect(servers, Math.ceilDiv(workload.outstanding(), depth));
        this.workload = workload;
        this.recorder = recorder;
        this.random = random;
        this.depth = depth;
    }

    private static RedisClusterClient connect(List<SocketAddress> servers, int connections) {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(connections);
        pool.setMaxIdle(connections);
        return RedisClusterClient.builder()
                .nodes(servers.stream()
                        .map(server -> new HostAndPort(server.host(), server.port()))
                        .collect(Collectors.toSet()))
                .poolConfig(pool)
                .build();
    }

    @Override
    public void begin() {
        for (int left = workload.outstanding(); left > 0; left -= depth) {
            int count = Math.min(left, depth);
            Requests requests = new Requests(workload, random.split());
            waiting.addAndGet(count);
            threads.execute(() -> sendUntilStopped(requests, count));
        }
    }

    @Override
    public void start(long dueNs) {
        throw new UnsupportedOperationException("Jedis blocks, so it cannot send at a fixed rate");
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public int waiting() {
        return waiting.get();
    }

    @Override
    public void close() {
        threads.shutdown();
        jedis.close();
    }

    private void sendUntilStopped(Requests requests, int count) {
        while (!stopped) {
            long startedNs = System.nanoTime();
            try {
                record(count == 1 ? sendOne(requests) : sendPipeline(requests, count), count, startedNs);
            } catch (RuntimeException failed) {
                synchronized (recorder) {
                    recorder.failed(String.valueOf(failed.getMessage()));
                }
            }
        }
        waiting.addAndGet(-count);
    }

    /** Sends one request and waits for the answer. Returns 1 if a read found no value, else 0. */
    private int sendOne(Requests requests) {
        byte[] key = requests.drawKey();
        Object reply = requests.drawIsRead() ? jedis.get(key) : jedis.set(key, requests.value());
        return reply == null ? 1 : 0;
    }

    /**
     * Sends {@code count} requests in one pipeline and waits for the answers. Returns how many reads found no value.
     */
    private int sendPipeline(Requests requests, int count) {
        List<Supplier<?>> replies = new ArrayList<>(count);
        try (ClusterPipeline pipeline = jedis.pipelined(threads)) {
            for (int i = 0; i < count; i++) {
                byte[] key = requests.drawKey();
                replies.add(requests.drawIsRead() ? pipeline.get(key) : pipeline.set(key, requests.value()));
            }
        }
        return (int) replies.stream().filter(reply -> reply.get() == null).count();
    }

    private void record(int misses, int count, long startedNs) {
        long latencyNs = System.nanoTime() - startedNs;
        synchronized (recorder) {
            for (int i = 0; i < count; i++) {
                recorder.answered(latencyNs);
                if (i < misses) {
                    recorder.missed();
                }
            }
        }
    }
}
