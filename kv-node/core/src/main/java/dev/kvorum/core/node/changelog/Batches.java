package dev.kvorum.core.node.changelog;

import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The batches that a node's shell keeps, until a point has them or they are known to be needless. */
final class Batches {

    private record Kept(
            long interval, @Nullable NodeId sender, boolean hasLedCopies, long bytes, List<Deletions> deletions) {}

    /**
     * What the node has for one point.
     *
     * @param lastId of all batches when it was chosen
     */
    record Choice(long interval, List<Long> ids, long lastId, List<Deletions> deletions, boolean hasLedCopies) {}

    private final LogDesk desk;
    private final TreeMap<Long, Kept> kept = new TreeMap<>();
    private long lastId;
    private long bytes;

    /** The copies up to this id were made before any node closed an interval after the last completed one. */
    private long settledId;

    Batches(LogDesk desk) {
        this.desk = desk;
    }

    long bytes() {
        return bytes;
    }

    boolean has(long id) {
        return kept.containsKey(id);
    }

    void add(LogNews.Batch batch) {
        kept.put(
                ++lastId,
                new Kept(batch.interval(), batch.sender(), batch.hasLedCopies(), batch.bytes(), batch.deletions()));
        bytes += batch.bytes();
        desk.emit(new LogEffect.Keep(lastId, batch.objects()));
    }

    /** Rule P6: its own records up to the interval, and its copies from nodes that may lack theirs. */
    Choice choose(long interval, Predicate<NodeId> lacksRecords) {
        List<Long> ids = kept.entrySet().stream()
                .filter(each -> {
                    NodeId sender = each.getValue().sender;
                    return sender == null ? each.getValue().interval <= interval : lacksRecords.test(sender);
                })
                .map(Map.Entry::getKey)
                .toList();
        List<Kept> chosen = ids.stream().map(kept::get).toList();
        return new Choice(
                interval,
                ids,
                lastId,
                Deletions.sum(chosen.stream().flatMap(each -> each.deletions.stream())),
                chosen.stream().anyMatch(Kept::hasLedCopies));
    }

    /**
     * The authority has completed the interval with this choice. Newer copies stay for another point, because their
     * senders may have recorded those writes in the next interval.
     */
    void onCompleted(Choice choice) {
        SortedSet<Long> needless = new TreeSet<>(choice.ids);
        kept.headMap(settledId, true).forEach((id, batch) -> {
            if (batch.sender != null) {
                needless.add(id);
            }
        });
        settledId = choice.lastId;
        discard(List.copyOf(needless));
    }

    void discardAll() {
        discard(List.copyOf(kept.keySet()));
    }

    private void discard(List<Long> ids) {
        ids.forEach(id -> bytes -= Objects.requireNonNull(kept.remove(id)).bytes);
        if (!ids.isEmpty()) {
            desk.emit(new LogEffect.Discard(ids));
        }
    }
}
