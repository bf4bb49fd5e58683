package dev.kvorum.autoscalersim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Collects the scores of the simulated traffic traces and formats them as tables. It also checks the autoscaler's
 * goals: no flapping, seldom too few nodes, low cost, a size within the limits, and no shrinking while a node
 * is silent.
 */
final class Table {

    private static final double MAX_SHORT_PERCENT = 2;
    private static final double MAX_COST = 1.3;
    private static final String COLUMNS = " | changes reversals flaps too few node-hours";
    private static final String HEAD = "%-16s | %-42s | HPA%n%16s".formatted("", "autoscaler", "") + COLUMNS + COLUMNS;

    private record Row(String name, Kind kind, Score autoscaler, Score hpa) {}

    /** Whether the autoscaler met one of its goals, and a line of text with the goal and the measured figure. */
    record Goal(boolean met, String words) {}

    private final List<Row> rows = new ArrayList<>();

    void add(Trial trial) {
        Trace trace = trial.trace();
        rows.add(new Row(trace.name(), trace.kind(), trial.score(trial.autoscaler()), trial.score(trial.hpa())));
    }

    List<String> byTrace() {
        return Stream.concat(Stream.of(HEAD), rows.stream().map(row -> line(row.name(), List.of(row))))
                .toList();
    }

    List<String> byKind() {
        List<String> lines = new ArrayList<>(List.of(HEAD));
        for (Kind kind : Kind.values()) {
            lines.add(line(
                    kind.word(), rows.stream().filter(row -> row.kind() == kind).toList()));
        }
        lines.add(line(rows.size() + " traces", rows));
        return lines;
    }

    List<Goal> goals() {
        Score all = sum(rows, Row::autoscaler);
        List<Row> slow = rows.stream().filter(row -> row.kind().growsSlowly()).toList();
        double shortPercent = sum(slow, Row::autoscaler).shortPercent();
        String tooFew = spread(slow, Score::shortPercent, MAX_SHORT_PERCENT);
        String cost = spread(rows, Score::cost, MAX_COST);
        return List.of(
                new Goal(all.flaps() == 0, "no flaps: " + all.flaps()),
                new Goal(shortPercent < MAX_SHORT_PERCENT, "too few nodes < 2 % of slow growth: " + tooFew),
                new Goal(all.cost() <= MAX_COST, "node-hours <= 1.3 x the oracle's: " + cost),
                new Goal(all.outsideTicks() == 0, "never outside min and max: " + all.outsideTicks()),
                new Goal(all.blindShrinks() == 0, "never shrinks while a node is silent: " + all.blindShrinks()));
    }

    private static String spread(List<Row> rows, ToDoubleFunction<Score> figure, double limit) {
        ToDoubleFunction<Row> ofRow = row -> figure.applyAsDouble(row.autoscaler());
        Row worst = Collections.max(rows, Comparator.comparingDouble(ofRow));
        return String.format(
                Locale.ROOT,
                "%.3f in total; %d of %d traces miss it, the worst is %s with %.2f",
                figure.applyAsDouble(sum(rows, Row::autoscaler)),
                rows.stream().mapToDouble(ofRow).filter(value -> value > limit).count(),
                rows.size(),
                worst.name(),
                ofRow.applyAsDouble(worst));
    }

    private static String line(String name, List<Row> rows) {
        return "%-16s".formatted(name) + cells(sum(rows, Row::autoscaler)) + cells(sum(rows, Row::hpa));
    }

    private static String cells(Score score) {
        return String.format(
                Locale.ROOT,
                " | %7d %9d %5d %5.2f %% %8.2f x",
                score.changes(),
                score.reversals(),
                score.flaps(),
                score.shortPercent(),
                score.cost());
    }

    private static Score sum(List<Row> rows, Function<Row, Score> scaler) {
        return rows.stream().map(scaler).reduce(Score::plus).orElseThrow();
    }
}
