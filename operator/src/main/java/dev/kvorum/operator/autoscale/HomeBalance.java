package dev.kvorum.operator.autoscale;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a shard gets another home. A node must have coordinated 1.5 times the mean load in every sample of five
 * minutes. It then gives away its busiest shard that leaves the new home clearly less busy than itself. So under a
 * steady load no move is ever undone, and a shard that is hot by itself stays.
 *
 * <p>A new epoch of the ring, a restarted node or a missing answer begins the five minutes anew.
 */
public final class HomeBalance {

    public static final long SAMPLE_EVERY_MS = 30_000;

    private static final long BUSY_FOR_MS = 300_000;
    private static final double BUSY = 1.5;

    /** Below this many requests per second a node needs no relief, however idle the others are. */
    private static final double LEAST_PER_SECOND = 100;

    /** With the shard, its new home may have this share of the busy node's load. */
    private static final double FITS = 0.8;

    /** A smaller share of the busy node's load is not worth a change of home. */
    private static final double WORTH = 0.02;

    /** A move, with its reason in words. */
    public record Move(RingOrder.MoveHome order, String why) {}

    /** The requests that a node has coordinated as a home since its start, by shard. */
    public record Counts(long uptimeMs, Map<Integer, Long> byShard) {

        long total() {
            return byShard.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private record Look(long atMs, RingReport ring, Map<String, Counts> nodes) {

        Counts of(String node) {
            return Objects.requireNonNull(nodes.get(node));
        }
    }

    private record Span(Look from, Look to) {

        boolean isUnbroken() {
            return from.ring.epoch() == to.ring.epoch()
                    && from.nodes.keySet().equals(to.nodes.keySet())
                    && to.nodes.keySet().stream().allMatch(node -> to.of(node).uptimeMs >= from.of(node).uptimeMs);
        }

        double perSecond(String node) {
            return (to.of(node).total() - from.of(node).total()) * 1000.0 / (to.atMs - from.atMs);
        }

        double perSecond(String node, int shard) {
            long requests = to.of(node).byShard.getOrDefault(shard, 0L)
                    - from.of(node).byShard.getOrDefault(shard, 0L);
            return requests * 1000.0 / (to.atMs - from.atMs);
        }

        double mean() {
            return to.nodes.keySet().stream()
                    .mapToDouble(this::perSecond)
                    .average()
                    .orElse(0);
        }
    }

    private final Map<String, Look> busySince = new TreeMap<>();
    private @Nullable Look last;

    /**
     * Takes the next sample.
     *
     * @param nodes the answers of the nodes that hold shards, by id
     */
    public Optional<Move> decide(long nowMs, RingReport ring, Map<String, Counts> nodes) {
        Look before = last;
        Look now = new Look(nowMs, ring, Map.copyOf(nodes));
        last = now;
        if (before == null || !isWhole(now) || !new Span(before, now).isUnbroken()) {
            busySince.clear();
            return Optional.empty();
        }
        noteBusy(new Span(before, now));
        return busySince.entrySet().stream()
                .filter(busy -> nowMs - busy.getValue().atMs >= BUSY_FOR_MS)
                .flatMap(busy -> relieve(busy.getKey(), new Span(busy.getValue(), now)).stream())
                .findFirst();
    }

    private static boolean isWhole(Look look) {
        return look.ring.table().stream()
                .allMatch(
                        row -> row.incomplete().isEmpty() && look.nodes.keySet().containsAll(row.replicas()));
    }

    private void noteBusy(Span span) {
        // If nothing fitted for long, measure anew, so that a later move goes by the present load.
        busySince.values().removeIf(since -> span.to.atMs - since.atMs > 2 * BUSY_FOR_MS);
        double least = Math.max(LEAST_PER_SECOND, BUSY * span.mean());
        for (String node : span.to.nodes.keySet()) {
            if (span.perSecond(node) >= least) {
                busySince.putIfAbsent(node, span.from);
            } else {
                busySince.remove(node);
            }
        }
    }

    private static Optional<Move> relieve(String busy, Span span) {
        double least = WORTH * span.perSecond(busy);
        return span.to.ring.table().stream()
                .filter(row -> row.replicas().getFirst().equals(busy) && span.perSecond(busy, row.shard()) >= least)
                .sorted(Comparator.comparingDouble(row -> -span.perSecond(busy, row.shard())))
                .flatMap(row -> move(busy, row, span).stream())
                .findFirst();
    }

    private static Optional<Move> move(String busy, RingReport.Row row, Span span) {
        RingReport ring = span.to.ring;
        double ofShard = span.perSecond(busy, row.shard());
        String why = String.format(
                Locale.ROOT,
                "it had %.0f of the %.0f requests/s of %s, and the mean was %.0f",
                ofShard,
                span.perSecond(busy),
                name(ring, busy),
                span.mean());
        return row.replicas().stream()
                .min(Comparator.comparingDouble(span::perSecond))
                .filter(idle -> span.perSecond(idle) + ofShard <= FITS * span.perSecond(busy))
                .map(idle -> new Move(
                        new RingOrder.MoveHome(row.shard(), idle, ring.epoch()),
                        "shard " + row.shard() + " to " + name(ring, idle) + ": " + why));
    }

    private static String name(RingReport ring, String id) {
        return ring.nodes().stream()
                .filter(node -> node.id().equals(id))
                .map(BootstrapDocument.Node::name)
                .findFirst()
                .orElse(id);
    }
}
