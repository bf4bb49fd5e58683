package dev.kvorum.server.resp.tools.tracking;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.tracking.Tracker;
import dev.kvorum.core.node.tracking.TrackingShell;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.connection.RespLoop;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.IntToLongFunction;

/** Runs the {@link Tracker} of one event loop. It ticks only while a client follows a bucket. */
final class LoopTracker implements TrackingShell {

    /** The trackers of a node may take this part of {@code clientMemoryBytes}. */
    private static final int SHARE = 4;

    /** Memory is charged in such steps, because all loops share the counter. */
    private static final int STEP_BYTES = 16 << 10;

    private static final int MAX_OWN_LOGS = 2;

    final Tracker tracker = new Tracker(this);

    private final RespLoop loop;
    private final NodeView node;
    private final IntSupplier loops;
    private final IntToLongFunction maxKeys;
    private final Holding memory;
    private final ArrayDeque<Runnable> afterwards = new ArrayDeque<>();
    private boolean isSettling;
    private boolean awaitsSettling;
    private boolean isTicking;

    LoopTracker(RespLoop loop, NodeView node, IntSupplier loops, IntToLongFunction maxKeys) {
        this.loop = loop;
        this.node = node;
        this.loops = loops;
        this.maxKeys = maxKeys;
        this.memory = new Holding(loop.budget().clients());
    }

    /** Runs a task at the next {@link #settle}, where it may use the tracker. */
    void later(Runnable task) {
        afterwards.add(task);
    }

    /** Must follow each use of the tracker. */
    void settle() {
        if (isSettling) {
            return;
        }
        isSettling = true;
        try {
            do {
                while (!afterwards.isEmpty()) {
                    afterwards.remove().run();
                }
                tracker.settle();
            } while (!afterwards.isEmpty());
        } finally {
            isSettling = false;
        }
        loop.trackingMeter().set(tracker.counts());
        awaitTick();
    }

    private void awaitTick() {
        if (!isTicking && !tracker.isIdle()) {
            isTicking = true;
            loop.after(Tracker.TICK_MS, () -> {
                isTicking = false;
                awaitTick();
                tracker.onTick();
                settle();
            });
        }
    }

    @Override
    public long nowMs() {
        return loop.nowMs();
    }

    @Override
    public int shards() {
        return Objects.requireNonNull(node.founded()).ring().shards();
    }

    @Override
    public int maxOwnLogs() {
        return Objects.requireNonNull(node.founded()).has(Feature.SHARED_TRACKING) ? MAX_OWN_LOGS : Integer.MAX_VALUE;
    }

    @Override
    public boolean isDeleted(int baseBucket) {
        return Objects.requireNonNull(node.founded()).buckets().get(baseBucket).isDeleted();
    }

    @Override
    public void ask(WatchMessage.Question question, Consumer<WatchMessage.Answer> sink) {
        node.leaders()
                .ask(
                        question,
                        answer -> Inquiries.execute(loop.context(), () -> {
                            sink.accept(answer);
                            settleAfterOtherAnswers();
                        }));
    }

    /** All shards answer at about the same time, and settling visits all buckets. */
    private void settleAfterOtherAnswers() {
        if (!awaitsSettling) {
            awaitsSettling = true;
            Inquiries.execute(loop.context(), () -> {
                awaitsSettling = false;
                settle();
            });
        }
    }

    @Override
    public boolean tryHold(long bytes) {
        long charged = Math.ceilDiv(bytes, STEP_BYTES) * STEP_BYTES;
        return charged <= loop.budget().clients().mostBytes() / SHARE / loops.getAsInt() && memory.tryResize(charged);
    }

    @Override
    public long maxKeys(int baseBucket) {
        return maxKeys.applyAsLong(baseBucket);
    }
}
