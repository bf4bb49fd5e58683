package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.Capacity;
import dev.kvorum.server.metrics.RequestMeter.End;
import dev.kvorum.server.metrics.RequestMeter.Verb;
import java.util.Arrays;
import java.util.List;

/** The counts of all meters at one moment. The difference between two such snapshots shows what happened in between. */
final class Totals {

    private static final int VERBS = Verb.values().length;
    private static final int BUCKETS = RequestMeter.BOUNDS_NS.length + 1;

    private final long atNs;
    private final long[] requests = new long[VERBS];
    private final long[] buckets = new long[VERBS * BUCKETS];
    private final long read;
    private final long written;
    private final long unserved;

    private Totals(List<RequestMeter> meters, long atNs) {
        this.atNs = atNs;
        this.read = meters.stream().mapToLong(RequestMeter::bytesRead).sum();
        this.written = meters.stream().mapToLong(RequestMeter::bytesWritten).sum();
        this.unserved = meters.stream().mapToLong(RequestMeter::unserved).sum();
        for (RequestMeter meter : meters) {
            for (Verb verb : Verb.values()) {
                add(meter, verb);
            }
        }
    }

    static Totals of(List<RequestMeter> meters, long atNs) {
        return new Totals(meters, atNs);
    }

    private void add(RequestMeter meter, Verb verb) {
        for (End end : End.values()) {
            requests[verb.row()] += meter.count(verb, end);
        }
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            buckets[verb.row() * BUCKETS + bucket] += meter.bucket(verb, bucket);
        }
    }

    long atNs() {
        return atNs;
    }

    /** Bytes of values that clients read. */
    long bytesRead() {
        return read;
    }

    /** Bytes of values that clients wrote. */
    long bytesWritten() {
        return written;
    }

    long unservedSince(Totals before) {
        return unserved - before.unserved;
    }

    Capacity.Load loadSince(Totals before) {
        long all =
                Arrays.stream(requests).sum() - Arrays.stream(before.requests).sum();
        long writes = all - requestsSince(before, Verb.GET);
        return new Capacity.Load(
                Math.round(all * 1e9 / Math.max(1, atNs - before.atNs)), Math.ceilDiv(100 * writes, Math.max(1, all)));
    }

    long requestsSince(Totals before, Verb verb) {
        return requests[verb.row()] - before.requests[verb.row()];
    }

    /**
     * A latency percentile of the requests since the snapshot {@code before}, in microseconds; a {@code perMille} of
     * 990 gives the p99. It is rounded up to the bound of a histogram bucket, and is 0 without requests.
     */
    long perMilleUs(Totals before, Verb verb, int perMille) {
        int row = verb.row() * BUCKETS;
        long all = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            all += buckets[row + bucket] - before.buckets[row + bucket];
        }
        long upToHere = 0;
        for (int bucket = 0; all > 0 && bucket < BUCKETS; bucket++) {
            upToHere += buckets[row + bucket] - before.buckets[row + bucket];
            if (upToHere * 1_000 >= all * perMille) {
                return RequestMeter.BOUNDS_NS[Math.min(bucket, BUCKETS - 2)] / 1_000;
            }
        }
        return 0;
    }
}
