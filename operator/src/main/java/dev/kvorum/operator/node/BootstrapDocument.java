package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.kvorum.crds.spec.RedisConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The document with which the operator tells empty nodes to form a new cluster. It names the cluster's id, its first
 * nodes, the numbers of shards and copies, and the buckets. All nodes get the same document. A node stores the first
 * one that it accepts and refuses any other.
 *
 * @param clusterId uid of the KVCluster that created the cluster; it stays when the KVCluster is deleted and applied
 *     again
 * @param read number of replicas that a read waits for: {@code one}, {@code quorum}, {@code all} or a number
 * @param write number of replicas that a write waits for, spelled as for {@code read}
 * @param nodes the first nodes, sorted by zone, then pod ordinal
 * @param voters ids of the first voters of the authority
 * @param origin the backup that the first nodes have loaded; null if the cluster began empty
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({
    "clusterId",
    "generation",
    "shards",
    "factor",
    "read",
    "write",
    "durability",
    "nodes",
    "voters",
    "buckets",
    "origin"
})
public record BootstrapDocument(
        String clusterId,
        int generation,
        int shards,
        int factor,
        Object read,
        Object write,
        String durability,
        List<Node> nodes,
        List<String> voters,
        List<Bucket> buckets,
        @Nullable Origin origin) {

    public BootstrapDocument {
        nodes = List.copyOf(nodes);
        voters = List.copyOf(voters);
        buckets = List.copyOf(buckets);
    }

    public BootstrapDocument from(Origin backup) {
        return new BootstrapDocument(
                clusterId, generation, shards, factor, read, write, durability, nodes, voters, buckets, backup);
    }

    /** This document with other buckets. */
    public BootstrapDocument with(List<Bucket> all) {
        return new BootstrapDocument(
                clusterId, generation, shards, factor, read, write, durability, nodes, voters, all, origin);
    }

    /** Whether the document names the node with this id. */
    public boolean names(String id) {
        return nodes.stream().anyMatch(node -> node.id().equals(id));
    }

    /**
     * Whether one of the cluster's first nodes has this pod's name. Unlike a comparison of ids, this still matches
     * after the node has lost its volume and got a new id.
     */
    public boolean hasPlaceFor(String pod) {
        return nodes.stream().anyMatch(node -> node.name().equals(pod));
    }

    /**
     * One of the first nodes of the cluster.
     *
     * @param weight share of the shards, relative to the other nodes
     * @param host DNS name under which other nodes find this one
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Node(String id, String name, String zone, int weight, String host, Ports ports) {}

    /**
     * A backup as a node has found it. The operator sets only the time, when all nodes have loaded it.
     *
     * @param backup its id; with a point, an underscore and the nodes' name for that point follow
     * @param buckets those that exist at the recovery point, if there is one
     * @param privateBuckets those that the nodes mark as private again; null if there is none
     * @param point the time of the recovery point up to which the change log is replayed; null for the backup alone
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Origin(
            List<String> lineage,
            String backup,
            List<String> buckets,
            @Nullable List<String> privateBuckets,
            long restoredAtMs,
            @Nullable String point) {

        /** What is restored, as text for the status. */
        public String description() {
            String id = backup.replaceFirst("_.*", "");
            return point == null
                    ? "backup " + backup
                    : "the recovery point " + point + " (backup " + id + " and its change log)";
        }

        public Origin at(long wallMs) {
            return new Origin(lineage, backup, buckets, privateBuckets, wallMs, point);
        }
    }

    /** Ports of a node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Ports(int http, int resp, int peer, int membership, int admin) {}

    /**
     * A bucket with its settings. {@code read} and {@code write} say how many replicas a request waits for:
     * {@code one}, {@code quorum}, {@code all} or a number. The last twelve fields are null at their defaults, because
     * older nodes refuse fields that they do not know.
     *
     * @param config the declared settings of Redis
     * @param configSet those that clients have set. Nodes take them only for a new bucket
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Bucket(
            String name,
            String mode,
            String conflict,
            Object read,
            Object write,
            boolean sloppy,
            @Nullable Integer database,
            @Nullable Boolean oneSlot,
            @Nullable Boolean splitTransactions,
            @Nullable Integer maxPairBytes,
            @Nullable Boolean scripts,
            @Nullable Long maxBytes,
            @Nullable String evictionPolicy,
            @Nullable Boolean redis,
            @Nullable Boolean crossSlot,
            @Nullable String pipelineOrder,
            @Nullable RedisConfig config,
            @Nullable RedisConfig configSet) {

        private static final int REDIS_LEVEL = 15;
        private static final int CROSS_SLOT_LEVEL = 16;
        private static final int SHARDED_REDIS_LEVEL = 20;
        private static final int CONFIG_LEVEL = 23;

        public Bucket(
                String name,
                String mode,
                String conflict,
                Object read,
                Object write,
                boolean sloppy,
                @Nullable Integer database) {
            this(
                    name, mode, conflict, read, write, sloppy, database, null, null, null, null, null, null, null, null,
                    null, null, null);
        }

        public boolean hasDatabases() {
            return Boolean.TRUE.equals(redis);
        }

        public boolean spansSlots() {
            return Boolean.TRUE.equals(crossSlot);
        }

        /** The feature level for which a bucket of this kind waits, or 0. */
        public int awaitedLevel() {
            if (config != null) {
                return CONFIG_LEVEL;
            }
            if (spansSlots()) {
                return hasDatabases() ? SHARDED_REDIS_LEVEL : CROSS_SLOT_LEVEL;
            }
            return hasDatabases() ? REDIS_LEVEL : 0;
        }

        /** The first release that has this {@link #awaitedLevel}. */
        public static String releaseOf(int level) {
            return switch (level) {
                case CONFIG_LEVEL -> "0.5.0";
                case SHARDED_REDIS_LEVEL -> "0.4.0";
                default -> "0.3.0";
            };
        }

        public Bucket withoutDatabase() {
            return withDatabase(null);
        }

        /** This bucket without its database number if one of the others has that. */
        public Bucket yieldingTo(List<Bucket> others) {
            boolean isTaken = database != null && others.stream().anyMatch(other -> database.equals(other.database));
            return isTaken ? withoutDatabase() : this;
        }

        public Bucket withDatabase(@Nullable Integer number) {
            return with(read, write, number, configSet);
        }

        public Bucket withLevels(Object reading, Object writing) {
            return with(reading, writing, database, configSet);
        }

        /** With what clients had set in the stored bucket, as far as this one declares the same. */
        public Bucket continuing(Bucket stored) {
            RedisConfig set = stored.configSet;
            return with(read, write, database, set == null ? null : set.whereEqual(stored.config, config));
        }

        private Bucket with(Object reading, Object writing, @Nullable Integer number, @Nullable RedisConfig set) {
            return new Bucket(
                    name,
                    mode,
                    conflict,
                    reading,
                    writing,
                    sloppy,
                    number,
                    oneSlot,
                    splitTransactions,
                    maxPairBytes,
                    scripts,
                    maxBytes,
                    evictionPolicy,
                    redis,
                    crossSlot,
                    pipelineOrder,
                    config,
                    set);
        }
    }
}
