package dev.kvorum.core.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Three runners around the real rules, and a store that holds only manifests. Tasks end at once. */
final class Runners {
    final Cluster cluster = Cluster.running(3);
    final SortedSet<NodeId> alive = new TreeSet<>();
    final Map<String, List<PointName>> logs = new TreeMap<>();
    final Map<String, Manifest> manifests = new TreeMap<>();
    final Set<String> directories = new TreeSet<>();

    /** By shard, the node that has uploaded it last. */
    final Map<Integer, NodeId> sources = new TreeMap<>();

    /** The parts of joint cuts that are not released, by node and task. */
    final Map<Map.Entry<NodeId, Long>, Held> held = new HashMap<>();

    /** What has happened to those parts, in order. */
    final List<String> steps = new ArrayList<>();

    /** The shards whose intents stay. */
    final Set<Integer> undrained = new TreeSet<>();

    /** By node, a member that only this node takes for dead. */
    final Map<NodeId, NodeId> suspects = new TreeMap<>();

    Fault fault = Fault.NONE;
    Lineage.Scope scope = Lineage.Scope.CLUSTER;
    Bootstrap.@Nullable Origin origin;
    int faults;
    long keepMs = Long.MAX_VALUE;
    long nowMs = 1_000_000;
    private final Map<NodeId, JobRunner> machines = new TreeMap<>();
    private final ArrayDeque<Runnable> due = new ArrayDeque<>();
    private int asked;

    record Held(CutOrder order, boolean isClosed) {}

    /** Gives what a node hears in place of a task's result, or null. */
    interface Fault {
        Fault NONE = (node, task) -> null;

        @Nullable
        JobInput strike(NodeId node, JobEffect.Task task);
    }

    Runners() {
        cluster.enable(Feature.BACKUPS);
        alive.addAll(cluster.state.nodes().keySet());
        restartAll();
    }

    void restartAll() {
        alive.forEach(this::restart);
    }

    void restart(NodeId node) {
        machines.put(node, new JobRunner(node, JobConfig.STANDARD));
        held.keySet().removeIf(cut -> cut.getKey().equals(node));
    }

    void fail(Class<?> tasks, Code code) {
        fault = (node, task) ->
                tasks.isInstance(task) ? new JobInput.Failed(task.task(), new BackupFailure(code, "a.sst")) : null;
    }

    Jobs jobs() {
        return cluster.state.jobs();
    }

    Job job(String id) {
        return jobs().find(id).orElseThrow();
    }

    /** Sends the command and the resulting state through their binary forms. */
    CommandResult apply(Command command) {
        var entry = new Submission(new CommandId(0, 0), 0, 0, command);
        assertThat(Submission.decode(entry.encode())).isEqualTo(entry);
        CommandResult answer = cluster.apply(command);
        cluster.stored();
        return answer;
    }

    CommandResult change(JobChange change) {
        return apply(new Command.ChangeJobs(change));
    }

    String ask(JobOrder order) {
        change(new JobChange.Ask(BackupRef.idAt(nowMs, ++asked), order, nowMs));
        return jobs().find(order).orElseThrow().id();
    }

    /** The job ten seconds after it was asked for. */
    Job run(JobOrder order) {
        String id = ask(order);
        pass(10);
        return job(id);
    }

    NodeId home(int shard) {
        return cluster.state.shards().get(shard).row().replicas().stream()
                .filter(node -> alive.contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Each second has one tick. The first node that is alive leads. */
    void pass(int seconds) {
        var policy = new JobInput.Policy(3_600_000, keepMs, "", origin, scope);
        for (int second = 0; second < seconds; second++) {
            nowMs += 1_000;
            for (NodeId node : alive) {
                SortedSet<NodeId> seen = new TreeSet<>(alive);
                seen.removeIf(other -> other.equals(suspects.get(node)));
                boolean leads = node.equals(alive.first());
                step(node, new JobInput.Observed(cluster.state, leads, seen, this::home, nowMs, policy));
            }
            while (!due.isEmpty()) {
                due.remove().run();
            }
        }
    }

    void step(NodeId node, JobInput input) {
        Objects.requireNonNull(machines.get(node)).step(nowMs, input, effect -> {
            if (effect instanceof JobEffect.Task task) {
                JobInput struck = fault.strike(node, task);
                faults += struck == null ? 0 : 1;
                due.add(() -> step(node, struck == null ? carryOut(node, task) : struck));
            } else if (effect instanceof JobEffect.ResumeCut(long cut)) {
                due.add(() -> step(node, resume(node, cut)));
            } else if (effect instanceof JobEffect.ReleaseCut(long cut)) {
                due.add(() -> held.remove(Map.entry(node, cut)));
            }
        });
    }

    private JobInput resume(NodeId node, long task) {
        Held cut = Objects.requireNonNull(held.get(Map.entry(node, task)));
        held.put(Map.entry(node, task), new Held(cut.order(), true));
        steps.add(cut.isClosed() ? "pin" : "close " + cut.order().closedMs());
        if (undrained.contains(cut.order().shard())) {
            return new JobInput.NotCut(task, CutResult.Refused.REOPENED);
        }
        return cut.isClosed() ? new JobInput.Done(task) : new JobInput.CutWaits(task);
    }

    private JobInput carryOut(NodeId node, JobEffect.Task task) {
        JobInput result = new JobInput.Done(task.task());
        switch (task) {
            case JobEffect.Submit(var _, var command) -> apply(command);
            case JobEffect.ListStore(long id) -> result = new JobInput.Listed(id, catalogue());
            case JobEffect.CheckChain(long id, var ref) ->
                result = new JobInput.Checked(id, Objects.requireNonNull(manifests.get(ref.id())));
            case JobEffect.ListLogs(long id, var _) -> result = new JobInput.LogsListed(id, logs);
            case JobEffect.CheckPoint(long id, var source) ->
                result = carryOut(node, new JobEffect.CheckChain(id, source.backup()));
            case JobEffect.Claim _ -> {}
            case JobEffect.WriteManifest write ->
                manifests.put(write.heading().ref().id(), manifest(write));
            case JobEffect.Delete(var _, var refs) -> refs.forEach(this::delete);
            case JobEffect.ReadRange read -> result = new JobInput.RangeRead(read.task(), 1, 1, 0, 0);
            case JobEffect.HoldCut(long id, var order) -> {
                steps.add("catch up");
                held.put(Map.entry(node, id), new Held(order, false));
                result = new JobInput.CutWaits(id);
            }
            case JobEffect.UploadCut(long id, var backup, long cut) -> {
                steps.add("upload");
                Held pinned = Objects.requireNonNull(held.get(Map.entry(node, cut)));
                result = carryOut(node, new JobEffect.TakeRange(id, backup, pinned.order()));
            }
            case JobEffect.TakeRange(long id, var backup, var cut) -> {
                sources.put(cut.shard(), node);
                directories.add(backup.ref().id());
                result = new JobInput.Taken(id, range(cut.slots()), 1, cut.least());
            }
        }
        return result;
    }

    private void delete(BackupRef ref) {
        assertThat(jobs().runningBackup()).isEmpty();
        assertThat(jobs().condemned()).contains(ref.id());
        assertThat(catalogue().children(ref)).isEmpty();
        manifests.remove(ref.id());
        directories.remove(ref.id());
    }

    private Catalogue catalogue() {
        return new Catalogue(
                manifests.values().stream().map(Manifest::summary).toList(),
                List.of(),
                directories.stream()
                        .filter(id -> !manifests.containsKey(id))
                        .map(id -> new BackupRef(Cluster.ID, id))
                        .toList());
    }

    private static Manifest manifest(JobEffect.WriteManifest write) {
        return new Manifest(
                write.heading(),
                write.buckets(),
                write.attempts().keySet().stream().map(Runners::range).toList());
    }

    static StoredRange range(SlotRange slots) {
        return new StoredRange(slots, 7, new Contents(1, 0, 1, 0), "", List.of());
    }
}
