package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Workload;
import java.util.concurrent.ExecutionException;

/** One side of a {@link Comparison}. Both methods block. */
interface Gauge {

    /** Writes all keys of the workload, unless they already have values of this size. */
    void fill(Workload workload) throws InterruptedException, ExecutionException;

    Row measure(String operation, Workload workload, int warmUpSeconds) throws InterruptedException, ExecutionException;
}
