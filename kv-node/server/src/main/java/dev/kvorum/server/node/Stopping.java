package dev.kvorum.server.node;

import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.scan.HomeScan;
import dev.kvorum.server.stream.Streams;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.volume.VolumeWatch;
import dev.kvorum.storage.NodeStorage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The steps of an orderly stop that wait for something, each with a time limit. */
record Stopping(Vertx vertx, ServerConfig config, List<Loop> loops) {

    private static final int DRAIN_LOOK_MS = 50;
    private static final int LEAVE_WAIT_MS = 2_000;

    /**
     * Completes when no client request is in flight. Gives up after {@code stopGraceMs}, because connected clients may
     * go on sending requests.
     */
    Future<Void> drained() {
        Promise<Void> idle = Promise.promise();
        vertx.setTimer(config.node().stopGraceMs(), late -> idle.tryComplete());
        await(idle, () -> loops.stream().mapToInt(Loop::operationsInFlight).sum() == 0);
        return idle.future();
    }

    /** Completes when the clients' nodes have copied the replies of writes that only this node has, or at this time. */
    Future<Void> repliesCopied(long untilMs) {
        Promise<Void> copied = Promise.promise();
        await(
                copied,
                () -> Clock.nowMs() >= untilMs
                        || loops.stream()
                                .flatMap(loop -> loop.machines().stream())
                                .noneMatch(LaneMachine::owesReplies));
        return copied.future();
    }

    private void await(Promise<Void> idle, BooleanSupplier isIdle) {
        if (isIdle.getAsBoolean()) {
            idle.tryComplete();
        } else if (!idle.future().isComplete()) {
            vertx.setTimer(DRAIN_LOOK_MS, later -> await(idle, isIdle));
        }
    }

    /**
     * Completes when {@code goodbye}, the announcement to the members that this node leaves, is done, or after two
     * seconds.
     */
    Future<Void> told(Future<Void> goodbye) {
        Promise<Void> enough = Promise.promise();
        vertx.setTimer(LEAVE_WAIT_MS, late -> enough.tryComplete());
        goodbye.onComplete(told -> enough.tryComplete());
        return enough.future();
    }

    Future<Boolean> ended(Streams streams) {
        return Workers.call(vertx, () -> {
            streams.close();
            return true;
        });
    }

    /**
     * Closes the thread for key scans, then the store, then the threads for background file checks. All arguments are
     * null if the store was never opened.
     */
    Future<Boolean> closed(@Nullable HomeScan scan, @Nullable NodeStorage store, @Nullable VolumeWatch watch) {
        return Workers.call(vertx, () -> {
            if (scan != null) {
                scan.close();
            }
            if (store != null) {
                store.close();
            }
            if (watch != null) {
                watch.close();
            }
            return true;
        });
    }
}
