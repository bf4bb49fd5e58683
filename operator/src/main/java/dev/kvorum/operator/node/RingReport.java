package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The ring, the table of shards and their replicas, as one node holds it ({@code GET /admin/v1/ring}).
 *
 * @param hash hash of the table; equal on all nodes that hold the same version ({@code epoch}) of it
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

    /** One shard of the ring, and the ids of the nodes that hold its replicas. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Row(int shard, List<String> replicas) {

        public Row {
            replicas = List.copyOf(replicas);
        }
    }
}
