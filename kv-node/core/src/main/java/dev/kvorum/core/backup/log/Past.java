package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The points to which a cluster can go back: its own, and those of its ancestors from before it was bootstrapped.
 *
 * @param timelines by the id of their cluster, the oldest cluster first
 */
public record Past(SequencedMap<String, Timeline> timelines) {

    /** Times that can be restored, from the log of one cluster. */
    public record Span(long fromMs, long toMs, String clusterId) {}

    /** Times between two spans, or after the last one while the log went on. */
    public record Gap(long fromMs, long toMs, Timeline.Reason reason) {}

    /**
     * What pruning may delete counts as gone already, so no job begins to read what a leader is deleting.
     *
     * @param usable the backups that are not condemned
     * @param listed the manifests of each of the lineage's clusters, in order
     * @param log from before the listing began
     * @param keptSinceMs the points before this time have expired
     */
    public static Past of(
            Lineage lineage, Catalogue usable, Map<String, List<PointName>> listed, ChangeLog log, long keptSinceMs) {
        var timelines = new LinkedHashMap<String, Timeline>();
        for (String cluster : lineage.clusters()) {
            List<PointName> names = listed.getOrDefault(cluster, List.of()).stream()
                    .takeWhile(name -> lineage.includes(cluster, name.ref()))
                    .toList();
            Predicate<String> hasBackup = usable.idsOf(cluster);
            var whole = new Timeline(names, hasBackup);
            if (cluster.equals(lineage.clusterId())) {
                long first = Math.min(log.firstNeeded(), whole.firstNeeded(keptSinceMs));
                List<PointName> kept =
                        names.stream().filter(name -> name.sequence() >= first).toList();
                timelines.put(cluster, new Timeline(kept, hasBackup, log.tail(), log.sequence()));
            } else {
                timelines.put(cluster, whole);
            }
        }
        return new Past(timelines);
    }

    /** The last point up to this time, of the youngest cluster that has one. Throws {@link BackupFailure}. */
    public RestoreSource at(long timeMs) {
        for (var each : timelines.reversed().entrySet()) {
            Optional<Timeline.Plan> plan = each.getValue().find(timeMs);
            if (plan.isPresent()) {
                return plan.get().sourceIn(each.getKey());
            }
        }
        throw Timeline.noPoint(timeMs, timelines.values());
    }

    /** The newest backup, or the newest point of its cluster if that is later. Throws {@link BackupFailure}. */
    public RestoreSource latest(Summary newest) {
        String cluster = newest.ref().clusterId();
        return Optional.ofNullable(timelines.get(cluster))
                .flatMap(timeline -> timeline.after(newest.heading()))
                .map(plan -> plan.sourceIn(cluster))
                .orElseGet(() -> new RestoreSource(newest.ref(), null));
    }

    /**
     * What a rehearsal of {@code latest} reads. It covers the newest backup, also if no point builds on that yet, and
     * does not fail for what retention may have deleted. Throws {@link BackupFailure}.
     */
    public RestoreSource rehearsed(Summary newest) {
        var alone = new RestoreSource(newest.ref(), null);
        Timeline timeline = timelines.get(newest.ref().clusterId());
        if (timeline != null && timeline.mayHaveExpiredWith(newest.heading())) {
            return alone;
        }
        RestoreSource source = latest(newest);
        return source.backup().equals(newest.ref()) ? source : alone;
    }

    /** Oldest first. */
    public List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        timelines.forEach((cluster, timeline) -> timeline.ranges()
                .forEach(range -> spans.add(new Span(range.first().timeMs(), timeline.untilMs(range), cluster))));
        return spans;
    }

    /** Oldest first. */
    public List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        long endMs = Long.MAX_VALUE;
        for (Timeline timeline : timelines.values()) {
            for (Timeline.Range range : timeline.ranges()) {
                boolean isFirst = range.equals(timeline.ranges().getFirst());
                gaps.add(new Gap(endMs, range.first().timeMs(), isFirst ? Timeline.Reason.GAP : range.before()));
                endMs = timeline.untilMs(range);
            }
            Optional<Timeline.Reason> unusable = timeline.afterRanges();
            if (unusable.isPresent()) {
                gaps.add(new Gap(endMs, timeline.names().getLast().timeMs(), unusable.get()));
                endMs = Math.max(endMs, gaps.getLast().toMs);
            }
        }
        // Ranges overlap after a clock was set back, and where an ancestor has run on.
        gaps.removeIf(gap -> gap.fromMs >= gap.toMs);
        return gaps;
    }
}
