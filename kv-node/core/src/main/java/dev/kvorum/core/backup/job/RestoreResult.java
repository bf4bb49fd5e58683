package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.job.Findings.Finding;
import dev.kvorum.core.backup.job.Findings.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Words what a restore into a running cluster has not brought back, and what to try instead. The text is part of the
 * authority's state, so other words need a new feature level. {@code RestoreNote} and {@code KeyNames} read them.
 */
final class RestoreResult {
    private static final String EARLIER = "choose an earlier state with --at or --before";

    private final Job job;
    private final JobOrder.Selection keys;
    private final long kept;
    private final Findings findings;
    private final List<String> parts = new ArrayList<>();

    private RestoreResult(Job job, JobOrder.Selection keys, Collection<RangeReport> reports) {
        this.job = job;
        this.keys = keys;
        this.kept = reports.stream().mapToLong(report -> report.attempt() - 1).sum();
        this.findings = RangeReport.findingsOf(reports);
    }

    /** All reports must have findings. */
    static Setback of(Job job, JobOrder.Selection keys, Collection<RangeReport> reports) {
        return new RestoreResult(job, keys, reports).toSetback();
    }

    private Setback toSetback() {
        boolean isEmpty = job.tally().keys() + kept + count(Kind.UNFIT) + count(Kind.EXPIRED) == 0;
        tell(Kind.UNFIT, "key does not fit the bucket", "keys do not fit the bucket");
        tellOfKeptKeys();
        if (count(Kind.PARTIAL_SOURCE) > 0) {
            parts.add("the backup is partial, so acknowledged writes may be missing");
        }
        if (isEmpty) {
            String prefix = keys.prefix().isEmpty() ? "" : " with the prefix " + keys.prefix();
            String database = keys.database().isEmpty()
                    ? ""
                    : " in database " + keys.database().getAsInt();
            parts.add("no key was restored, because the backup has no key" + database + prefix + " in bucket "
                    + keys.bucket());
            parts.add("if they were deleted before it, " + EARLIER);
        } else if (isOfLatestBackup()) {
            parts.add("this is the latest backup, so if it was taken after the mistake, " + EARLIER);
        }
        tell(
                Kind.EXPIRED,
                "key has expired since, and was not restored",
                "keys have expired since, and were not restored");
        String siblings = " had siblings, of which this bucket takes only the newest";
        tell(Kind.FLATTENED, "key" + siblings, "keys" + siblings);
        tell(Kind.LIBRARY_SKIPPED, "function library was not restored", "function libraries were not restored");
        tell(Kind.LIBRARY_LOADED, "function library was restored", "function libraries were restored");
        if (!isEmpty && (keys.overwrites() || keys.into().equals(keys.bucket()))) {
            parts.add("keys that the backup lacks were not deleted");
        }
        return parts.isEmpty() ? Setback.NONE : new Setback(code(isEmpty), String.join("; ", parts));
    }

    private void tellOfKeptKeys() {
        Finding different = findings.of(Kind.DIFFERENT);
        if (different.count() > 0) {
            String found = kept == 1
                    ? "1 key exists already, and was kept, and it differs"
                    : kept + " keys exist already, and were kept, and "
                            + counted(different.count(), "of them differs", "of them differ");
            parts.add("NOT all data is back: " + found + " from the backup" + examples(different));
            parts.add("restore --into a new bucket, or stop the writers and add --overwrite");
        } else if (kept > 0) {
            parts.add(counted(
                    kept, "key exists already, with the same value", "keys exist already, with the same values"));
        }
    }

    private boolean isOfLatestBackup() {
        JobOrder order = job.order();
        return order.backup().equals(Catalogue.LATEST)
                && order.beforeMs() == JobOrder.ANY_TIME
                && order.atMs().isEmpty();
    }

    private void tell(Kind kind, String ofOne, String ofMany) {
        if (count(kind) > 0) {
            parts.add(counted(count(kind), ofOne, ofMany) + examples(findings.of(kind)));
        }
    }

    private static String counted(long count, String ofOne, String ofMany) {
        return count + " " + (count == 1 ? ofOne : ofMany);
    }

    private long count(Kind kind) {
        return findings.of(kind).count();
    }

    /** Whoever must not show the names finds them by the words before them. */
    private static String examples(Finding finding) {
        return finding.examples().isEmpty() ? "" : ", for example " + String.join(", ", finding.examples());
    }

    private String code(boolean isEmpty) {
        if (count(Kind.UNFIT) > 0) {
            return Setback.KEYS_UNFIT;
        } else if (isEmpty) {
            return Setback.NONE_MATCHED;
        }
        return kept > 0 ? Setback.KEYS_KEPT : Setback.NOTED;
    }
}
