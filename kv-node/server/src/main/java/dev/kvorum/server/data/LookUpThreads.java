package dev.kvorum.server.data;

import dev.kvorum.core.ring.Key;
import dev.kvorum.server.data.LookUps.Answers;
import dev.kvorum.server.data.LookUps.Miss;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import io.vertx.core.Context;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the batches of one event loop's {@link LookUps}. All loops share threads that do nothing else, so that no scan
 * or name look-up delays a client.
 */
final class LookUpThreads implements LookUps.Store {
    private static final Logger LOG = LoggerFactory.getLogger(LookUpThreads.class);

    /** As many reads as a node has the disk work on at once. With 1 ms for each, that is 16,000 a second. */
    private static final int THREADS = 16;

    private final Context loop;
    private final NodeStorage storage;
    private final WorkerExecutor threads;

    LookUpThreads(Context loop, NodeStorage storage) {
        this.loop = loop;
        this.storage = storage;
        this.threads = loop.owner().createSharedWorkerExecutor("kvorum-look-up", THREADS);
    }

    /** Vert.x would end the threads by itself, but keep the whole node in the heap as long as the JVM runs. */
    void close() {
        var _ = threads.close();
    }

    @Override
    public Read fromMemory(Key key) {
        return storage.get(key.slot(), key.bucket(), key.bytes());
    }

    @Override
    public void fromDisk(List<Miss> batch, Consumer<Answers> then) {
        Workers.call(threads, () -> read(batch))
                .otherwise(failure -> unanswered(batch, failure))
                .onSuccess(then::accept);
    }

    private Answers read(List<Miss> batch) {
        List<byte[]> keys = new ArrayList<>(batch.size());
        batch.forEach(miss -> keys.add(miss.storedKey()));
        long begunNanos = System.nanoTime();
        List<Read> reads = batch.stream().anyMatch(Miss::mayBeLarge)
                ? storage.getEachBlocking(keys)
                : storage.getAllBlocking(keys);
        return new Answers(reads, System.nanoTime() - begunNanos);
    }

    private static Answers unanswered(List<Miss> batch, Throwable failure) {
        if (!(failure instanceof RejectedExecutionException)) {
            LOG.error("{} reads from the local store failed", batch.size(), failure);
        }
        return new Answers(Collections.nCopies(batch.size(), new Read.Closed()), 0);
    }

    @Override
    public void afterTurn(Runnable task) {
        loop.runOnContext(turnEnds -> task.run());
    }
}
