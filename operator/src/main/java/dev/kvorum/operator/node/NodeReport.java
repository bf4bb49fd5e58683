package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node reports about itself ({@code GET /admin/v1/node}).
 *
 * @param id 40 hex digits, generated when the node first starts on an empty volume
 * @param reason why the node does not serve, as text for the status of the KVCluster
 * @param clusterId id of the node's cluster; null if it belongs to none yet
 * @param epoch of the node's ring; 0 if it has none
 * @param ringHash hash of that ring; null if the node has none
 * @param buckets those of the cluster, in the format in which the operator sends them to nodes
 * @param bucketIds by which they are deleted, each a name, a dot and a suffix; empty from a node that is too old
 * @param nodes ids of the nodes in the bootstrap document
 * @param steady false for some seconds after the node's process started or stalled; null from an old node that does not
 *     report it
 * @param full whether the node stores no writes, because its disk is full; older nodes do not say
 * @param slow why the node has stepped back, as text that follows its name; null if it has not
 * @param clockOffsetSeconds how far its wall clock is ahead of the cluster's; negative if it is behind
 * @param settings the settings that the node can change while it runs, each with its value as text, or null for its
 *     default; empty from an old node, which can change none
 * @param featureLevel that of the cluster; 0 from an old node
 * @param keys null from a node that is too old for TLS, or whose pod does not mount the keys
 * @param restore null from a node that is not empty, or too old to load a backup
 * @param largeShards by name, the estimated bytes of the large buckets with {@code oneSlot} that the node holds; null
 *     from a node that is too old, or has not sampled them yet
 * @param changeLog null if continuous backup was never on, or the node is too old for it
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeReport(
        String id,
        String name,
        String zone,
        State state,
        @Nullable String reason,
        @Nullable String clusterId,
        long epoch,
        @Nullable String ringHash,
        String version,
        int shards,
        int factor,
        List<BootstrapDocument.Bucket> buckets,
        List<String> bucketIds,
        List<String> nodes,
        @Nullable Boolean steady,
        boolean full,
        @Nullable String slow,
        long clockOffsetSeconds,
        Map<String, @Nullable String> settings,
        int featureLevel,
        @Nullable KeysReport keys,
        @Nullable LoadReport restore,
        @Nullable Map<String, Long> largeShards,
        @Nullable ChangeLogReport changeLog) {

    public NodeReport {
        bucketIds = List.copyOf(Objects.requireNonNullElse(bucketIds, List.of()));
        buckets = List.copyOf(Objects.requireNonNullElse(buckets, List.of()));
        nodes = List.copyOf(Objects.requireNonNullElse(nodes, List.of()));
        settings = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(settings, Map.of())));
    }

    /**
     * Whether the node is steady, so that it may be a home again. In a rolling restart, the operator waits for this
     * before it restarts the next node.
     */
    public boolean isSteady() {
        return !Boolean.FALSE.equals(steady);
    }

    /**
     * Whether the node is of the first release, which replicates with no later one. Only that release does not report
     * {@code steady}; its version is also that of the second.
     */
    public boolean isFirstRelease() {
        return steady == null;
    }

    /** Whether the node belongs to no cluster yet, and waits for the operator to make it a member of one. */
    public boolean isEmpty() {
        return state == State.EMPTY;
    }

    /**
     * Whether both reports show the same state, version, buckets, settings and keys. The epoch and hash of the node's
     * ring are ignored, because they keep changing while shards move.
     */
    public boolean isLike(NodeReport other) {
        return state == other.state
                && isSteady() == other.isSteady()
                && full == other.full
                && Objects.equals(slow, other.slow)
                && clockOffsetSeconds == other.clockOffsetSeconds
                && featureLevel == other.featureLevel
                && Objects.equals(keys, other.keys)
                && version.equals(other.version)
                && buckets.equals(other.buckets)
                && bucketIds.equals(other.bucketIds)
                && Objects.equals(largeShards, other.largeShards)
                && Objects.equals(calmLog(), other.calmLog())
                && settings.equals(other.settings);
    }

    /** This report without the newest recovery point, which moves every few seconds. */
    public NodeReport calm() {
        return new NodeReport(
                id,
                name,
                zone,
                state,
                reason,
                clusterId,
                epoch,
                ringHash,
                version,
                shards,
                factor,
                buckets,
                bucketIds,
                nodes,
                steady,
                full,
                slow,
                clockOffsetSeconds,
                settings,
                featureLevel,
                keys,
                restore,
                largeShards,
                calmLog());
    }

    private @Nullable ChangeLogReport calmLog() {
        return changeLog == null ? null : changeLog.calm();
    }

    /** The state of a node, as the node itself reports it. */
    public enum State {
        @JsonProperty("starting")
        STARTING,
        @JsonProperty("empty")
        EMPTY,
        @JsonProperty("recovering")
        RECOVERING,
        @JsonProperty("ready")
        READY,
        @JsonProperty("fenced")
        FENCED,
        /**
         * The node reports itself unready because it is about to leave. A {@code retired} node maps to this state too,
         * because neither becomes ready again without a restart.
         */
        @JsonProperty("draining")
        @JsonAlias("retired")
        DRAINING
    }
}
