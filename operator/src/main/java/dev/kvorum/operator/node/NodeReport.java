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
 * @param clusterId from the bootstrap document that the node accepted; null if it has accepted none
 * @param epoch version of the ring that the node holds; 0 if it holds none
 * @param ringHash hash of the ring that the node holds; null if it holds none
 * @param buckets as the bootstrap document spells them, so that the operator can send them to other nodes unchanged
 * @param nodes ids of the nodes in the accepted bootstrap document
 * @param steady false for some seconds after the node started or paused; null from an old node that does not report it
 * @param settings the settings that the node can change while it runs, each with its value as text, or null for its
 *     default; empty from an old node, which can change none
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
        List<String> nodes,
        @Nullable Boolean steady,
        Map<String, @Nullable String> settings) {

    public NodeReport {
        buckets = List.copyOf(Objects.requireNonNullElse(buckets, List.of()));
        nodes = List.copyOf(Objects.requireNonNullElse(nodes, List.of()));
        settings = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(settings, Map.of())));
    }

    /**
     * Whether the node has run without long pauses for a while, so that it may coordinate the writes of its shards
     * again. The operator restarts no other node before that.
     */
    public boolean isSteady() {
        return !Boolean.FALSE.equals(steady);
    }

    /** Whether the node belongs to no cluster yet and waits for a bootstrap document. */
    public boolean isEmpty() {
        return state == State.EMPTY;
    }

    /** Whether the node is in the same state as in the other report, whichever ring it holds. */
    public boolean isLike(NodeReport other) {
        return state == other.state
                && isSteady() == other.isSteady()
                && version.equals(other.version)
                && buckets.equals(other.buckets)
                && settings.equals(other.settings);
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
        /** Also a retired node: neither serves again before a restart. */
        @JsonProperty("draining")
        @JsonAlias("retired")
        DRAINING
    }
}
