package dev.kvorum.benchmarks;

import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.KvorumClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Sends requests of one workload after another to RESP servers, and measures the answers. Runs on one event loop. */
final class Load {

    private static final int TICK_MS = 1;
    private static final int FILL_CONNECTIONS = 32;
    private static final int FILL_BATCH = 64;
    private static final int QUIET_LOOK_MS = 10;

    private final Vertx vertx;
    private final NetClient client;
    private final List<SocketAddress> servers;

    /** The options of the Java client that sends the load; null for plain connections. */
    private final @Nullable ClientOptions javaClient;

    Load(Vertx vertx, List<SocketAddress> servers, @Nullable ClientOptions javaClient) {
        this.vertx = vertx;
        this.client = vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true));
        this.servers = servers;
        this.javaClient = javaClient;
    }

    /** Writes every key of the workload once. */
    Future<Void> fill(Workload workload) {
        AtomicInteger nextKey = new AtomicInteger();
        List<Future<Void>> fills = new ArrayList<>();
        for (int i = 0; i < FILL_CONNECTIONS; i++) {
            fills.add(connect(i).compose(socket -> {
                Promise<Void> done = Promise.promise();
                new Filler(socket, workload, nextKey, FILL_BATCH, done).next();
                return done.future();
            }));
        }
        return Future.all(fills).mapEmpty();
    }

    /**
     * Sends requests: first to warm up, then for as long as the workload says while their latencies are recorded.
     * {@code atStart} and {@code atEnd} run when the recording starts and ends.
     */
    Future<Recorder> run(Workload workload, int warmUpSeconds, Runnable atStart, Runnable atEnd) {
        Recorder recorder = new Recorder();
        SplittableRandom random = new SplittableRandom(workload.hashCode());
        Future<List<Sender>> opened = javaClient == null
                ? openConnections(workload, recorder, random)
                : openClient(javaClient).map(kvorum -> List.of(new ClientSender(kvorum, workload, recorder, random)));
        return opened.compose(senders -> {
            long schedule = begin(workload, senders);
            return after(warmUpSeconds)
                    .compose(warm -> {
                        atStart.run();
                        recorder.record();
                        return after(workload.seconds());
                    })
                    .compose(over -> {
                        recorder.end();
                        atEnd.run();
                        vertx.cancelTimer(schedule);
                        return end(senders).map(recorder);
                    });
        });
    }

    private Future<List<Sender>> openConnections(Workload workload, Recorder recorder, SplittableRandom random) {
        List<Future<Sender>> opening = new ArrayList<>();
        for (int i = 0; i < workload.connections(); i++) {
            SplittableRandom own = random.split();
            opening.add(connect(i).map(socket -> new LoadConnection(socket, workload, recorder, own)));
        }
        return Future.all(opening).map(opened -> opened.list());
    }

    private Future<KvorumClient> openClient(ClientOptions options) {
        List<String> seeds = servers.stream()
                .map(server -> server.host() + ':' + server.port())
                .toList();
        KvorumClient kvorum = KvorumClient.connect(vertx, "kvorum://" + String.join(",", seeds), options);
        return kvorum.ping().map(kvorum);
    }

    /** Returns the id of the timer of an open loop, or -1 for a closed loop. */
    private long begin(Workload workload, List<Sender> senders) {
        if (workload.perSecond() > 0) {
            return schedule(workload, senders);
        }
        senders.forEach(Sender::begin);
        return -1;
    }

    private Future<Void> end(List<Sender> senders) {
        senders.forEach(Sender::stop);
        return quiet(senders).andThen(quiet -> senders.forEach(Sender::close));
    }

    /**
     * Starts the timer of an open loop. At each tick it sends the requests that have become due, spread over the
     * senders. Returns the id of the timer.
     */
    private long schedule(Workload workload, List<Sender> senders) {
        long intervalNs = 1_000_000_000L / workload.perSecond();
        long[] state = {System.nanoTime(), 0};
        return vertx.setPeriodic(TICK_MS, tick -> {
            long now = System.nanoTime();
            while (state[0] <= now) {
                senders.get((int) (state[1]++ % senders.size())).start(state[0]);
                state[0] += intervalNs;
            }
            senders.forEach(Sender::flush);
        });
    }

    private Future<io.vertx.core.net.NetSocket> connect(int number) {
        return client.connect(servers.get(number % servers.size()));
    }

    private Future<Void> after(int seconds) {
        Promise<Void> promise = Promise.promise();
        vertx.setTimer(Math.max(1, seconds * 1_000L), due -> promise.complete());
        return promise.future();
    }

    private Future<Void> quiet(List<Sender> senders) {
        Promise<Void> promise = Promise.promise();
        long giveUpNs = System.nanoTime() + 5_000_000_000L;
        vertx.setPeriodic(QUIET_LOOK_MS, look -> {
            boolean none = senders.stream().allMatch(sender -> sender.waiting() == 0);
            if (none || System.nanoTime() > giveUpNs) {
                vertx.cancelTimer(look);
                promise.complete();
            }
        });
        return promise.future();
    }
}
