package dev.kvorum.server.node;

import dev.kvorum.server.door.Reading;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.storage.NodeStorage;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches how slow this node itself is: how late its event loops run and how long synced commits take. Membership gets
 * the result as the node's score. A node with a low score gives others more time to answer its probes, because the
 * delay may be its own (see the Lifeguard paper, section 4).
 */
final class SelfWatch {

    private static final int LOOK_MS = 1_000;

    /** One event loop and its measured delays. */
    private record Watched(Context context, Pulse pulse, CompletableFuture<Thread> thread) {}

    private final Vertx vertx;
    private final Contexts contexts;
    private final Supplier<@Nullable NodeStorage> storage;
    private final List<Watched> loops = new ArrayList<>();
    private final CommitPace commits = new CommitPace();
    private volatile int score = 100;

    /**
     * Prepares to watch all event loops and the disk.
     *
     * @param storage supplies the store; returns null until it is open
     */
    SelfWatch(Vertx vertx, Contexts contexts, Supplier<@Nullable NodeStorage> storage) {
        this.vertx = vertx;
        this.contexts = contexts;
        this.storage = storage;
        for (int loop = 0; loop < contexts.data().size(); loop++) {
            watch(Integer.toString(loop), contexts.data().get(loop));
        }
        watch("control", contexts.control());
    }

    private void watch(String name, Context context) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        context.runOnContext(here -> thread.complete(Thread.currentThread()));
        loops.add(new Watched(context, new Pulse(name, Clock.nowMs()), thread));
    }

    /**
     * Starts to measure the delays of the event loops and the disk.
     *
     * @param startMs for how long delays are ignored at first, because even a healthy process is slow while it starts
     * @param changed called about once a second with the node's score, on the control loop
     */
    void begin(int startMs, IntConsumer changed) {
        for (Watched loop : loops) {
            Pulse pulse = loop.pulse();
            loop.context().runOnContext(here -> {
                vertx.setPeriodic(Pulse.BEAT_MS, timer -> pulse.beat(Clock.nowMs()));
                vertx.setTimer(startMs, started -> pulse.forget());
            });
        }
        contexts.control()
                .runOnContext(here -> vertx.setPeriodic(startMs + LOOK_MS, LOOK_MS, timer -> {
                    score = SelfScore.of(slowestMs());
                    changed.accept(score);
                }));
    }

    private long slowestMs() {
        long nowMs = Clock.nowMs();
        long slowestMs = 0;
        for (Watched loop : loops) {
            slowestMs = Math.max(slowestMs, loop.pulse().lagMs(nowMs));
        }
        NodeStorage store = storage.get();
        if (store != null) {
            commits.look(store.commits(), store.queuedBytes(), nowMs);
            slowestMs = Math.max(slowestMs, commits.ms(nowMs));
        }
        return slowestMs;
    }

    /** For how many milliseconds the most delayed event loop has not run. */
    long stillForMs() {
        long nowMs = Clock.nowMs();
        return loops.stream()
                .mapToLong(loop -> loop.pulse().stillForMs(nowMs))
                .max()
                .orElse(0);
    }

    List<Reading> readings() {
        long nowMs = Clock.nowMs();
        List<Reading> readings = new ArrayList<>();
        for (Watched loop : loops) {
            readings.add(Reading.of(
                    "loop_lag_ms",
                    "The longest delay of an event loop in the last 5 to 10 seconds.",
                    "loop",
                    loop.pulse().name(),
                    loop.pulse().lagMs(nowMs)));
        }
        for (Watched loop : loops) {
            readings.add(Reading.of(
                    "loop_pending_tasks",
                    "Tasks that wait for an event loop.",
                    "loop",
                    loop.pulse().name(),
                    pending(loop)));
        }
        readings.add(Reading.of("node_score_percent", "This node's own health score; 100 is healthy.", score));
        return readings;
    }

    private int pending(Watched loop) {
        return loop.thread().isDone()
                ? contexts.sockets().pendingTasks(loop.thread().resultNow())
                : 0;
    }
}
