package dev.kvorum.core.backup.job;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a restore into a running cluster has met besides the keys that it wrote: a count of each kind, and the first
 * few examples. Immutable.
 *
 * @param all at most one of each kind
 */
public record Findings(List<Finding> all) {
    public static final Findings NONE = new Findings(List.of());

    /** Stored by ordinal. The examples are few, because a job's result must fit into a condition's message. */
    public enum Kind {
        /** A key was kept, and its value is another than the backup's. */
        DIFFERENT(5),
        UNFIT(2),
        /** A key was live in the backup, and has expired since. */
        EXPIRED(0),
        /** A key had siblings, and the target takes only the newest. */
        FLATTENED(0),
        LIBRARY_LOADED(0),
        LIBRARY_SKIPPED(2),
        /** A range is of a partial backup. Needs feature level 23. */
        PARTIAL_SOURCE(0);

        private final int maxExamples;

        Kind(int maxExamples) {
            this.maxExamples = maxExamples;
        }
    }

    /** Each example is one short line of ASCII. */
    public record Finding(Kind kind, long count, List<String> examples) {
        public Finding {
            examples = examples.stream().limit(kind.maxExamples).toList();
        }
    }

    public Findings {
        all = List.copyOf(all);
    }

    public static Findings one(Kind kind, String... examples) {
        return new Findings(List.of(new Finding(kind, 1, List.of(examples))));
    }

    public Finding of(Kind kind) {
        return all.stream()
                .filter(each -> each.kind == kind)
                .findFirst()
                .orElseGet(() -> new Finding(kind, 0, List.of()));
    }

    public Findings plus(Findings more) {
        if (more.all.isEmpty()) {
            return this;
        }
        List<Finding> sums = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            Finding first = of(kind);
            Finding second = more.of(kind);
            List<String> examples = Stream.concat(first.examples.stream(), second.examples.stream())
                    .toList();
            if (first.count + second.count > 0) {
                sums.add(new Finding(kind, first.count + second.count, examples));
            }
        }
        return new Findings(sums);
    }

    /** Drops the examples that are not needed beside the known ones. Thousands of ranges may each have some. */
    public Findings beyond(Findings known) {
        List<Finding> needed = new ArrayList<>();
        for (Finding each : all) {
            int room = each.kind.maxExamples - known.of(each.kind).examples.size();
            needed.add(new Finding(
                    each.kind, each.count, each.examples.stream().limit(room).toList()));
        }
        return new Findings(needed);
    }

    static Findings read(WireReader in) {
        return new Findings(in.getList(
                3, _ -> new Finding(in.getEnum(Kind.values()), in.getVar(), in.getList(1, WireReader::getText))));
    }

    void write(WireWriter out) {
        out.putList(all, each -> out.putEnum(each.kind).putVar(each.count).putList(each.examples, out::putText));
    }
}
