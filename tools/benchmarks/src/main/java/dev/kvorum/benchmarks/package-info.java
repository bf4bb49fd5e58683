/**
 * The load generator behind {@code ./kvorum bench}. It sends requests to Kvorum or to another store, either one for
 * each answer (closed loop) or at a fixed rate (open loop). It reports percentiles of the latency without coordinated
 * omission, and what the load costs the servers in CPU and memory.
 *
 * <p>It uses only the public ports of servers and none of their classes.
 */
@NullMarked
package dev.kvorum.benchmarks;

import org.jspecify.annotations.NullMarked;
