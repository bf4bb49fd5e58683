package dev.kvorum.server.resp.tools.stats;

import static dev.kvorum.server.metrics.CommandMeter.BUCKETS;
import static dev.kvorum.server.metrics.CommandMeter.HISTOGRAM;

import dev.kvorum.core.stats.Counters;
import dev.kvorum.server.resp.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The histogram in the row of one command. */
record Latencies(Counters counters, String row) {

    long calls() {
        return IntStream.range(0, BUCKETS).mapToLong(this::count).sum();
    }

    /** Assumes that the calls of a bucket are spread evenly over it. */
    double percentileUs(double percent) {
        double left = calls() * percent / 100;
        int bucket = 0;
        while (bucket < BUCKETS - 1 && (count(bucket) == 0 || count(bucket) < left)) {
            left -= count(bucket++);
        }
        long upperUs = 1L << bucket;
        long lowerUs = upperUs >> 1;
        return lowerUs + (upperUs - lowerUs) * left / Math.max(1, count(bucket));
    }

    /** As in {@code LATENCY HISTOGRAM}: for each bucket that has calls, its bound and all calls up to that. */
    Reply reply() {
        List<Reply> pairs = new ArrayList<>();
        long calls = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            calls += count(bucket);
            if (count(bucket) > 0) {
                pairs.add(Reply.number(1L << bucket));
                pairs.add(Reply.number(calls));
            }
        }
        Reply histogram = out -> {
            out.map(pairs.size() / 2);
            pairs.forEach(each -> each.writeTo(out));
        };
        return Reply.map(List.of("calls", "histogram_usec"), List.of(Reply.number(calls), histogram));
    }

    private long count(int bucket) {
        return counters.get(row, HISTOGRAM + bucket);
    }
}
