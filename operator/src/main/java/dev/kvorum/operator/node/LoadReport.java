package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far an empty node is with its last {@link LoadOrder}.
 *
 * @param buckets the settings of the buckets that it has found or loads; null from a node that is too old to tell
 * @param loadedAtMs when it had all its shards, by its own clock
 * @param cause why its last attempt failed; it tries again by itself
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record LoadReport(
        String name,
        String phase,
        BootstrapDocument.@Nullable Origin origin,
        @Nullable List<BootstrapDocument.Bucket> buckets,
        int percent,
        long loadedAtMs,
        @Nullable Cause cause) {

    /** A failure, whose message names the file. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Cause(String code, String message) {}

    public boolean hasLoaded() {
        return phase.equals("loaded");
    }

    /** Whether the store has no backup, and the order allows that. */
    public boolean hasFoundNone() {
        return phase.equals("none");
    }
}
