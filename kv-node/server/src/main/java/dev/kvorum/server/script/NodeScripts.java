package dev.kvorum.server.script;

import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.lua.LuaEngine;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each thread its script engine, and each bucket its texts. Safe for all threads. */
public final class NodeScripts {

    private static final Logger LOG = LoggerFactory.getLogger(NodeScripts.class);

    private static final ThreadLocal<LuaEngine> OF_WORKER = ThreadLocal.withInitial(LuaEngine::new);

    private final TextCache texts = new TextCache(Runtime.getRuntime().maxMemory() / 16);
    private final Map<WorkerTask, Integer> running = new ConcurrentHashMap<>();
    private final IntFunction<Scripts.Figures> figures;
    private volatile String refusal = "LOADING the script engine is starting; try again";
    private @Nullable CompletableFuture<Void> started;

    /** For a node that belongs to no real cluster. */
    public NodeScripts() {
        this(_ -> Scripts.Figures.NONE);
    }

    /** The function takes the number of a bucket, and is called by any thread that runs scripts. */
    public NodeScripts(IntFunction<Scripts.Figures> figures) {
        this.figures = figures;
    }

    /**
     * Starts Lua on a thread of its own, once any bucket allows scripts, and forgets the texts of deleted buckets. The
     * result never fails.
     */
    public synchronized Future<Void> prepare(List<BucketSettings> buckets, Context waiting) {
        IntStream.range(0, buckets.size())
                .filter(number -> buckets.get(number).isDeleted())
                .forEach(texts::forget);
        if (started == null && buckets.stream().anyMatch(BucketSettings::scripts)) {
            started = CompletableFuture.runAsync(
                    this::start, Thread.ofPlatform().name("lua-start").daemon()::start);
        }
        return started == null ? Future.succeededFuture() : Workers.resultOf(started, waiting);
    }

    private void start() {
        try {
            LuaEngine.warmUp();
            refusal = "";
        } catch (RuntimeException | LinkageError failure) {
            LOG.error("cannot load Lua's native library, so this node refuses scripts", failure);
            refusal = "ERR this node cannot load the script engine; see its log";
        }
    }

    public TextCache texts() {
        return texts;
    }

    public ScriptTexts texts(int bucket) {
        return texts.of(bucket);
    }

    /** How many texts this node remembers, over all buckets. */
    public int textCount() {
        return texts.count();
    }

    /** A new engine for the lanes of one event loop, by the number of the bucket. */
    public IntFunction<Scripts> forLoop() {
        var engine = new LuaEngine();
        return bucket -> with(engine, bucket);
    }

    /** The engine of the calling worker thread. Until {@link #onEnded}, {@link #kill} applies to the task. */
    public Scripts forWorker(int bucket, WorkerTask task) {
        running.put(task, bucket);
        return with(OF_WORKER.get(), bucket);
    }

    /** A thread that ends must call this. The garbage collector would free its Lua state only hours later. */
    public static void onWorkerExit() {
        OF_WORKER.get().close();
    }

    public void onEnded(WorkerTask task) {
        running.remove(task);
    }

    /** Stops the bucket's scripts that run on this node's worker threads. Returns whether there were any. */
    public boolean kill(int bucket) {
        List<WorkerTask> found = running.entrySet().stream()
                .filter(each -> each.getValue() == bucket)
                .map(Map.Entry::getKey)
                .toList();
        found.forEach(WorkerTask::kill);
        return !found.isEmpty();
    }

    private Scripts with(LuaEngine engine, int bucket) {
        String why = refusal;
        if (!why.isEmpty()) {
            throw new CommandError(why);
        }
        return new Scripts(engine, texts(bucket), () -> kill(bucket), () -> figures.apply(bucket));
    }
}
