package dev.kvorum.server.backup;

import dev.kvorum.backup.Archive;
import dev.kvorum.backup.Chain;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.restore.RestoreCounts;
import dev.kvorum.core.backup.restore.Rewrite;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.keys.backup.BackupSettings;
import dev.kvorum.server.background.JobPace;
import dev.kvorum.server.data.Cuts;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.restore.WriteBack;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.transfer.SlotExport;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the tasks that use the backup store, on threads that may block.
 *
 * @param cuts the writes of a restore enter at the first of its loops
 */
public record StoreWork(NodeView node, Supplier<NodeStorage> storage, Cuts cuts, JobPace pace, RestoreWrites writes) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreWork.class);

    public StoreWork(
            NodeView node, Supplier<NodeStorage> storage, Cuts cuts, JobPace pace, AuthorityControl authority) {
        this(node, storage, cuts, pace, new RestoreWrites(authority));
    }

    Archive open(BackupFiles files) {
        try {
            BackupSettings settings =
                    files.backup().orElseThrow(() -> new InvalidKeys("the keys directory names no backup store"));
            return Archive.open(settings.store(), System.getenv(), storage.get().transfers());
        } catch (InvalidKeys invalid) {
            throw new BackupFailure(Code.STORE_MISCONFIGURED, String.valueOf(invalid.getMessage()));
        }
    }

    /** Throws {@link BackupFailure}. */
    JobInput.Result run(JobEffect.Task task, SharedArchive store, Errand errand) {
        return switch (task) {
            case JobEffect.ListStore(long id) ->
                new JobInput.Listed(id, store.archive().catalogue());
            case JobEffect.CheckChain(long id, var backup) -> {
                store.archive().check(backup);
                yield new JobInput.Checked(id, store.archive().manifest(backup));
            }
            case JobEffect.ListLogs(long id, var clusters) ->
                new JobInput.LogsListed(id, store.archive().logs(clusters));
            case JobEffect.CheckPoint(long id, var source) ->
                new JobInput.Checked(id, store.archive().checked(source, errand));
            case JobEffect.Claim(long id, var claim, var clusters, var doubt) -> {
                store.archive().claims().take(claim, clusters, doubt);
                yield new JobInput.Done(id);
            }
            case JobEffect.WriteManifest(long id, var heading, var buckets, var attempts, var restores) -> {
                restores.forEach(
                        claim -> store.archive().claims().record(heading.ref().clusterId(), claim));
                store.archive().complete(heading, buckets, attempts);
                yield new JobInput.Done(id);
            }
            case JobEffect.Delete(long id, var backups) -> {
                LOG.info("deleting the backups {}", backups);
                store.archive().delete(backups);
                yield new JobInput.Done(id);
            }
            case JobEffect.TakeRange take ->
                store.withChain(take.backup().parentRef().orElse(null), parent -> take(take, parent, errand));
            case JobEffect.ReadRange read -> store.withChain(read.backup(), chain -> read(read, store, chain, errand));
            case JobEffect.Submit _, JobEffect.HoldCut _, JobEffect.UploadCut _ ->
                throw new IllegalArgumentException(task + " needs more than the store");
        };
    }

    /** Uploads a cut that was taken, and leaves its snapshot open. Throws {@link BackupFailure}. */
    static JobInput.Result upload(
            JobEffect.UploadCut task, int jointCut, Cuts.Asked cut, SharedArchive store, Errand errand) {
        var taken = (CutResult.Taken) cut.end().join().result();
        SlotExport export = Objects.requireNonNull(cut.end().join().export());
        BackupRef backup = task.backup().ref();
        SlotRange slots = cut.order().slots();
        Optional<StoredRange> earlier = store.finishedBefore(backup, jointCut).furthest(slots);
        Chain.Written written = store.withChain(
                task.backup().parentRef().orElse(null),
                parent -> parent.write(backup, slots, export, taken, earlier.orElse(null), errand));
        return new JobInput.Taken(task.task(), written.range(), written.clientKeys(), taken.extent());
    }

    private JobInput.Result take(JobEffect.TakeRange task, Chain parent, Errand errand) {
        CompletableFuture<Cuts.Cut> cut =
                cuts.take(task.task(), task.cut(), () -> {}).end();
        if (!errand.await(cut)) {
            var _ = cut.thenAccept(late -> Optional.ofNullable(late.export()).ifPresent(SlotExport::close));
            return new JobInput.NotCut(task.task(), CutResult.Refused.INTERRUPTED);
        }
        return switch (cut.join().result()) {
            case CutResult.Refused why -> new JobInput.NotCut(task.task(), why);
            case CutResult.Taken taken -> {
                try (SlotExport export = Objects.requireNonNull(cut.join().export())) {
                    Chain.Written written =
                            parent.write(task.backup().ref(), task.cut().slots(), export, taken, null, errand);
                    yield new JobInput.Taken(task.task(), written.range(), written.clientKeys(), taken.extent());
                }
            }
        };
    }

    private JobInput.Result read(JobEffect.ReadRange task, SharedArchive store, Chain chain, Errand errand) {
        JobOrder.Selection keys = task.selection();
        RestoreSource source = task.source();
        if (keys == null) {
            chain.upTo(source.point() == null ? null : store.log(source, SlotRange.ALL, _ -> true, errand));
            var clientKeys = new LongAdder();
            Contents checked = chain.read(task.slots(), (key, _) -> clientKeys.add(key.isHidden() ? 0 : 1), errand);
            return new JobInput.RangeRead(task.task(), clientKeys.sum(), checked.bytes(), 0, 0);
        }
        Manifest manifest = store.manifest(source, errand);
        Rewrite rewrite = Rewrite.of(manifest.buckets(), keys);
        chain.upTo(store.log(source, rewrite.slots(), rewrite::needs, errand));
        long takenMs = source.point() == null
                ? manifest.heading().beganMs()
                : source.point().timeMs();
        Requests requests = writes.through(cuts.loops().getFirst(), task.beganMs(), errand);
        RestoreCounts tally = new WriteBack(node, requests, storage.get(), writes.largeTurn)
                .send(chain, task.slots(), rewrite, takenMs, task.beganMs(), errand);
        Findings findings = tally.findings();
        if (manifest.heading().partial()
                && Objects.requireNonNull(node.founded()).has(Feature.UNDO)) {
            findings = findings.plus(Findings.one(Findings.Kind.PARTIAL_SOURCE));
        }
        return new JobInput.RangeRead(
                task.task(), tally.written(), errand.bytes(), tally.unfit().count(), tally.kept(), findings);
    }
}
