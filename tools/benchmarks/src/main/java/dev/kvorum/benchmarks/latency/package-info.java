/**
 * The mode {@code latency}: how long one client waits for each kind of request in each kind of bucket. It depends on
 * {@code load} and {@code servers}.
 */
@NullMarked
package dev.kvorum.benchmarks.latency;

import org.jspecify.annotations.NullMarked;
