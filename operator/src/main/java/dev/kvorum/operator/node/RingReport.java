package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ring as one node holds it ({@code GET /admin/v1/ring}).
 *
 * @param hash hash of the table; equal on all nodes with the same epoch
 * @param nodes sorted by zone, then pod ordinal
 * @param table the replicas of each shard, sorted by shard number
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RingReport(
        String clusterId,
        long epoch,
        String hash,
        int shards,
        int factor,
        List<BootstrapDocument.Node> nodes,
        List<Row> table) {

    public RingReport {
        nodes = List.copyOf(nodes);
        table = List.copyOf(table);
    }

    /**
     * How many shards could lose an acknowledged write with the volume of this node.
     *
     * @param serving ids of the nodes that serve
     * @param copies how many other replicas of a shard must serve and be complete, so that one of them has each write
     */
    public long shardsAtRisk(String id, Set<String> serving, int copies) {
        return table.stream()
                .filter(row -> row.replicas().contains(id))
                .filter(row -> voters(row)
                                .filter(other -> !other.equals(id) && serving.contains(other))
                                .count()
                        < copies)
                .count();
    }

    /** The complete replicas that reads go to. The further replica of a move stands last in the row. */
    private Stream<String> voters(Row row) {
        return row.replicas().stream()
                .limit(factor)
                .filter(id -> !row.incomplete().contains(id));
    }

    /**
     * One shard of the ring, with the ids of its replicas.
     *
     * @param incomplete the replicas that have lost their data
     * @param awaited the replicas for which the shard's barrier waited when the ring was fetched. It is fetched again
     *     only at the next epoch, so some may have passed since
     * @param loss {@code none}, {@code possible} or {@code accepted}; null from a node of the first release
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Row(
            int shard,
            List<String> replicas,
            List<String> incomplete,
            List<String> awaited,
            @Nullable String loss) {

        public Row {
            replicas = List.copyOf(replicas);
            incomplete = List.copyOf(Objects.requireNonNullElse(incomplete, List.of()));
            awaited = List.copyOf(Objects.requireNonNullElse(awaited, List.of()));
        }

        /** A shard whose replicas are all complete and settled. */
        public static Row whole(int shard, List<String> replicas) {
            return new Row(shard, replicas, List.of(), List.of(), "none");
        }

        public boolean hasPossibleLoss() {
            return "possible".equals(loss);
        }
    }
}
