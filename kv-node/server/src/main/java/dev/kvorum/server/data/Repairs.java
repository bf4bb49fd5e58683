package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.CheckAsked;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.server.door.RepairControl;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Future;
import java.util.List;

/**
 * Sums up the progress of anti-entropy and shard copying over all event loops of a node, and starts a full check on all
 * of them.
 */
public record Repairs(List<Loop> loops) implements RepairControl {

    @Override
    public RepairProgress progress() {
        return loops.stream()
                .flatMap(loop -> loop.machines().stream())
                .map(LaneMachine::repairProgress)
                .reduce(RepairProgress.NONE, RepairProgress::plus);
    }

    @Override
    public long repairedKeys() {
        return loops.stream().mapToLong(loop -> loop.count(Event.KEY_FETCHED)).sum();
    }

    @Override
    public Future<Void> check() {
        return Future.join(loops.stream().map(Repairs::check).toList()).mapEmpty();
    }

    private static Future<Void> check(Loop loop) {
        return Contexts.on(loop.context(), () -> {
            loop.take(new CheckAsked());
            return Future.succeededFuture();
        });
    }
}
