package dev.kvorum.benchmarks.load;

import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * One client connection. In a closed loop it sends a new request for each answer; in an open loop it sends requests on
 * schedule, whether or not earlier ones were answered. Runs on the client's event loop.
 */
sealed class LoadConnection implements Sender, Replies.Listener permits ConfirmedConnection {

    /** What the sender needs of a socket. */
    record Wire(Consumer<Buffer> write, Runnable close) {}

    final Wire wire;
    final Requests requests;
    final Recorder recorder;
    private final Replies replies = new Replies();
    private final int outstanding;

    /** Whether a write has been started since {@link ConfirmedConnection} last reset this. */
    boolean hasUnsentWrite;

    private long[] startedNs = new long[1_024];
    private int head;
    private int waiting;
    private boolean isClosedLoop;
    private boolean stopped;

    LoadConnection(Wire wire, Requests requests, Recorder recorder, int outstanding) {
        this.wire = wire;
        this.requests = requests;
        this.recorder = recorder;
        this.outstanding = outstanding;
    }

    @Override
    public void begin() {
        isClosedLoop = true;
        for (int i = 0; i < outstanding; i++) {
            start(System.nanoTime());
        }
        flush();
    }

    @Override
    public void start(long dueNs) {
        hasUnsentWrite |= !requests.next();
        if (waiting == startedNs.length) {
            grow();
        }
        startedNs[(head + waiting++) & (startedNs.length - 1)] = dueNs;
    }

    @Override
    public void flush() {
        if (!requests.isEmpty()) {
            wire.write().accept(Buffer.buffer(requests.take()));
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
        wire.close().run();
    }

    void onBytes(Buffer piece) {
        replies.feed(piece.getBytes(), this);
        flush();
    }

    void onClosed() {
        if (!stopped) {
            recorder.lost(waiting);
        }
    }

    @Override
    public void onValue() {
        answered(System.nanoTime());
    }

    @Override
    public void onMiss() {
        recorder.missed();
        onValue();
    }

    @Override
    public void onError(String message) {
        recorder.failed(message);
        onValue();
    }

    /** Records the answer to the oldest request. */
    void answered(long now) {
        recorder.answered(now - startedNs[head]);
        head = (head + 1) & (startedNs.length - 1);
        waiting--;
        if (isClosedLoop && !stopped) {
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
