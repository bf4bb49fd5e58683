package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.node.changelog.LogEffect;
import dev.kvorum.core.node.changelog.LogInput;
import dev.kvorum.core.node.changelog.LogRunner;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Loop;
import dev.kvorum.sim.world.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Runs the {@link LogRunner} of one simulated process, keeps its batches, and carries out its tasks. */
final class LogShell {

    private final PointRun run;
    private final LogStore store;
    private final Node node;
    private final int life;
    private final Dice dice;
    private final LogRunner runner;
    private final Map<Long, Map<Key, KvObject>> batches = new HashMap<>();
    private final Set<Long> abandoned = new HashSet<>();

    private long keptBytes;
    private long observedUs = -1;
    private long lastNewsUs;

    LogShell(PointRun run, Node node, Dice dice) {
        this.run = run;
        this.store = run.store;
        this.node = node;
        this.life = node.life();
        this.dice = dice;
        this.runner = new LogRunner(node.id(), run.config, node.machines().size(), dice.splitSource());
    }

    void tick() {
        if (node.authority().isRegistered()) {
            AuthorityState state = node.authority().durable().state();
            observedUs = run.nowUs();
            step(new LogInput.Observed(
                    state,
                    node.authority().leads(),
                    JobShell.aliveFor(node, state),
                    JobShell.clusterMsOf(node),
                    run.policy()));
        }
        node.later(run.tickUs(node), this::tick);
    }

    /** The news passes to another thread, and keeps its order. */
    void onNews(LogNews news) {
        lastNewsUs = Math.max(lastNewsUs, run.nowUs() + dice.between(1L, dice.chance(20) ? 50_000 : 200));
        node.later(lastNewsUs - run.nowUs(), () -> step(new LogInput.FromLane(news)));
    }

    private void step(LogInput input) {
        runner.step(node.nowMs(), input, this::perform);
        Violation.unless(
                keptBytes <= run.policy().backlogBytes(), "R7: %s keeps %d bytes, above its limit", node, keptBytes);
    }

    private void perform(LogEffect effect) {
        run.world.tell(node, () -> "log -> " + effect);
        switch (effect) {
            case LogEffect.Order(var order) -> Loop.tellAll(node, new ReplicationInput.LogOrdered(order));
            case LogEffect.Keep(long batch, var objects) -> keep(batch, objects);
            case LogEffect.Discard(var ids) -> ids.forEach(this::forget);
            case LogEffect.Dropped _ -> run.checker.onRecordsLost(node);
            case LogEffect.Submit(long task, var command) -> submit(task, command);
            case LogEffect.Upload order -> node.later(dice.between(10L, 5_000L), () -> upload(order));
            case LogEffect.WritePoint order -> request(order.task(), () -> write(order));
            case LogEffect.Prune order -> prune(order);
            case LogEffect.Abandon(long task) -> abandoned.add(task);
        }
    }

    private void keep(long batch, Map<Key, KvObject> objects) {
        batches.put(batch, objects);
        keptBytes += LogStore.bytesOf(objects);
        if (run.refusesBatch(node)) {
            // Until the runner hears of it, an upload may ask for the batch.
            forget(batch);
            node.later(dice.between(10L, 200_000L), () -> step(new LogInput.NotKept(batch, "the disk is full")));
        }
    }

    private void forget(long batch) {
        Map<Key, KvObject> objects = batches.remove(batch);
        keptBytes -= objects == null ? 0 : LogStore.bytesOf(objects);
    }

    private void submit(long task, Command command) {
        if (command instanceof Command.ChangeTheLog(LogChange.Proceed proceed)) {
            run.checker.onTimed(proceed, observedUs);
        }
        node.authority()
                .decide(
                        command,
                        isAnswered -> step(isAnswered ? new LogInput.Done(task) : new LogInput.Unanswered(task)));
    }

    private void upload(LogEffect.Upload order) {
        if (!batches.keySet().containsAll(order.batches())) {
            step(new LogInput.Failed(order.task(), new BackupFailure(BackupFailure.Code.NODE_DISK, "a batch is lost")));
            return;
        }
        Map<Key, KvObject> merged = new LinkedHashMap<>();
        for (long batch : order.batches()) {
            Objects.requireNonNull(batches.get(batch))
                    .forEach((key, object) -> merged.merge(key, object, KvObject::merge));
        }
        request(order.task(), () -> {
            run.requireStore(order.store());
            LogFile file = store.upload(order.sequence(), dice.any(), merged);
            return () -> step(new LogInput.Uploaded(order.task(), List.of(file)));
        });
    }

    private Action write(LogEffect.WritePoint order) {
        run.requireStore(order.store());
        store.write(order.point());
        run.checker.onWritten(order.point());
        return () -> step(new LogInput.Done(order.task()));
    }

    /** Each listing is a request of its own, so that backups and points can come in between. */
    private void prune(LogEffect.Prune order) {
        request(order.task(), () -> {
            Set<String> backups = store.backups();
            return () -> request(order.task(), () -> {
                List<PointName> names = store.list();
                long needed = new Timeline(names, backups::contains).firstNeeded(order.sinceMs());
                long keepFrom = Math.min(order.keepFrom(), needed);
                List<PointName> needless = names.stream()
                        .filter(name -> name.sequence() < keepFrom)
                        .toList();
                return () -> delete(order, needless, keepFrom);
            });
        });
    }

    /** Deletes a few manifests with each request, and the files with the last. */
    private void delete(LogEffect.Prune order, List<PointName> names, long keepFrom) {
        int count = Math.min(names.size(), dice.between(1, 8));
        request(order.task(), () -> {
            if (count == 0) {
                run.checker.onPruned(keepFrom - 1, order.sinceMs());
                store.deleteFilesBefore(keepFrom);
                return () -> step(new LogInput.Done(order.task()));
            }
            run.checker.onPruned(names.get(count - 1).sequence(), order.sinceMs());
            names.subList(0, count).forEach(store::delete);
            return () -> delete(order, names.subList(count, names.size()), keepFrom);
        });
    }

    private void request(long task, Supplier<Action> work) {
        run.backups.request(
                next -> node.run(life, next),
                () -> abandoned.contains(task) && dice.chance(500),
                work,
                failure -> step(new LogInput.Failed(task, failure)));
    }
}
