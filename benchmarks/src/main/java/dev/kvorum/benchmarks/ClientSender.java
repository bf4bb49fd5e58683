package dev.kvorum.benchmarks;

import dev.kvorum.client.Key;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.PlainBucket;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Sends a whole workload through the Java client, which takes each request to the node that coordinates its key. */
final class ClientSender implements Sender {

    private final KvorumClient client;
    private final PlainBucket bucket;
    private final Workload workload;
    private final Recorder recorder;
    private final Requests requests;
    private int waiting;
    private boolean stopped;

    ClientSender(KvorumClient client, Workload workload, Recorder recorder, SplittableRandom random) {
        this.client = client;
        this.bucket = client.plain();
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
        Key key = Key.of(requests.drawKey());
        if (requests.drawIsRead()) {
            bucket.get(key).onComplete((value, failure) -> {
                if (failure == null && value.isEmpty()) {
                    recorder.missed();
                }
                answered(dueNs, failure);
            });
        } else {
            bucket.put(key, requests.value()).onComplete((nothing, failure) -> answered(dueNs, failure));
        }
    }

    @Override
    public void flush() {
        // The client flushes by itself at the end of each turn of the loop.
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
        client.close();
    }

    private void answered(long dueNs, @Nullable Throwable failure) {
        if (failure != null) {
            recorder.failed(String.valueOf(failure.getMessage()));
        }
        long nowNs = System.nanoTime();
        recorder.answered(nowNs - dueNs);
        waiting--;
        if (workload.perSecond() == 0 && !stopped) {
            start(nowNs);
        }
    }
}
