package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Workload;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.SplittableRandom;

/** Writes every key of a workload once through a client library. Runs on the load's event loop. */
final class StoreFiller {

    private static final int OUTSTANDING = 256;

    /** How many times a key is sent at most. On a busy machine writes can time out. */
    private static final int MAX_TRIES = 30;

    private static final int PAUSE_MS = 200;

    private final Vertx vertx;
    private final Store store;
    private final int keys;
    private final byte[] value;
    private final Promise<Void> done = Promise.promise();
    private int sent;
    private int written;

    StoreFiller(Vertx vertx, Store store, Workload workload) {
        this.vertx = vertx;
        this.store = store;
        this.keys = workload.keys();
        this.value = new Requests(workload, new SplittableRandom(1)).value();
    }

    Future<Void> fill() {
        vertx.runOnContext(now -> {
            for (int i = 0; i < OUTSTANDING; i++) {
                next();
            }
        });
        return done.future();
    }

    private void next() {
        if (written == keys) {
            done.tryComplete();
        } else if (sent < keys && !done.future().isComplete()) {
            send(sent++, 1);
        }
    }

    private void send(int key, int tries) {
        store.put(Requests.key(key), value, (nothing, failure) -> {
            if (failure == null) {
                written++;
                next();
            } else if (tries < MAX_TRIES) {
                vertx.setTimer(PAUSE_MS, due -> send(key, tries + 1));
            } else {
                done.tryFail("a key could not be written: " + failure.getMessage());
            }
        });
    }
}
