package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Summary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes up the names of a log, with a manifest every second, and the backups on which it builds. */
final class Logs {

    final List<PointName> names = new ArrayList<>();
    final List<Summary> backups = new ArrayList<>();

    private final String cluster;
    private final List<String> ancestors;
    private long sequence;
    private long nowMs;
    private @Nullable Baseline base;
    private PointName.Link link = PointName.Link.BEGINS;

    Logs(String cluster, long startMs, String... ancestors) {
        this.cluster = cluster;
        this.nowMs = startMs;
        this.ancestors = List.of(ancestors);
    }

    /** A backup without keys, during which one manifest is written. */
    Logs base() {
        String id = BackupRef.idAt(nowMs, 0);
        var next = new Baseline(id, sequence + 1);
        var heading =
                new Heading(new BackupRef(cluster, id), "", backups.size() + 1, nowMs, null, ancestors, 22, false);
        backups.add(new Summary(heading, Contents.NONE, 0, List.of(""), "prod"));
        points(1);
        base = next;
        return this;
    }

    Logs points(int count) {
        return deleting(new long[count]);
    }

    Logs deleting(long... counts) {
        Arrays.stream(counts).forEach(count -> add(0, count));
        return this;
    }

    Logs flush() {
        add(1, 0);
        return this;
    }

    private void add(int flushes, long deletions) {
        nowMs += 1_000;
        names.add(new PointName(++sequence, nowMs, base, link, flushes > 0, deletions));
        link = PointName.Link.CONTINUES;
    }

    Logs pause(long ms) {
        nowMs += ms;
        link = PointName.Link.PAUSED;
        return this;
    }

    Logs gap(long ms) {
        nowMs += ms;
        link = PointName.Link.BEGINS;
        base = null;
        return this;
    }

    Logs without(long number) {
        names.removeIf(name -> name.sequence() == number);
        return this;
    }

    static Catalogue catalogue(Logs... all) {
        return new Catalogue(Stream.of(all).flatMap(log -> log.backups.stream()).toList(), List.of(), List.of());
    }

    static Map<String, List<PointName>> listing(Logs... all) {
        Map<String, List<PointName>> listed = new TreeMap<>();
        Stream.of(all).forEach(log -> listed.put(log.cluster, log.names));
        return listed;
    }

    Timeline timeline() {
        return timeline(Tail.NONE);
    }

    Timeline timeline(Tail tail) {
        return new Timeline(names, catalogue(this).idsOf(cluster), tail, sequence);
    }
}
