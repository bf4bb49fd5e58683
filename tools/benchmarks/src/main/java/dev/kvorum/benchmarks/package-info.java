/**
 * The load generator behind {@code ./kvorum bench}. It sends requests to Kvorum or to another store, either one for
 * each answer (closed loop) or at a fixed rate (open loop). It reports percentiles of the latency without coordinated
 * omission, and what the load costs the servers in CPU and memory.
 *
 * <p>It uses only the ports of servers. What it does to a volume without a node, it does through {@code storage}.
 */
@NullMarked
package dev.kvorum.benchmarks;

import org.jspecify.annotations.NullMarked;
