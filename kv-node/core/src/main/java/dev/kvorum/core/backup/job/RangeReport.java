package dev.kvorum.core.backup.job;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node has done one range of a job.
 *
 * @param number the range's place in {@link Jobs#ranges}; for a backup, that is its shard
 * @param flaws of a backup, 1 if too few replicas have answered; of a restore, the keys that could not be written
 * @param attempt of a backup, the id in the names of the range's files; of a restore, one more than the keys that
 *     existed and were kept, or 0 below the feature level that counts them
 * @param findings of a restore; null below feature level 22
 */
public record RangeReport(
        int number,
        long keys,
        long bytes,
        long flaws,
        long attempt,
        @Nullable Findings findings) {
    /** In the binary form of the number: findings end the report. */
    private static final int WITH_FINDINGS = 1 << 15;

    public RangeReport(int number, long keys, long bytes, long flaws, long attempt) {
        this(number, keys, bytes, flaws, attempt, null);
    }

    static Findings findingsOf(Collection<RangeReport> reports) {
        return reports.stream()
                .map(report -> Objects.requireNonNullElse(report.findings, Findings.NONE))
                .reduce(Findings.NONE, Findings::plus);
    }

    /** This report with only those examples that are needed beside the known ones. */
    RangeReport beyond(Findings known) {
        return findings == null ? this : new RangeReport(number, keys, bytes, flaws, attempt, findings.beyond(known));
    }

    static RangeReport read(WireReader in) {
        int marked = in.getShort();
        return new RangeReport(
                marked & ~WITH_FINDINGS,
                in.getVar(),
                in.getVar(),
                in.getVar(),
                in.getLong(),
                (marked & WITH_FINDINGS) == 0 ? null : Findings.read(in));
    }

    void write(WireWriter out) {
        out.putShort(findings == null ? number : number | WITH_FINDINGS);
        out.putVar(keys).putVar(bytes).putVar(flaws).putLong(attempt);
        if (findings != null) {
            findings.write(out);
        }
    }
}
