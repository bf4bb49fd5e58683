package dev.kvorum.benchmarks.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.SplittableRandom;

/**
 * One client connection. In a closed loop it sends a new request for each answer; in an open loop it sends requests on
 * schedule, whether or not earlier ones were answered. Runs on the client's event loop.
 */
final class LoadConnection implements Sender, Replies.Listener {

    private final NetSocket socket;
    private final Requests requests;
    private final Replies replies = new Replies();
    private final Recorder recorder;
    private final Workload workload;
    private final int outstanding;
    private long[] startedNs = new long[1_024];
    private int head;
    private int waiting;
    private boolean stopped;

    LoadConnection(NetSocket socket, int number, Workload workload, Recorder recorder, SplittableRandom random) {
        this.socket = socket;
        this.outstanding = workload.outstandingOn(number);
        this.workload = workload;
        this.recorder = recorder;
        this.requests = new Requests(workload, random);
        socket.handler(this::onBytes);
        socket.closeHandler(closed -> {
            if (!stopped) {
                recorder.lost(waiting);
            }
        });
    }

    @Override
    public void begin() {
        for (int i = 0; i < outstanding; i++) {
            start(System.nanoTime());
        }
        flush();
    }

    @Override
    public void start(long dueNs) {
        requests.next();
        if (waiting == startedNs.length) {
            grow();
        }
        startedNs[(head + waiting++) & (startedNs.length - 1)] = dueNs;
    }

    @Override
    public void flush() {
        if (!requests.isEmpty()) {
            socket.write(Buffer.buffer(requests.take()));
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
        socket.close();
    }

    private void onBytes(Buffer piece) {
        replies.feed(piece.getBytes(), this);
        flush();
    }

    @Override
    public void onValue() {
        answered();
    }

    @Override
    public void onMiss() {
        recorder.missed();
        answered();
    }

    @Override
    public void onError(String message) {
        recorder.failed(message);
        answered();
    }

    private void answered() {
        long now = System.nanoTime();
        recorder.answered(now - startedNs[head]);
        head = (head + 1) & (startedNs.length - 1);
        waiting--;
        if (workload.perSecond() == 0 && !stopped) {
            start(now);
        }
    }

    private void grow() {
        long[] wider = new long[startedNs.length * 2];
        for (int i = 0; i < waiting; i++) {
            wider[i] = startedNs[(head + i) & (startedNs.length - 1)];
        }
        startedNs = wider;
        head = 0;
    }
}
