package dev.kvorum.benchmarks.load;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes a share of the benchmark's keys over one connection, so that later reads find every key. Newly started nodes
 * on a busy host let large batches time out again and again. So batches grow from one key, and after a failure and a
 * pause they start at one key again.
 */
final class Filler implements Replies.Listener {

    private static final int MOST_BATCH = 64;

    /**
     * The most bytes of values in one pipelined batch of {@code SET} commands. It keeps the data in flight on all
     * connections below a few megabytes, since newly started nodes let large batches time out.
     */
    private static final int MOST_BATCH_BYTES = 64 << 10;

    /** How many batches may fail in a row. */
    private static final int MOST_TRIES = 30;

    private static final int PAUSE_MS = 200;

    private final Vertx vertx;
    private final NetSocket socket;
    private final Workload workload;
    private final AtomicInteger nextKey;
    private final int mostBatch;
    private final Promise<Void> done = Promise.promise();
    private final Requests requests;
    private final Replies replies = new Replies();

    /** The keys that this connection has taken and not yet written: {@code from} up to, but without, {@code to}. */
    private int from;

    private int to;
    private int batch = 1;
    private int waiting;
    private int tries;
    private boolean hasFailed;

    Filler(Vertx vertx, NetSocket socket, Workload workload, AtomicInteger nextKey) {
        this.vertx = vertx;
        this.socket = socket;
        this.workload = workload;
        this.nextKey = nextKey;
        this.mostBatch = Math.clamp(MOST_BATCH_BYTES / workload.valueBytes(), 1, MOST_BATCH);
        this.requests = new Requests(workload, new SplittableRandom(1));
    }

    Future<Void> fill() {
        socket.handler(piece -> replies.feed(piece.getBytes(), this));
        socket.exceptionHandler(done::tryFail);
        socket.closeHandler(closed -> done.tryFail("a connection was closed while the keys were written"));
        next();
        return done.future();
    }

    private void next() {
        if (from == to) {
            from = nextKey.getAndAdd(batch);
            to = Math.min(workload.keys(), from + batch);
        }
        if (from >= workload.keys()) {
            done.tryComplete();
            socket.close();
            return;
        }
        send();
    }

    private void send() {
        tries++;
        hasFailed = false;
        for (int key = from; key < batchEnd(); key++) {
            requests.set(key);
            waiting++;
        }
        socket.write(Buffer.buffer(requests.take()));
    }

    private int batchEnd() {
        return Math.min(to, from + batch);
    }

    @Override
    public void onValue() {
        if (--waiting > 0) {
            return;
        }
        if (hasFailed) {
            batch = 1;
            vertx.setTimer(PAUSE_MS, due -> send());
        } else {
            from = batchEnd();
            batch = Math.min(mostBatch, batch + 1);
            tries = 0;
            next();
        }
    }

    @Override
    public void onMiss() {
        done.tryFail("a write was answered by null");
    }

    @Override
    public void onError(String message) {
        if (tries == MOST_TRIES) {
            done.tryFail("a key could not be written: " + message);
        } else {
            hasFailed = true;
            onValue();
        }
    }
}
