package dev.kvorum.core.node.outlier;

import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * How far this node has stepped back, and which others have.
 *
 * @param cause null exactly in the stage {@code NONE}
 */
public record Slowness(Stage stage, @Nullable Symptom cause, SortedMap<NodeId, Symptom> peers) {

    public static final Slowness NONE = new Slowness(Stage.NONE, null, Collections.emptySortedMap());

    /** In all stages but the first, the node leaves its homes to others. */
    public enum Stage {
        NONE,
        /** It still serves its own clients. */
        SLOW,
        /** It is too slow for its own clients, and fails its readiness probe. */
        UNREADY,
        /** It is as slow as that, but stays ready because another node has failed. */
        NEEDED,
        /** It seems healthy, and waits to see whether that lasts. */
        RECOVERING
    }

    /** Whether a majority that includes this node would be too slow, so that no other node should be restarted. */
    public boolean isSevere() {
        return stage == Stage.UNREADY || stage == Stage.NEEDED;
    }

    /** A text that follows the node's name; null unless it has stepped back. */
    public @Nullable String reason() {
        if (cause == null) {
            return null;
        }
        return stage == Stage.RECOVERING
                ? "was slow (" + cause.word() + "), and coordinates shards again if it stays healthy"
                : "has stepped back because " + cause.text();
    }
}
