package dev.kvorum.benchmarks.load;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A connection to Valkey that sends {@code WAITAOF 1 1 0} after each pipeline with a write. Its requests count as
 * answered only with that reply, when the primary and one replica have synced them. Valkey reads nothing from a
 * connection that waits, so one pipeline is in flight at a time.
 */
final class ConfirmedConnection implements Sender, Replies.Listener {

    /** What the sender needs of a socket. */
    record Wire(Consumer<Buffer> write, Runnable close) {}

    private static final byte[] WAITAOF =
            "*4\r\n$7\r\nWAITAOF\r\n$1\r\n1\r\n$1\r\n1\r\n$1\r\n0\r\n".getBytes(StandardCharsets.US_ASCII);

    /** The reply of {@code WAITAOF} is an array of two numbers. */
    private static final int WAITAOF_VALUES = 2;

    private final Wire wire;
    private final Requests requests;
    private final Recorder recorder;
    private final int outstanding;
    private final Replies replies = new Replies();
    private final Queue<Long> startedNs = new ArrayDeque<>();
    private int inPipeline;
    private int valuesLeft;
    private boolean hasUnsentWrite;
    private boolean isClosedLoop;

    ConfirmedConnection(Wire wire, Requests requests, Recorder recorder, int outstanding) {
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
        startedNs.add(dueNs);
    }

    @Override
    public void flush() {
        if (inPipeline > 0 || requests.isEmpty()) {
            return;
        }
        inPipeline = startedNs.size();
        valuesLeft = inPipeline + (hasUnsentWrite ? WAITAOF_VALUES : 0);
        Buffer pipeline = Buffer.buffer(requests.take());
        wire.write.accept(hasUnsentWrite ? pipeline.appendBytes(WAITAOF) : pipeline);
        hasUnsentWrite = false;
    }

    @Override
    public void stop() {
        isClosedLoop = false;
    }

    @Override
    public int waiting() {
        return startedNs.size();
    }

    @Override
    public void close() {
        wire.close.run();
    }

    void onBytes(Buffer piece) {
        replies.feed(piece.getBytes(), this);
        flush();
    }

    void onClosed() {
        if (waiting() > 0) {
            recorder.lost(waiting());
        }
    }

    @Override
    public void onValue() {
        if (--valuesLeft > 0) {
            return;
        }
        long nowNs = System.nanoTime();
        for (; inPipeline > 0; inPipeline--) {
            recorder.answered(nowNs - startedNs.remove());
            if (isClosedLoop) {
                start(nowNs);
            }
        }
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
}
