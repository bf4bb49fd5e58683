package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.core.ring.Capacity;
import dev.kvorum.core.ring.Traffic;
import java.util.Locale;
import java.util.Optional;

/** What {@code kvorum capacity} expects one request to cost on three nodes in three zones, all nodes together. */
record Estimate(double syncs, double zoneBytes) {

    private static final int NODES = 3;

    /** The digits of a counter. */
    private static final int COUNTER_BYTES = 3;

    /** Empty for the operations that the model does not cover. */
    static Optional<Estimate> of(Traffic.Kind bucket, Workload workload, double perSecond) {
        int valueBytes = workload.valueBytes();
        Traffic.Kind transfers = bucket == Traffic.Kind.CROSS_SLOT ? Traffic.Kind.TRANSACTIONS : bucket;
        return switch (workload.operation()) {
            case PUT -> Optional.of(of(bucket, valueBytes, 100, perSecond));
            case MIXED -> Optional.of(of(bucket, valueBytes, 50, perSecond));
            case GET -> Optional.of(of(bucket, valueBytes, 0, perSecond));
            case TRANSFER -> Optional.of(of(transfers, COUNTER_BYTES, 100, perSecond));
            case HOT, HSET, HGET, ZADD, ZRANGE, RPUSH, SCRIPT, COMMON, UNDECLARED -> Optional.empty();
        };
    }

    private static Estimate of(Traffic.Kind kind, int valueBytes, int writePercent, double perSecond) {
        long ops = Math.max(1, Math.round(perSecond));
        Traffic traffic = Traffic.of(
                kind,
                new Capacity.Stock(1, Requests.KEY_BYTES, valueBytes),
                new Capacity.Load(ops, writePercent),
                new Traffic.Cluster(NODES, NODES, NODES));
        return new Estimate((double) traffic.syncs() * NODES / ops, (double) traffic.zoneBytes() / ops);
    }

    String line() {
        return String.format(
                Locale.ROOT, "  kvorum capacity expects %.3f syncs/op and %.0f zone B/op", syncs, zoneBytes);
    }
}
