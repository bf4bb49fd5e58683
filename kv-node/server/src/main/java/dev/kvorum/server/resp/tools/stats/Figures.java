package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.core.stats.Counters;
import java.util.List;

/**
 * What the statistics show of one node or of the cluster.
 *
 * @param counters only grow
 * @param gauges the present values of each node that has answered
 */
record Figures(Counters counters, List<Counters> gauges) {

    static final Figures NONE = new Figures(new Counters(), List.of());

    long min(String gauge) {
        return gauges.stream().mapToLong(ofNode -> ofNode.get(gauge)).min().orElse(0);
    }

    long sum(String gauge) {
        return gauges.stream().mapToLong(ofNode -> ofNode.get(gauge)).sum();
    }

    long max(String gauge) {
        return gauges.stream().mapToLong(ofNode -> ofNode.get(gauge)).max().orElse(0);
    }
}
