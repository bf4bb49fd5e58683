package dev.kvorum.operator.backups;

import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.backups.plan.Archiving;
import dev.kvorum.operator.backups.plan.BackedUp;
import dev.kvorum.operator.backups.plan.JobRequest;
import dev.kvorum.operator.backups.plan.JobsSeen;
import dev.kvorum.operator.backups.plan.Remark;
import dev.kvorum.operator.backups.plan.Repetition;
import dev.kvorum.operator.backups.plan.Timetable;
import dev.kvorum.operator.backups.plan.Wishes;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.status.BackupReport;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/** The part of one pass that tends backups and restores. What fails here is reported, and never fails the pass. */
public final class BackupPass {

    private static final Logger LOG = Logger.getLogger(BackupPass.class);
    private static final Duration AFTER_ORDER = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

    /** In one pass. An upgrade may find thousands of KVRestores without a mark. */
    private static final int MAX_MARKS = 16;

    private final JobActor actor;
    private final Observed seen;
    private final String clusterId;
    private final Optional<NodeAdmin.Door> leader;
    private final List<Duration> waits = new ArrayList<>();
    private Optional<Remark> refusal = Optional.empty();

    private BackupPass(JobActor actor, Observed seen, int adminPort) {
        this.actor = actor;
        this.seen = seen;
        this.clusterId = seen.ring().map(RingReport::clusterId).orElse("");
        this.leader = seen.leader()
                .filter(pod -> pod.answer().heard().orElseThrow().state() == NodeReport.State.READY)
                .map(PodSeen::address)
                .map(address -> seen.door(address, adminPort));
    }

    /** Blocks for its calls. A cluster without backups causes none. */
    public static BackupReport run(JobActor actor, Observed seen, int adminPort, Wishes wishes, Instant now) {
        boolean hadBackups = seen.status() != null && seen.status().backup() != null;
        if (seen.spec().backup() == null && !hadBackups && wishes.open().isEmpty()) {
            return BackupReport.NONE;
        }
        FollowedSpec followed = FollowedSpec.of(seen);
        if (followed.isHopeless()) {
            return BackupReport.NONE;
        }
        var pass = new BackupPass(actor, followed.seen(), adminPort);
        return pass.tend(pass.look(wishes, now.truncatedTo(ChronoUnit.SECONDS)));
    }

    private JobsSeen look(Wishes wishes, Instant now) {
        Optional<JobsReport> report = Optional.empty();
        Optional<Remark> obstacle = Optional.of(JobsSeen.SILENT);
        try {
            if (leader.isPresent() && actor.session(clusterId) instanceof Session.Open) {
                report = actor.jobs(leader.get());
                obstacle = report.isPresent() ? Optional.empty() : Optional.of(JobsSeen.TOO_OLD);
                // The status is to name other clusters before this one first writes beside them.
                if (report.filter(all -> all.surveying() && all.jobs().isEmpty())
                        .isPresent()) {
                    obstacle = Optional.of(JobsSeen.SURVEYING);
                    waits.add(AFTER_ORDER);
                }
            }
        } catch (NodeAdminException e) {
            obstacle = Optional.of(Remark.of(e));
            waits.add(AFTER_FAILURE);
        }
        return new JobsSeen(report, JobsSeen.obstacle(seen, obstacle), wishes, now);
    }

    private BackupReport tend(JobsSeen jobs) {
        if (!(seen.session() instanceof Session.Superseded)) {
            serve(jobs);
        }
        jobs.lookAgain().ifPresent(waits::add);
        Backup spec = seen.spec().backup();
        if (spec == null) {
            return new BackupReport(Optional.empty(), Optional.empty(), null, Optional.empty(), lookAgain());
        }
        var timetable = new Timetable(seen, spec, jobs);
        Optional<Archiving> log = Optional.ofNullable(spec.continuous()).map(on -> new Archiving(seen, on, jobs.now()));
        log.flatMap(Archiving::lookAgain).ifPresent(waits::add);
        BackupStatus status =
                timetable.status(follow(timetable), log.map(Archiving::status).orElse(null));
        return new BackupReport(
                Optional.of(new BackedUp(seen, jobs, timetable, status).finding(refusal)),
                log.map(Archiving::finding),
                status,
                jobs.report().map(JobsReport::otherClusters),
                lookAgain());
    }

    /** A silent node would make each further call wait as well, so the first failure ends the asking. */
    private void serve(JobsSeen jobs) {
        if (!seen.spec().paused()) {
            jobs.cancellations().forEach(order -> attempt(() -> submit(order)));
        }
        boolean mayAsk = true;
        for (JobRequest wish : jobs.wishes().open()) {
            Optional<JobStatus> status = jobs.statusOf(wish)
                    .or(() -> new Repetition(wish).refusal(seen, jobs))
                    .or(() -> wish.objection(seen, jobs.now()));
            if (status.isPresent()) {
                attempt(() -> actor.report(wish, status.get()));
            } else if (wish.status().isEmpty()) {
                acknowledge(wish, jobs.now());
            } else if (mayAsk) {
                mayAsk = attempt(() -> ask(wish, jobs.now()));
            }
        }
        List<JobRequest> restores = jobs.wishes().restores().orElse(List.of());
        restores.forEach(wish -> wish.redacted().ifPresent(status -> attempt(() -> actor.report(wish, status))));
        restores.stream()
                .flatMap(wish -> new Repetition(wish).mark().stream())
                .limit(MAX_MARKS)
                .forEach(actor::mark);
    }

    /** No job is asked for before a status has been written. One whose end cannot be noted would run again. */
    private void acknowledge(JobRequest wish, Instant now) {
        attempt(() -> actor.report(wish, wish.heldUp(new Remark(Reason.JOB_WAITS, "is about to start"), now)));
    }

    private void ask(JobRequest wish, Instant now) {
        try {
            actor.report(wish, wish.showing(submit(wish.order()), now));
        } catch (NodeAdminException e) {
            actor.report(wish, wish.refused(e, now));
            throw e;
        }
    }

    private Set<Timetable.Asked> follow(Timetable timetable) {
        Set<Timetable.Asked> asked = EnumSet.noneOf(Timetable.Asked.class);
        timetable
                .backup()
                .filter(backup -> attempt(() -> actor.create(backup)))
                .ifPresent(_ -> asked.add(Timetable.Asked.BACKUP));
        timetable
                .rehearsal()
                .filter(order -> attempt(() -> submit(order)))
                .ifPresent(_ -> asked.add(Timetable.Asked.REHEARSAL));
        timetable.outdated().forEach(wish -> attempt(() -> actor.remove(wish)));
        timetable.lookAgain().ifPresent(waits::add);
        return asked;
    }

    private JobReport submit(JobOrder order) {
        JobReport job = actor.submit(leader.orElseThrow(), clusterId, order);
        waits.add(AFTER_ORDER);
        return job;
    }

    private boolean attempt(Runnable write) {
        try {
            write.run();
            return true;
        } catch (NodeAdminException e) {
            refusal = refusal.or(() -> Optional.of(Remark.of(e)).filter(Remark::namesCause));
        } catch (KubernetesClientException e) {
            // These two only say that the watch is behind.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warnf(
                        "could not reconcile the backups of %s: %s",
                        seen.cluster().name(), ServerWords.of(e));
                refusal = Optional.of(new Remark(Reason.API_REFUSED, ServerWords.of(e)));
            }
        }
        waits.add(AFTER_FAILURE);
        return false;
    }

    private Optional<Duration> lookAgain() {
        return waits.stream().min(Comparator.naturalOrder());
    }
}
