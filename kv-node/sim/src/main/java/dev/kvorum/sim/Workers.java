package dev.kvorum.sim;

import java.util.ArrayDeque;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Runs seeds side by side, each on one thread. Verdicts are reported in the order of their seeds, so the output does
 * not depend on the number of threads. No other code of the simulator knows threads, and runs share nothing that
 * changes.
 */
record Workers(int threads) {

    /** The heap to set aside for each running seed. */
    private static final long SEED_BYTES = 64L << 20;

    /** Some seeds take many times as long as most. While one of them runs, the other threads go on with later seeds. */
    private static final int AHEAD_PER_THREAD = 64;

    /** One thread for each processor, or fewer if the heap is too small for so many seeds. */
    static Workers ofThisMachine() {
        Runtime runtime = Runtime.getRuntime();
        return new Workers(Math.clamp(runtime.maxMemory() / SEED_BYTES, 1, runtime.availableProcessors()));
    }

    /** Runs all the seeds. Only {@code run} is called on other threads than the caller's. */
    <T> void run(PrimitiveIterator.OfLong seeds, LongFunction<T> run, Consumer<T> report) {
        ArrayDeque<CompletableFuture<T>> begun = new ArrayDeque<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            while (seeds.hasNext()) {
                long seed = seeds.nextLong();
                begun.add(CompletableFuture.supplyAsync(() -> run.apply(seed), pool));
                if (begun.size() == threads * AHEAD_PER_THREAD) {
                    report.accept(begun.remove().join());
                }
            }
            begun.forEach(verdict -> report.accept(verdict.join()));
        }
    }
}
