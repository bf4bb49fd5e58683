package dev.kvorum.core.repair;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sources from which streams keep failing, for example because of a firewall. Their shards are copied by
 * pages for a while. That is much slower, so a single mishap must not cause it.
 */
final class StreamFailures {

    private static final int MAX_IN_A_ROW = 3;
    private static final int AVOIDED_MS = 30_000;

    private record Failures(int inARow, long lastMs) {}

    private static final Failures NONE = new Failures(0, Long.MIN_VALUE);

    private final LaneState here;
    private final TreeMap<NodeId, Failures> bySource = new TreeMap<>();

    StreamFailures(LaneState here) {
        this.here = here;
    }

    /** Counts a failed stream. All streams that were running when one failed count as that one. */
    void add(NodeId source, long begunMs) {
        Failures former = bySource.getOrDefault(source, NONE);
        if (begunMs > former.lastMs) {
            bySource.put(source, new Failures(former.inARow + 1, here.nowMs()));
        }
    }

    void forget(NodeId source) {
        bySource.remove(source);
    }

    @Nullable
    NodeId firstThatStreams(List<NodeId> sources) {
        return sources.stream().filter(this::streams).findFirst().orElse(null);
    }

    private boolean streams(NodeId source) {
        Failures failures = bySource.getOrDefault(source, NONE);
        return failures.inARow < MAX_IN_A_ROW || here.nowMs() >= failures.lastMs + AVOIDED_MS;
    }
}
