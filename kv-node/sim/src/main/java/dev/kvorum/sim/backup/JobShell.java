package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.core.node.backup.JobRunner;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Pins;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Runs the {@link JobRunner} of one simulated process, and carries out its tasks. */
final class JobShell implements Leading.Listener {
    private final Backups backups;
    private final Archive archive;
    private final BackupChecker checker;
    private final Node node;
    private final int life;
    private final Dice dice;
    private final JobRunner runner;
    private final Set<Long> abandoned = new HashSet<>();
    private final Map<Long, Held> held = new TreeMap<>();

    /** A part of a joint cut. */
    private final class Held implements Pins.Asker {
        final long task;
        final CutOrder order;
        final Map<Key, byte[]> stored = new TreeMap<>(Key.STORE_ORDER);
        final boolean isDamaged = backups.ambushes.damagesPin();
        CutResult result = CutResult.Refused.INTERRUPTED;

        Held(long task, CutOrder order) {
            this.task = task;
            this.order = order;
        }

        @Override
        public void onWaits() {
            backups.ambushes.onWaits();
            step(new JobInput.CutWaits(task));
        }

        @Override
        public void onCut(CutResult ended, SortedMap<Key, byte[]> snapshot) {
            result = ended;
            stored.putAll(snapshot);
            step(ended instanceof CutResult.Refused why ? new JobInput.NotCut(task, why) : new JobInput.Done(task));
        }
    }

    JobShell(Backups backups, Node node, Dice dice) {
        this.backups = backups;
        this.archive = backups.archive;
        this.checker = backups.checker;
        this.node = node;
        this.life = node.life();
        this.dice = dice;
        this.runner = new JobRunner(node.id(), backups.config);
        node.machines().forEach(lane -> lane.leaders().listen(this));
    }

    boolean isRunning() {
        return node.life() == life;
    }

    boolean holdsCuts() {
        return isRunning() && !held.isEmpty();
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {
        objects.forEach(stored -> checker.cuts.onAnswered(stored, backups.nowUs()));
    }

    @Override
    public void onTermEnded(int shard) {
        // What a term has answered stays owed.
    }

    void tick() {
        if (node.authority().isRegistered()) {
            step(observed(node.authority().durable().state()));
        }
        if (!backups.isOver()) {
            // Like the server, it looks more often during a joint cut.
            node.later(dice.between(20_000L, 150_000L) / (held.isEmpty() ? 1 : 8), this::tick);
        }
    }

    private JobInput.Observed observed(AuthorityState state) {
        return new JobInput.Observed(
                state,
                node.authority().leads(),
                aliveFor(node, state),
                shard -> home(state, shard),
                clusterMsOf(node),
                backups.policy);
    }

    static SortedSet<NodeId> aliveFor(Node node, AuthorityState state) {
        var members = Objects.requireNonNull(node.membership()).view();
        TreeSet<NodeId> alive = new TreeSet<>(state.nodes().keySet());
        alive.removeIf(id -> id.equals(node.id()) ? !node.answers() : !members.isAlive(id));
        return alive;
    }

    static long clusterMsOf(Node node) {
        return node.machines().getFirst().clocks().clusterMs(node.nowMs());
    }

    private NodeId home(AuthorityState state, int shard) {
        NodeId home = shard < node.ring().shards() ? node.home(shard) : null;
        return home == null ? state.shards().get(shard).row().replicas().getFirst() : home;
    }

    private void step(JobInput input) {
        if (!backups.isOver()) {
            runner.step(node.nowMs(), input, this::perform);
        }
    }

    private void perform(JobEffect effect) {
        backups.tell(node, effect);
        switch (effect) {
            case JobEffect.Submit(long task, var command) ->
                node.authority()
                        .decide(
                                command,
                                isAnswered ->
                                        step(isAnswered ? new JobInput.Done(task) : new JobInput.Unanswered(task)));
            case JobEffect.ListStore(long task) -> ask(task, () -> new JobInput.Listed(task, archive.catalogue()));
            case JobEffect.CheckChain(long task, BackupRef ref) -> ask(task, () -> check(task, ref));
            case JobEffect.WriteManifest order -> backups.linger(node, () -> ask(order.task(), () -> complete(order)));
            case JobEffect.ListLogs(long task, var clusters) -> ask(task, () -> listLog(task, clusters.getLast()));
            case JobEffect.CheckPoint(long task, var source) -> ask(task, () -> check(task, source.backup()));
            case JobEffect.Claim _ -> throw new IllegalStateException("no operator orders a simulated restore");
            case JobEffect.Delete order -> delete(order, 0);
            case JobEffect.TakeRange order ->
                Pins.ask(node, order.task(), order.cut(), backups.pinUs(), (end, stored) -> onCut(order, end, stored));
            case JobEffect.HoldCut(long task, CutOrder order) -> {
                held.put(task, new Held(task, order));
                Pins.ask(node, task, backups.ambushes.hurried(order), backups.pinUs(), held(task));
            }
            case JobEffect.ResumeCut(long cut) -> {
                var resumed =
                        new ReplicationInput.CutResumed(cut, held(cut).order.shard());
                backups.ambushes.resume(node, () -> Pins.tell(node, resumed));
            }
            case JobEffect.UploadCut(long task, var backup, long cut) -> uploadHeld(task, backup, held(cut));
            case JobEffect.ReleaseCut(long cut) -> {
                Pins.tell(
                        node,
                        new ReplicationInput.CutDropped(cut, held(cut).order.shard()));
                held.remove(cut);
            }
            case JobEffect.ReadRange order -> ask(order.task(), () -> read(order));
            case JobEffect.Abandon(long task) -> abandoned.add(task);
        }
    }

    private Held held(long cut) {
        return Objects.requireNonNull(held.get(cut), "a cut is used after its release");
    }

    private void uploadHeld(long task, Subject backup, Held cut) {
        if (cut.isDamaged) {
            ask(task, () -> new JobInput.Failed(task, new BackupFailure(BackupFailure.Code.NODE_DISK, "damaged")));
        } else {
            upload(task, backup, cut.order.slots(), (CutResult.Taken) cut.result, cut.stored);
        }
    }

    private JobInput listLog(long task, String cluster) {
        List<PointName> names = backups.log == null ? List.of() : backups.log.list();
        return new JobInput.LogsListed(task, Collections.singletonMap(cluster, names));
    }

    private JobInput check(long task, BackupRef ref) {
        var _ = archive.chain(ref);
        return new JobInput.Checked(task, archive.manifest(ref));
    }

    private JobInput complete(JobEffect.WriteManifest order) {
        archive.complete(order);
        checker.onManifest(order.heading().ref());
        return new JobInput.Done(order.task());
    }

    private JobInput read(JobEffect.ReadRange order) {
        return new JobInput.RangeRead(
                order.task(), archive.restore(order.backup(), order.slots()).size(), 0, 0, 0);
    }

    /** One request for each manifest, and one for the other files, so that a crash can come in between. */
    private void delete(JobEffect.Delete order, int next) {
        boolean isLast = next == order.backups().size();
        request(order.task(), () -> {
            if (isLast) {
                order.backups().forEach(archive::deleteFiles);
            } else {
                archive.deleteManifest(order.backups().get(next));
            }
            checker.onDeleted();
            return isLast ? () -> step(new JobInput.Done(order.task())) : () -> delete(order, next + 1);
        });
    }

    private void onCut(JobEffect.TakeRange order, CutResult result, Map<Key, byte[]> stored) {
        switch (result) {
            case CutResult.Refused why -> step(new JobInput.NotCut(order.task(), why));
            case CutResult.Taken cut ->
                upload(order.task(), order.backup(), order.cut().slots(), cut, stored);
        }
    }

    private void upload(long task, Subject backup, SlotRange slots, CutResult.Taken cut, Map<Key, byte[]> stored) {
        Map<Key, KvObject> snapshot = new TreeMap<>(Key.STORE_ORDER);
        stored.forEach((key, bytes) -> snapshot.put(key, KvObject.decode(bytes)));
        if (cut.extent() == CutOrder.Extent.WHOLE) {
            checker.cuts.onCut(checker.beginning(backup.ref()), slots, snapshot);
        }
        ask(task, () -> {
            var range = archive.write(backup, slots, dice.any(), cut, snapshot);
            return new JobInput.Taken(task, range, range.contents().keys(), cut.extent());
        });
    }

    private void ask(long task, Supplier<JobInput> work) {
        request(task, () -> {
            JobInput result = work.get();
            return () -> step(result);
        });
    }

    private void request(long task, Supplier<Action> work) {
        backups.request(
                next -> node.run(life, next),
                () -> abandoned.contains(task) && dice.chance(500),
                work,
                failure -> step(new JobInput.Failed(task, failure)));
    }
}
