package dev.kvorum.operator.backups.plan;

import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.backup.KVRestoreSpec;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognises a KVRestore that has been created again with the same name and spec, and would write old data over newer.
 * The nodes refuse one of which their store has a record. These rules need no writable store: a saved copy has the
 * operator's mark, and a manifest's job is still known, or the manifest has arrived before the bootstrap.
 */
public record Repetition(JobRequest wish) {

    private static final String GENERATED = ":generated";

    /** The annotation with the name of the job. */
    private static final String MARK = "kvorum.dev/job";

    /** Velero's label, for copies from before the operator marked them. */
    private static final String OF_VELERO = "velero.io/restore-name";

    /**
     * Ends the name of a restore's job, so that a changed spec under the same name is a new request. No manifest yields
     * a generated name twice, so the nodes need no record of one.
     */
    static String digest(KVRestore restore) {
        String prefix = restore.getMetadata().getGenerateName();
        if (prefix != null && restore.getMetadata().getName().matches(Pattern.quote(prefix) + "[a-z0-9]{5}")) {
            return GENERATED;
        }
        KVRestoreSpec spec = restore.getSpec();
        Object[] fields = {
            spec.backup(),
            spec.before(),
            spec.at(),
            spec.bucket(),
            spec.database(),
            spec.prefix(),
            spec.into(),
            spec.existing().name(),
            spec.merge()
        };
        return ":" + HexFormat.of().toHexDigits(Arrays.hashCode(fields));
    }

    /** The status of a restore that must not run. */
    public Optional<JobStatus> refusal(Observed seen, JobsSeen jobs) {
        if (!(wish.order() instanceof JobOrder.Restore)) {
            return Optional.empty();
        }
        return jobs.report().stream()
                .flatMap(all -> all.jobs().stream())
                .filter(job -> job.beganAtMs() != null && repeats(String.valueOf(job.name())))
                .map(job -> "a KVRestore of this name and spec has run at " + job.began())
                .findFirst()
                .or(() -> Optional.of("it is a saved copy of an earlier KVRestore")
                        .filter(_ -> isCopy()))
                .or(() -> seen.document()
                        .map(BootstrapDocument::origin)
                        .filter(origin -> wish.made().toEpochMilli() < origin.restoredAtMs())
                        .map(_ -> "it was created before the cluster was recovered from a backup"))
                .map(why -> "nothing was restored, because " + why
                        + "; delete it, also from Git, or to restore again, use generateName")
                .map(why -> wish.in(JobStatus.Phase.FAILED, new Remark(Reason.RESTORE_REPEATED, why), jobs.now()));
    }

    /** The patch that marks the KVRestore, if it needs one. */
    public Optional<KVRestore> mark() {
        if (!(wish.order() instanceof JobOrder.Restore order) || order.name().equals(marked()) || isCopy()) {
            return Optional.empty();
        }
        var patch = new KVRestore();
        patch.getMetadata().setNamespace(metadata().getNamespace());
        patch.getMetadata().setName(metadata().getName());
        patch.getMetadata().setUid(metadata().getUid());
        patch.getMetadata().setAnnotations(Map.of(MARK, order.name()));
        return Optional.of(patch);
    }

    private boolean isCopy() {
        return marked().isEmpty() ? metadata().getLabels().containsKey(OF_VELERO) : repeats(marked());
    }

    /** The jobs of 0.4.0 have no digest, and a copy may have lost its {@code generateName}. */
    private boolean repeats(String job) {
        return job.startsWith(JobRequest.OF_RESTORES + metadata().getName() + "/")
                && !job.startsWith(JobRequest.jobName(wish.resource()))
                && (!job.contains(":") || job.endsWith(GENERATED) || job.endsWith(digest((KVRestore) wish.resource())));
    }

    private String marked() {
        return metadata().getAnnotations().getOrDefault(MARK, "");
    }

    private ObjectMeta metadata() {
        return wish.resource().getMetadata();
    }
}
