package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.job.Setback;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** A listing of the store, judged by the authority's record of jobs. */
public final class Shelf {
    private final String clusterId;
    private final Jobs jobs;
    private final Catalogue usable;

    /** The state must be from before the listing began, or a backup deleted meanwhile would seem usable. */
    public Shelf(AuthorityState state, Catalogue listed) {
        clusterId = state.charter().clusterId();
        jobs = state.jobs();
        usable = new Catalogue(
                listed.backups().stream()
                        .filter(each -> !isCondemned(each.ref()))
                        .toList(),
                listed.unreadable().stream()
                        .filter(each -> !isCondemned(each.ref()))
                        .toList(),
                listed.remains());
    }

    private boolean isCondemned(BackupRef ref) {
        return ref.clusterId().equals(clusterId) && jobs.condemned().contains(ref.id());
    }

    /** The listing without the backups that are being deleted. */
    public Catalogue usable() {
        return usable;
    }

    /** The backup that a rehearsal or restore reads. Throws {@link BackupFailure}. */
    Summary resolve(JobOrder order, Lineage lineage) {
        return order.beforeMs() == JobOrder.ANY_TIME
                ? lineage.find(usable, jobs.presentId(order.backup()))
                : lineage.latest(usable, OptionalLong.of(order.beforeMs()));
    }

    /** What a backup builds on; empty if it is full. */
    Optional<Summary> parent(JobOrder order, JobInput.Observed seen) {
        return order.full() || jobs.needsFull()
                ? Optional.empty()
                : usable.parent(
                        clusterId,
                        seen.clusterMs(),
                        seen.policy().fullEveryMs(),
                        seen.policy().keyId());
    }

    /** The ids to condemn now that this backup has its manifest. */
    List<String> expiredAfter(Job backup, JobInput.Observed seen) {
        // A listing may lag behind the manifest, and would then show the new backup as remains.
        if (usable.backups().stream()
                .noneMatch(each -> each.ref().equals(backup.subject().ref()))) {
            return List.of();
        }
        // Under a wrong clock, the late manifest of a failed backup can pass for the newest.
        Set<BackupRef> awaited = withAncestors(Stream.concat(
                awaitedChains().stream(), Stream.of(backup.subject().ref())));
        return usable.expired(clusterId, seen.clusterMs(), seen.policy().keepMs()).stream()
                .filter(ref -> !awaited.contains(ref))
                .map(BackupRef::id)
                .limit(Jobs.MAX_CONDEMNED)
                .toList();
    }

    /** The failed backups whose manifest may still arrive, and all that they build on. */
    private Set<BackupRef> awaitedChains() {
        Set<BackupRef> awaited = new HashSet<>();
        for (Job job : jobs.all()) {
            if (job.mayStillAppear() && usable.remains().contains(job.subject().ref())) {
                awaited.add(job.subject().ref());
                job.subject().parentRef().ifPresent(awaited::add);
            }
        }
        return withAncestors(awaited.stream());
    }

    private Set<BackupRef> withAncestors(Stream<BackupRef> backups) {
        Set<BackupRef> all = new HashSet<>(backups.toList());
        for (Summary each : usable.backups().reversed()) {
            if (all.contains(each.ref())) {
                each.heading().parentRef().ifPresent(all::add);
            }
        }
        return all;
    }

    /** Why a person may not delete this backup; {@link Setback#NONE} if they may. */
    public Setback objection(String id) {
        Catalogue own = usable.of(clusterId);
        var ref = new BackupRef(clusterId, id);
        if (Stream.concat(
                        own.backups().stream().map(Summary::ref),
                        own.unreadable().stream().map(Catalogue.Unreadable::ref))
                .noneMatch(ref::equals)) {
            return new Setback(
                    BackupFailure.Code.NO_BACKUP.word(), "the store has no backup " + id + " of this cluster");
        }
        return need(own, ref)
                .or(() -> Optional.of(ref)
                        .filter(awaitedChains()::contains)
                        .map(parent -> "a failed backup builds on " + id + ", and its manifest may still arrive"))
                .map(why -> new Setback(Setback.BACKUP_NEEDED, why))
                .orElse(Setback.NONE);
    }

    private static Optional<String> need(Catalogue own, BackupRef ref) {
        Optional<Summary> newest = own.backups().reversed().stream()
                .filter(each -> !each.heading().partial())
                .findFirst();
        return own.children(ref).stream()
                .findFirst()
                .map(child -> "backup " + child.ref().id() + " builds on " + ref.id() + "; delete that first")
                .or(() -> newest.filter(each -> each.ref().equals(ref))
                        .map(each -> ref.id() + " is the newest completed backup; take a full one first"));
    }
}
