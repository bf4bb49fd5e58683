/** Workloads, the closed and the open loop, and plain RESP connections. It depends on no other package here. */
@NullMarked
package dev.kvorum.benchmarks.load;

import org.jspecify.annotations.NullMarked;
