/**
 * Counts requests without locks, and formats these counts and the metrics of the node and the JVM for Prometheus.
 *
 * <p>Each loop and protocol has a {@link dev.kvorum.server.metrics.RequestMeter} that only the loop's thread writes; a
 * scrape adds them up. Labels never contain keys. Imports {@code server.door}, {@code server.memory}, {@code core},
 * Micrometer and its Prometheus client.
 */
@NullMarked
package dev.kvorum.server.metrics;

import org.jspecify.annotations.NullMarked;
