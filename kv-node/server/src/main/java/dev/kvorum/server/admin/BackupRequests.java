package dev.kvorum.server.admin;

import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.ChangeJobs;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.node.backup.Shelf;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.BackupView;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.json.JobJson;
import dev.kvorum.server.json.PointsJson;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The admin requests about backups and their jobs. Those that show the store or delete a backup wait for it. */
record BackupRequests(Vertx vertx, NodeView node, AuthorityControl authority, Keyring keyring, BackupView store) {
    private static final int MAX_BODY_BYTES = 16 << 10;

    void take(HttpServerRequest request) {
        order(request, JobJson::backup);
    }

    void rehearse(HttpServerRequest request, String backup) {
        order(request, (body, unnamed) -> JobJson.rehearsal(body, unnamed, backup));
    }

    void restore(HttpServerRequest request) {
        order(request, JobJson::restore);
    }

    /** The leader judges the deletion again when its turn has come. */
    void delete(HttpServerRequest request, String given) {
        String backup = state().jobs().presentId(given);
        Decisions decisions = decisions(request);
        RingRequests.answer(request, shelf().compose(shelf -> {
            Setback objection = shelf.objection(backup);
            if (objection.isNone()) {
                return ask(decisions, id -> JobOrder.of(JobOrder.Kind.DELETION, id, backup));
            }
            throw objection.code().equals(Setback.BACKUP_NEEDED)
                    ? new Refused(Problem.of(409, "backup_needed", objection.message()))
                    : unknown(objection.message());
        }));
    }

    void cancel(HttpServerRequest request, String id) {
        Decisions decisions = decisions(request);
        Setback why = Setback.cancelled("an administrator has cancelled it");
        RingRequests.answer(
                request,
                knowing(id)
                        .compose(job ->
                                decisions.decide(new ChangeJobs(new JobChange.Fail(job.id(), why, node.clusterMs()))))
                        .map(after -> shown(find(after, id))));
    }

    void jobs(HttpServerRequest request, @Nullable User caller) {
        Answers.json(request, JobJson.of(state().jobs(), store.survey(), node.clusterMs(), caller));
    }

    void job(HttpServerRequest request, String id, @Nullable User caller) {
        RingRequests.answer(request, knowing(id).map(job -> JobJson.of(job, state().jobs(), node.clusterMs(), caller)));
    }

    void list(HttpServerRequest request) {
        RingRequests.answer(request, shelf().map(shelf -> JobJson.of(shelf.usable())));
    }

    void points(HttpServerRequest request) {
        var _ = state();
        requireStore();
        RingRequests.answer(request, store.points().map(PointsJson::of).recover(BackupRequests::refusal));
    }

    void show(HttpServerRequest request, String id) {
        Optional<Job> unstored = state().jobs()
                .follow(id)
                .filter(job -> job.kind() == JobOrder.Kind.BACKUP)
                .filter(job -> !job.hasEnded() || job.phase() == Job.Phase.FAILED);
        if (unstored.isPresent()) {
            Answers.json(request, shown(unstored.get()));
        } else {
            Lineage lineage = store.lineage(state().charter().clusterId());
            RingRequests.answer(
                    request,
                    shelf().map(shelf -> JobJson.of(
                                    lineage.find(shelf.usable(), state().jobs().presentId(id))))
                            .recover(BackupRequests::refusal));
        }
    }

    private void order(HttpServerRequest request, BiFunction<byte[], String, JobOrder> reader) {
        Decisions decisions = decisions(request);
        NodeRequests.readJson(
                request,
                MAX_BODY_BYTES,
                body -> RingRequests.answer(
                        request,
                        Future.succeededFuture().compose(read -> ask(decisions, id -> reader.apply(body, id)))));
    }

    private Future<byte[]> ask(Decisions decisions, Function<String, JobOrder> orderById) {
        long nowMs = node.clusterMs();
        String id = BackupRef.idAt(nowMs, ThreadLocalRandom.current().nextLong());
        JobOrder order = orderById.apply(id);
        Command command = new ChangeJobs(new JobChange.Ask(id, order, nowMs));
        return prepare(decisions, command, order.neededFeature())
                .compose(ready -> keepPrivate(order.selection(), decisions, command))
                .compose(ready -> decisions.decide(command))
                .map(after -> shown(after.state().jobs().find(order).orElseThrow()));
    }

    /** Sees to it that a restore does not hand the keys of a private bucket to anonymous clients. */
    private Future<?> keepPrivate(JobOrder.@Nullable Selection keys, Decisions decisions, Command command) {
        AuthorityState state = state();
        if (keys == null || !isPrivate(keys.bucket(), state) || keys.into().equals(keys.bucket())) {
            return Future.succeededFuture();
        }
        boolean exists =
                state.buckets().stream().anyMatch(bucket -> bucket.name().equals(keys.into()));
        boolean admitsAnonymous = keyring.policy().anonymous();
        if (exists && admitsAnonymous && !state.isPrivate(keys.into())) {
            throw new Refused(Problem.of(
                    409,
                    RefusalCode.BUCKET_EXISTS.word(),
                    "bucket " + keys.bucket() + " was created for a user, but anonymous clients can read bucket "
                            + keys.into() + "; restore into a bucket that does not exist yet"));
        }
        return !exists && (admitsAnonymous || state.canEnable(Feature.PRIVATE_BUCKETS))
                ? prepare(decisions, command, Feature.PRIVATE_BUCKETS)
                : Future.succeededFuture();
    }

    /** The Redis of a KVUser may exist only in the backups of an ancestor. */
    private static boolean isPrivate(String bucket, AuthorityState state) {
        return state.isPrivate(bucket) || BucketSettings.led(bucket).isPrivate();
    }

    /** Checks the command before it raises the level, because that ends the way back to an older release. */
    private Future<?> prepare(Decisions decisions, Command command, Feature needed) {
        AuthorityState state = state();
        requireStore();
        if (state.features().contains(needed)) {
            return Future.succeededFuture();
        }
        if (needed == Feature.CHANGE_LOG
                && store.lineage(state.charter().clusterId()).ancestors().isEmpty()) {
            throw new Refused(Problem.of(
                    409, "no_point", "this cluster has never had continuous backup; restore a backup instead"));
        }
        StateDraft raised = new StateDraft(state);
        raised.featureLevel = needed.level();
        Decisions.rehearse(raised.toState(), authority.authority().applied(), command);
        return decisions.raise(needed);
    }

    /** The job may have been recorded through another node a moment ago. */
    private Future<Job> knowing(String id) {
        return state().jobs()
                .follow(id)
                .map(Future::succeededFuture)
                .orElseGet(() -> new Decisions(vertx, authority, 0).present().map(now -> find(now, id)));
    }

    private static Job find(AuthorityView view, String id) {
        return view.state()
                .jobs()
                .follow(id)
                .orElseThrow(() -> new Refused(Problem.of(404, "job_unknown", "there is no job " + id)));
    }

    /** For a backup, or for a caller with the role Full. */
    private byte[] shown(Job job) {
        return JobJson.of(job, state().jobs(), node.clusterMs(), null);
    }

    private Future<Shelf> shelf() {
        AuthorityState before = state();
        requireStore();
        return store.list().map(listed -> new Shelf(before, listed)).recover(BackupRequests::refusal);
    }

    private void requireStore() {
        try {
            if (keyring.backupFiles().backup().isEmpty()) {
                throw new InvalidKeys("this node's keys directory names no backup store");
            }
        } catch (InvalidKeys invalid) {
            throw new Refused(Problem.of(409, "no_backup_store", String.valueOf(invalid.getMessage())));
        }
    }

    private AuthorityState state() {
        AuthorityState state = authority.authority().state();
        if (!state.isFounded() || node.founded() == null || node.doubtsTime()) {
            throw UserRequests.starting("state or time");
        }
        return state;
    }

    private Decisions decisions(HttpServerRequest request) {
        return new Decisions(vertx, authority, AuthorityRequests.session(request));
    }

    private static <T> Future<T> refusal(Throwable thrown) {
        if (thrown instanceof BackupFailure failure) {
            throw failure.code() == BackupFailure.Code.NO_BACKUP
                    ? unknown(failure.message())
                    : new Refused(Problem.of(
                            503, "backup_store_failed", failure.code().word() + ": " + failure.message()));
        }
        return Future.failedFuture(thrown);
    }

    private static Refused unknown(String detail) {
        return new Refused(Problem.of(404, "backup_unknown", detail));
    }
}
