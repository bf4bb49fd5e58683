package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ring, as the nodes report it.
 *
 * @param hash hash of the table; equal on all nodes with the same epoch
 * @param movesRemaining how many shard replicas still have to move to another node
 * @param voters sorted names of the authority's voters
 * @param leader name of the authority's present or last known leader; null before the first election
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RingStatus(
        @JsonPropertyDescription("Version of the ring.") @Nullable
        Long epoch,

        @JsonPropertyDescription("Hash of the ring's table.") @Size(max = 64) @Nullable
        String hash,

        @JsonPropertyDescription("Number of shards.") @Nullable
        Integer shards,

        @JsonPropertyDescription("Nodes of the ring in each zone.") @Size(max = 64)
        List<ZoneNodes> zones,

        @JsonPropertyDescription("Shard moves remaining.") @Nullable
        Integer movesRemaining,

        @JsonPropertyDescription("Bytes still to copy.") @Nullable
        Long bytesRemaining,

        @JsonPropertyDescription("Estimated seconds until rebalancing ends.") @Nullable
        Long etaSeconds,

        @JsonPropertyDescription("The voting nodes of the metadata Raft group (authority).") @Size(max = 9)
        List<@Size(max = 63) String> voters,

        @JsonPropertyDescription("The current or last known metadata leader.") @Size(max = 63) @Nullable
        String leader) {

    public RingStatus {
        voters = List.copyOf(Objects.requireNonNullElse(voters, List.of()));
        zones = List.copyOf(Objects.requireNonNullElse(zones, List.of()));
    }

    /** How many of the cluster's member nodes are in one zone. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ZoneNodes(
            @JsonPropertyDescription("The zone.") @Required @Size(max = 40)
            String name,

            @JsonPropertyDescription("Its nodes in the ring.") @Required
            Integer nodes) {}
}
