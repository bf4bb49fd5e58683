package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the long programs of one event loop's lanes. All loops share the threads, which exist only while there is work.
 * Each program has reserved memory, and that keeps their number small.
 */
final class ProgramThreads implements CommitListener {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramThreads.class);

    private static final ExecutorService THREADS = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), ProgramThreads::newThread);

    private final NodeStorage storage;
    private final NodeScripts scripts;
    private final Loop loop;
    private final ScratchFiles scratch;
    private final Map<Long, WorkerTask> tasks = new ConcurrentHashMap<>();

    ProgramThreads(NodeStorage storage, Loop.Node node, Loop loop) {
        this.storage = storage;
        this.scripts = node.scripts();
        this.scratch = node.scratch();
        this.loop = loop;
    }

    private static Thread newThread(Runnable work) {
        return Thread.ofPlatform().name("kvorum-program").daemon().unstarted(() -> {
            try {
                work.run();
            } finally {
                NodeScripts.onWorkerExit();
            }
        });
    }

    /** An empty write goes first, so that the store has all objects that are so far only in the object cache. */
    void run(long id, WorkerTask task) {
        tasks.put(id, task);
        if (!task.isBrief()
                && storage.queueAnyway(new WriteOp(StoreNotes.change(List.of()), Durability.OS, id, this))
                        == Submitted.ACCEPTED) {
            storage.wake();
        } else {
            start(id, false);
        }
    }

    @Override
    public void committed(long[] ids, int count) {
        Arrays.stream(ids, 0, count).forEach(id -> start(id, true));
    }

    @Override
    public void failed(long[] ids, int count, Throwable cause) {
        Arrays.stream(ids, 0, count).forEach(id -> start(id, false));
    }

    private void start(long id, boolean mayRead) {
        WorkerTask task = Objects.requireNonNull(tasks.get(id));
        THREADS.execute(() -> {
            try {
                task.run(new Worker(task, mayRead));
            } catch (Error bug) {
                loop.onBug(task, bug);
            } finally {
                scripts.onEnded(task);
                tasks.remove(id);
            }
            try {
                loop.context().runOnContext(here -> loop.take(new ReplicationInput.Resumed(id)));
            } catch (RejectedExecutionException stopping) {
                LOG.debug("the event loop of a long program has stopped before its end");
            }
        });
    }

    void close() {
        tasks.values().forEach(WorkerTask::kill);
    }

    private final class Worker implements WorkerTask.Worker {
        private final WorkerTask task;
        private final boolean mayRead;

        Worker(WorkerTask task, boolean mayRead) {
            this.task = task;
            this.mayRead = mayRead;
        }

        /** After a failure the lane loads the key itself, and reports any damage. */
        @Override
        public @Nullable KvObject read(Key key) {
            Read read = mayRead ? storage.getBlocking(key.slot(), key.bucket(), key.bytes()) : new Read.Closed();
            try {
                return switch (read) {
                    case Read.Found(byte[] value) -> KvObject.isIntact(value) ? KvObject.decode(value) : null;
                    case Read.Absent() -> KvObject.ABSENT;
                    case Read.Damaged _, Read.NeedsIo _, Read.Large _, Read.Closed _ -> null;
                };
            } catch (MalformedException _) {
                return null;
            }
        }

        @Override
        public boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
            if (!mayRead) {
                return false;
            }
            List<byte[]> damaged = new ArrayList<>(0);
            try {
                storage.eachObject(slot, from.bucket(), from.bytes(), (name, value) -> {
                    if (!KvObject.isIntact(value)) {
                        damaged.add(name);
                    }
                    return damaged.isEmpty() && visitor.test(from.beside(name), KvObject.decode(value));
                });
            } catch (IOException | MalformedException _) {
                return false;
            }
            damaged.forEach(name -> storage.damaged(slot, from.bucket(), name));
            return damaged.isEmpty();
        }

        @Override
        public WorkerTask.Pin pin(SlotRange slots) {
            return new PinnedSlots(storage.transfers().export(slots));
        }

        @Override
        public Scripts scripts(int bucket) {
            return scripts.forWorker(bucket, task);
        }

        @Override
        public Scratch newScratch() {
            return scratch.newFile();
        }
    }
}
