package dev.kvorum.server.volume;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.node.discard.Discard;
import dev.kvorum.core.node.discard.DiscardConfig;
import dev.kvorum.core.node.discard.DiscardEffect;
import dev.kvorum.core.node.discard.DiscardInput;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.files.Damage;
import io.vertx.core.Context;
import io.vertx.core.WorkerExecutor;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the node's {@link Discard} on the control loop, and carries out its decisions on the threads of the upkeep. */
final class DiscardShell {
    private static final Logger LOG = LoggerFactory.getLogger(DiscardShell.class);

    private final Context context;
    private final WorkerExecutor threads;
    private final NodeStorage store;
    private final NodeView node;
    private final OwnCluster cluster;
    private final Discard machine;
    private @Nullable Damage found;

    DiscardShell(Context context, WorkerExecutor threads, NodeStorage store, NodeView node, OwnCluster cluster) {
        this.context = context;
        this.threads = threads;
        this.store = store;
        this.node = node;
        this.cluster = cluster;
        this.machine = new Discard(
                store.identity().nodeId(),
                VolumeId.parse(store.identity().volumeId()),
                DiscardConfig.STANDARD,
                new SecureRandom().nextLong());
    }

    /** May be called on any thread. */
    void begin() {
        context.runOnContext(here -> context.owner().setPeriodic(DiscardConfig.STANDARD.tickMs(), due -> tick()));
    }

    /** May be called on any thread. */
    void onDamage(Damage damage) {
        context.runOnContext(here -> {
            found = damage;
            step(node.founded(), new DiscardInput.DamageFound());
        });
    }

    void onMessage(NodeId from, ScanMessage message) {
        step(node.founded(), new DiscardInput.Received(from, message));
    }

    private void tick() {
        CurrentRing current = node.founded();
        List<Integer> live = IntStream.range(
                        0, current == null ? 0 : current.ring().shards())
                .mapToObj(node::liveReplicas)
                .toList();
        step(current, new DiscardInput.Tick(live, store.full()));
    }

    private void step(@Nullable CurrentRing current, DiscardInput input) {
        List<DiscardEffect> effects = new ArrayList<>();
        if (current != null) {
            var observed =
                    new DiscardInput.Observed(current.ring(), current.state(), node.standing(), cluster.members());
            machine.step(Clock.nowMs(), observed, effects::add);
        }
        machine.step(Clock.nowMs(), input, effects::add);
        effects.forEach(this::perform);
    }

    private void perform(DiscardEffect effect) {
        switch (effect) {
            case DiscardEffect.Send(NodeId to, ScanMessage message) -> cluster.send(to, message);
            case DiscardEffect.GiveUp() -> giveUp(Objects.requireNonNull(found));
            case DiscardEffect.DeleteFormer() -> deleteFormer();
        }
    }

    private void giveUp(Damage damage) {
        var _ = Workers.call(threads, () -> {
            store.upkeep().giveUp(damage);
            return damage;
        });
    }

    private void deleteFormer() {
        Workers.call(threads, store.upkeep()::deleteFormer)
                .onSuccess(existed -> {
                    if (existed) {
                        LOG.warn("the disk is full, so store.former was deleted; the other replicas hold its data");
                    }
                })
                .onFailure(failed -> {
                    LOG.warn("the disk is full, and store.former cannot be deleted: {}", failed.toString());
                    step(node.founded(), new DiscardInput.FormerKept());
                });
    }
}
