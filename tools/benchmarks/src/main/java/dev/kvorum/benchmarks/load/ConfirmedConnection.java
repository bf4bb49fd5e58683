package dev.kvorum.benchmarks.load;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/**
 * A connection to Valkey that sends {@code WAITAOF 1 1 0} after each pipeline with a write. Its requests count as
 * answered only with that reply, when the primary and one replica have synced them. Valkey reads nothing from a
 * connection that waits, so one pipeline is in flight at a time.
 */
final class ConfirmedConnection extends LoadConnection {

    private static final byte[] WAITAOF =
            "*4\r\n$7\r\nWAITAOF\r\n$1\r\n1\r\n$1\r\n1\r\n$1\r\n0\r\n".getBytes(StandardCharsets.US_ASCII);

    private int inPipeline;
    private int valuesLeft;

    ConfirmedConnection(Wire wire, Requests requests, Recorder recorder, int outstanding) {
        super(wire, requests, recorder, outstanding);
    }

    @Override
    public void flush() {
        if (inPipeline > 0 || requests.isEmpty()) {
            return;
        }
        inPipeline = waiting();
        valuesLeft = inPipeline + (hasUnsentWrite ? 1 : 0);
        Buffer pipeline = Buffer.buffer(requests.take());
        wire.write().accept(hasUnsentWrite ? pipeline.appendBytes(WAITAOF) : pipeline);
        hasUnsentWrite = false;
    }

    @Override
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
            answered(nowNs);
        }
    }
}
