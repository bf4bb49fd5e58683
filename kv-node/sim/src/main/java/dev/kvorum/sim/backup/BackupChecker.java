package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.cut.CutOrder.Extent;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.CutChecker;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.transactions.TransactionRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Checks the store after each change, and each job when it ends. */
final class BackupChecker {
    /** The shards of a restored cluster, whose border lies within a range of the backup. */
    private static final List<SlotRange> NEW_SHARDS =
            List.of(new SlotRange(0, 7_001), new SlotRange(7_001, Slots.COUNT));

    final CutChecker cuts;
    BiConsumer<Long, Map<Key, KvObject>> restores = (_, _) -> {};
    Consumer<Map<Key, KvObject>> points = _ -> {};

    private final Archive archive;
    private final TransactionRun transactions;
    private final Map<String, CutChecker.Beginning> beginnings = new HashMap<>();
    private final Set<String> ended = new HashSet<>();

    /** A late request may write the manifest of one of these again, until its files are gone. Nothing uses it. */
    private final Set<String> condemned = new HashSet<>();

    private int completed;
    private long newestUs = -1;

    BackupChecker(Archive archive, CutChecker cuts, TransactionRun transactions) {
        this.archive = archive;
        this.cuts = cuts;
        this.transactions = transactions;
    }

    int completed() {
        return completed;
    }

    /** When the last completed backup began; negative if there is none. */
    long newestUs() {
        return newestUs;
    }

    CutChecker.Beginning beginning(BackupRef ref) {
        return Objects.requireNonNull(beginnings.get(ref.id()), "a backup that the authority has not opened");
    }

    boolean isCondemned(String id) {
        return condemned.contains(id);
    }

    void onAgreed(AuthorityState state, long nowUs) {
        condemned.addAll(state.jobs().condemned());
        int replicas = state.charter().factor() - state.weakestWrite() + 1;
        state.jobs()
                .runningBackup()
                .ifPresent(job -> beginnings.putIfAbsent(job.id(), new CutChecker.Beginning(nowUs, replicas)));
        for (Job job : state.jobs().all()) {
            if (job.hasEnded() && ended.add(job.id())) {
                onEnded(job);
            }
        }
    }

    private void onEnded(Job job) {
        Violation.unless(!job.setback().isDamage(), "B4: %s in a store that loses nothing", job);
        if (job.is(Kind.BACKUP, Job.Phase.COMPLETED)) {
            completed++;
            newestUs = beginning(job.subject().ref()).us();
            requireNewest();
        }
    }

    void onManifest(BackupRef ref) {
        if (condemned.contains(ref.id())) {
            return;
        }
        requireFiles(ref);
        Heading heading = archive.manifest(ref).heading();
        var whole = heading.partial() ? heading.parentRef() : Optional.of(ref);
        Violation.unless(
                whole.stream()
                        .flatMap(last -> archive.chain(last).stream())
                        .allMatch(upload -> upload.cut().extent() == Extent.WHOLE),
                "B1: %s relies on a partial cut",
                ref);
        if (!heading.partial()) {
            Map<Key, KvObject> objects = new TreeMap<>(Key.STORE_ORDER);
            archive.uploads(ref).forEach(upload -> objects.putAll(upload.snapshot()));
            transactions.requireWhole(beginning(ref).us(), objects);
        }
        try {
            requireRestored(ref);
        } catch (BackupFailure failure) {
            throw new Violation("B3: " + failure.message());
        }
    }

    private void requireRestored(BackupRef ref) {
        Map<Key, KvObject> owed = needed(ref, cut -> cut.horizonMs() != 0);
        for (SlotRange slots : NEW_SHARDS) {
            for (var one : archive.restore(ref, slots)) {
                Violation.unless(owed.remove(one.getKey(), one.getValue()), "B3: %s brings back %s", ref, one);
            }
        }
        Violation.unless(owed.isEmpty(), "B3: a restore of %s lacks %s", ref, owed);
        if (!archive.manifest(ref).heading().partial()) {
            restores.accept(beginning(ref).us(), needed(ref, _ -> false));
        }
    }

    /** The objects of the backup's cuts that were not dead yet, or name pages. */
    private Map<Key, KvObject> needed(BackupRef ref, Predicate<CutResult.Taken> keepsDeadKeys) {
        Map<Key, KvObject> needed = new TreeMap<>(Key.STORE_ORDER);
        for (Upload upload : archive.uploads(ref)) {
            upload.snapshot().forEach((key, stored) -> {
                KvObject object = upload.cut().marks().shown(key, stored);
                if (keepsDeadKeys.test(upload.cut())
                        || object.deadSinceMs() > upload.cut().wallMs()
                        || !Orphans.linksOf(object).isEmpty()) {
                    needed.put(key, object);
                }
            });
        }
        return needed;
    }

    void onDeleted() {
        archive.manifests().forEach(manifest -> requireFiles(manifest.heading().ref()));
        requireNewest();
    }

    private void requireFiles(BackupRef ref) {
        try {
            var _ = archive.chain(ref);
        } catch (BackupFailure failure) {
            Violation.unless(condemned.contains(ref.id()), "B4: %s has a manifest, but %s", ref, failure.message());
        }
    }

    private void requireNewest() {
        boolean isThere = archive.manifests().stream()
                .map(Manifest::heading)
                .anyMatch(heading ->
                        !heading.partial() && beginning(heading.ref()).us() >= newestUs);
        Violation.unless(isThere || completed == 0, "B5: the store lacks the newest completed backup");
    }
}
