package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Sender;
import dev.kvorum.benchmarks.load.Workload;
import io.vertx.core.Vertx;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Sends a whole workload through an asynchronous client library, which chooses the node for each request. */
final class StoreSender implements Sender {

    private final Vertx vertx;
    private final Store store;
    private final Workload workload;
    private final Recorder recorder;
    private final Requests requests;
    private int waiting;
    private boolean stopped;

    StoreSender(Vertx vertx, Store store, Workload workload, Recorder recorder, SplittableRandom random) {
        this.vertx = vertx;
        this.store = store;
        this.workload = workload;
        this.recorder = recorder;
        this.requests = new Requests(workload, random);
    }

    @Override
    public void begin() {
        for (int i = 0; i < workload.outstanding(); i++) {
            start(System.nanoTime());
        }
    }

    @Override
    public void start(long dueNs) {
        waiting++;
        byte[] key = requests.drawKey();
        if (requests.drawIsRead()) {
            store.get(key, (found, failure) -> {
                if (failure == null && !found) {
                    recorder.missed();
                }
                answered(dueNs, failure);
            });
        } else {
            store.put(key, requests.value(), (nothing, failure) -> answered(dueNs, failure));
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public int waiting() {
        return waiting;
    }

    @Override
    public void close() {
        store.close();
    }

    private void answered(long dueNs, @Nullable Throwable failure) {
        if (failure != null) {
            recorder.failed(String.valueOf(failure.getMessage()));
        }
        long nowNs = System.nanoTime();
        recorder.answered(nowNs - dueNs);
        waiting--;
        if (failure == null) {
            next(nowNs);
        } else {
            // Send later: a disconnected library fails requests synchronously, so direct calls overflow the stack.
            vertx.runOnContext(later -> next(nowNs));
        }
    }

    private void next(long nowNs) {
        if (workload.perSecond() == 0 && !stopped) {
            start(nowNs);
        }
    }
}
