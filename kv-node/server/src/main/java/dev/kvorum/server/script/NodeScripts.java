package dev.kvorum.server.script;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.lua.LuaEngine;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each event loop its script engine, and each bucket its texts. Safe for all threads. */
public final class NodeScripts {

    private static final Logger LOG = LoggerFactory.getLogger(NodeScripts.class);

    private final TextCache texts = new TextCache();
    private volatile String refusal = "LOADING the script engine is starting; try again";
    private @Nullable CompletableFuture<Void> started;

    /** Starts Lua on a thread of its own, once any bucket allows scripts. The result never fails. */
    public synchronized Future<Void> prepare(List<BucketSettings> buckets, Context waiting) {
        if (started == null && buckets.stream().anyMatch(BucketSettings::scripts)) {
            started = CompletableFuture.runAsync(
                    this::start, Thread.ofPlatform().name("lua-start").daemon()::start);
        }
        return started == null ? Future.succeededFuture() : Future.fromCompletionStage(started, waiting);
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
        return bucket -> {
            String why = refusal;
            if (!why.isEmpty()) {
                throw new CommandError(why);
            }
            return new Scripts(engine, texts(bucket));
        };
    }
}
